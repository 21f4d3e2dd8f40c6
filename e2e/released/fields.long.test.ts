/** Replays recorded calls in every response format, and fails if a field that a release returned is missing. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { REAL_TIME } from '../../scripts/testdata/real-time.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import { type CallServer, startServer } from './call-server.ts';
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
import { compareWithAccepted, RELEASES, read } from './releases.ts';

/** The first release has no record of its fields. */
const RECORDS = RELEASES.slice(1).map((release) => ({
  release,
  tools: read<Record<string, ToolFields>>(`${release}/fields.yaml`),
}));

let server: CallServer;
beforeAll(async () => {
  server = await startServer(join(await builtProgram(), 'quorate.mjs'));
});
afterAll(() => server.close());

test.each([...groupBy(readCalls(), ({ call }) => call)])('%s still returns its fields', async (tool, calls) => {
  const changes: Changes[] = [];
  for (const call of calls) changes.push(await changesAfterRetries(call));
  const outcomes = RECORDS.map(({ release }, index) => {
    const lines = changes.flatMap((each) => each[index]!);
    return { release, ...compareWithAccepted(release, lines, (change) => change.startsWith(`fields ${tool} `)) };
  });
  expect(outcomes).toEqual(RECORDS.map(({ release }) => ({ release, unaccepted: [], obsolete: [] })));
});

/** One list of lines for each of `RECORDS`. */
type Changes = string[][];

/** `test_implementation` runs processes on the real clock, so its calls are retried. */
async function changesAfterRetries(call: Call): Promise<Changes> {
  for (let retries = call.call === 'test_implementation' ? REAL_TIME.retry : 0; ; retries--) {
    const changes = await changesOf(call);
    const isAccepted = ({ release }: (typeof RECORDS)[number], index: number): boolean =>
      compareWithAccepted(release, changes[index]!, () => false).unaccepted.length === 0;
    if (retries === 0 || RECORDS.every(isAccepted)) return changes;
  }
}

async function changesOf(call: Call): Promise<Changes> {
  const changes = RECORDS.map((): string[] => []);
  for (const [position, format] of FORMATS.entries()) {
    const current = await server.pathsOfCall(call, format);
    const subject = `fields ${call.call} ${JSON.stringify(call.with)} ${format}`;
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
