/** Replays recorded calls in every response format, and fails if a field that a release returned is missing. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import { type CallServer, startServer } from './call-server.ts';
import { type Call, decodePaths, FORMATS, missingPaths, type ToolFields } from './fields.ts';
import { compareWithAccepted, RELEASES, read } from './releases.ts';

/** The first release has no record of its fields. */
export const RECORDS = RELEASES.slice(1).map((release) => ({
  release,
  tools: read<Record<string, ToolFields>>(`${release}/fields.yaml`),
}));

export function testReleasedFields(recorded: readonly Call[]): void {
  let server: CallServer;
  beforeAll(async () => {
    server = await startServer(join(await builtProgram(), 'quorate.mjs'));
  });
  afterAll(() => server.close());

  test.each([...groupBy(recorded, ({ call }) => call)])('%s still returns its fields', async (tool, calls) => {
    const changes: Changes[] = [];
    for (const call of calls) changes.push(await changesOf(server, call));
    const outcomes = RECORDS.map(({ release }, index) => {
      const lines = changes.flatMap((each) => each[index] ?? []);
      return { release, ...compareWithAccepted(release, lines, (change) => change.startsWith(`fields ${tool} `)) };
    });
    expect(outcomes).toEqual(RECORDS.map(({ release }) => ({ release, unaccepted: [], obsolete: [] })));
  });
}

/** One list of lines for each of `RECORDS`. */
type Changes = string[][];

async function changesOf(server: CallServer, call: Call): Promise<Changes> {
  const changes = RECORDS.map((): string[] => []);
  for (const [position, format] of FORMATS.entries()) {
    const current = await server.pathsOfCall(call, format);
    const subject = `fields ${call.call} ${JSON.stringify(call.with)} ${format}`;
    for (const [index, { tools }] of RECORDS.entries()) {
      const { paths = [], calls = {} } = tools[call.call] ?? {};
      const missing = missingPaths(decodePaths(calls[call.id]?.split(' ')[position] ?? '', paths), current);
      if (current.length === 0 && missing.length > 0) changes[index]?.push(`${subject}: fails`);
      else changes[index]?.push(...missing.map((path) => `${subject} ${path}: is gone`));
    }
  }
  return changes;
}
