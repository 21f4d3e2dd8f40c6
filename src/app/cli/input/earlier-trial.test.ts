import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { reproduceCommand } from '../../../runtime/registry/call-command.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { repeatTrial } from './earlier-trial.ts';
import { wordsOf } from './shell-words.ts';

const folder = mkdtempSync(join(tmpdir(), 'earlier-'));
afterAll(() => rmSync(folder, { recursive: true }));

const REPLAY = { seed: 7, faults: [] };

function repeatWithNotes(answer: object, asked: object): ReturnType<typeof repeatTrial> {
  const file = join(folder, 'failing.json');
  writeFileSync(file, JSON.stringify(answer));
  return repeatTrial(file, (async function* () {})(), asked, inputSchemaOf(registry.find('test_implementation')));
}

const repeat = async (answer: object, asked: object): Promise<object> => (await repeatWithNotes(answer, asked)).input;

const answered = (input: object) => ({
  replay: REPLAY,
  reproduce: reproduceCommand('test_implementation', input),
});

test('a repeated test is the earlier one, but for its own seed and number of runs', async () => {
  const input = { program: ['./it works', "it's"], workload: 'broadcast', nodes: 25, latency_ms: 100 };
  const earlier = answered({ ...input, seed: 3, runs: 5, shrink: true, faults: ['cut'], include: ['log'] });
  expect(await repeat(earlier, {})).toEqual({ ...input, replay: REPLAY });
});

test('what is asked for anew wins, and another program takes the place of a store', async () => {
  const earlier = answered({ store: 'etcd', nodes: 3, seconds: 5 });
  expect(await repeat(earlier, { program: ['./node'], seconds: 9 })).toEqual({
    program: ['./node'],
    nodes: 3,
    seconds: 9,
    replay: REPLAY,
  });
});

test('a saved answer whose options were too long to keep says so', async () => {
  const earlier = answered({ program: ['x'.repeat(100_000)], workload: 'echo' });
  expect(await repeatWithNotes(earlier, { program: ['./node'] })).toEqual({
    input: { program: ['./node'], replay: REPLAY },
    notes: [expect.stringContaining('does not contain its options')],
  });
});

test('another file is refused', async () => {
  await expect(repeat({ summary: 'x' }, {})).rejects.toThrow('does not hold the answer of an earlier test');
});

test.each([
  ['./kv --port {port}', ['./kv', '--port', '{port}']],
  [`./kv --name='a b' "c d" e\\ f`, ['./kv', '--name=a b', 'c d', 'e f']],
])('%s is split as a shell does', (command, words) => {
  expect(wordsOf(command)).toEqual(words);
});
