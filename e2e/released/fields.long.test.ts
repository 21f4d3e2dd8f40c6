import { expect, test } from 'vitest';
import { decodePaths, encodePaths, missingPaths, pathsOf, readCalls } from './fields.ts';
import { RECORDS, testReleasedFields } from './fields-suite.ts';
import { REAL_TIME_TOOL } from './releases.ts';

testReleasedFields(readCalls().filter(({ call }) => call !== REAL_TIME_TOOL));

test('no recorded call was edited or removed, and every call has a record', () => {
  const recorded = RECORDS.flatMap(({ tools }) => Object.values(tools).flatMap(({ calls }) => Object.keys(calls)));
  expect(new Set(readCalls().map(({ id }) => id))).toEqual(new Set(recorded));
});

test('a missing field is found at any depth, and is reported without the fields inside it', () => {
  const all = pathsOf({ unused: 1, a: { b: { c: 1 } }, rows: [{ id: 1 }, { id: 2, note: null }], x: 1, y: [], z: 1 });
  const recorded = decodePaths(encodePaths(all.slice(1), all), all);
  expect(missingPaths(recorded, pathsOf({ a: { b: undefined }, rows: [{ id: 3, added: 1 }], x: 2, y: [] }))).toEqual([
    '.a.b',
    '.rows[].note',
    '.z',
  ]);
});
