/** Replays recorded calls in every response format, and fails if a field that a release returned is missing. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { REAL_TIME } from '../../scripts/testdata/real-time.ts';
import { type PathsOfCall, withServer } from './call-server.ts';
import {
  type Call,
  decodePaths,
  encodePaths,
  FORMATS,
  missingPaths,
  pathsOf,
  readCalls,
  type ToolFields,
} from './fields.ts';
import { compareWithAccepted, FIELDS_PREFIX, RELEASES, read } from './releases.ts';

/** The first release has no record of its fields. */
const RECORDS = RELEASES.slice(1).map((release) => ({
  release,
  tools: read<Record<string, ToolFields>>(`${release}/fields.yaml`),
}));

test('every call still returns the fields that the releases returned', async () => {
  const changes: Changes[] = [];
  await withServer(join(await builtProgram(), 'quorate.mjs'), async (pathsOfCall) => {
    for (const call of readCalls()) changes.push(await changesAfterRetries(call, pathsOfCall));
  });
  const outcomes = RECORDS.map(({ release }, index) => ({
    release,
    ...compareWithAccepted(
      release,
      changes.flatMap((each) => each[index]!),
      'fields',
    ),
  }));
  expect(outcomes).toEqual(RECORDS.map(({ release }) => ({ release, unaccepted: [], obsolete: [] })));
});

/** One list of lines for each of `RECORDS`. */
type Changes = string[][];

/** `test_implementation` runs processes on the real clock, so its calls are retried. */
async function changesAfterRetries(call: Call, pathsOfCall: PathsOfCall): Promise<Changes> {
  for (let retries = call.call === 'test_implementation' ? REAL_TIME.retry : 0; ; retries--) {
    const changes = await changesOf(call, pathsOfCall);
    const isAccepted = ({ release }: (typeof RECORDS)[number], index: number): boolean =>
      compareWithAccepted(release, changes[index]!, 'fields').unaccepted.length === 0;
    if (retries === 0 || RECORDS.every(isAccepted)) return changes;
  }
}

async function changesOf(call: Call, pathsOfCall: PathsOfCall): Promise<Changes> {
  const changes = RECORDS.map((): string[] => []);
  for (const [position, format] of FORMATS.entries()) {
    const current = await pathsOfCall(call, format);
    const subject = `${FIELDS_PREFIX}${call.call} ${JSON.stringify(call.with)} ${format}`;
    for (const [index, { tools }] of RECORDS.entries()) {
      const { paths = [], calls = {} } = tools[call.call] ?? {};
      const missing = missingPaths(decodePaths(calls[call.id]?.split(' ')[position] ?? '', paths), current);
      if (current.length === 0 && missing.length > 0) changes[index]!.push(`${subject}: fails`);
      else changes[index]!.push(...missing.map((path) => `${subject} ${path}: is gone`));
    }
  }
  return changes;
}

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
