/** Every kind of file that a release wrote or read still opens. See `COMMIT/testdata/README.md`. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { loadScenarioFile } from '../../src/app/cli/commands/scenario-file.ts';
import type { Programs } from '../../src/kernel/programs.ts';
import { loadTestFile } from '../../tools/test-implementation/modes/servers/load-test-file.ts';
import { testFileSchema } from '../../tools/test-implementation/modes/servers/test-file-schema.ts';
import { testRequestSchema } from '../../tools/testing/schema.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-released-'));
  for (const release of ['c8bd43fd', '215af5a5', 'd08a1168'])
    cpSync(new URL(`${release}/testdata`, import.meta.url), folder, { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true }));

async function quorate(command: string): Promise<string> {
  const program = join(await builtProgram(), 'quorate.mjs');
  const env = { PATH: process.env.PATH, QUORATE_STATE_DIR: join(folder, 'state') };
  const { stdout, stderr } = spawnSync(process.execPath, [program, ...command.split(' ')], { cwd: folder, env });
  expect(String(stderr)).toBe('');
  return String(stdout);
}

const read = (path: string): string => readFileSync(join(folder, path), 'utf8');

test.each(['f46e828aabdcdf6545bd677dd142dc64', 'bd3d789f2a6e12f9abbd17166ad968b0'])(
  'the specification checkpoint %s resumes with its states, configuration and liveness graph',
  async (id) => {
    const resume = `call check_specification continue=${id} --json`;
    // The checkpoint has 145 states. A search that restarted would stop before it reached that many.
    expect(JSON.parse(await quorate(`${resume} max_states=1`)).states.distinct).toBeGreaterThanOrEqual(145);
    expect(JSON.parse(await quorate(resume))).toMatchObject({
      verdict: 'holds',
      // A 20 by 20 grid and one final state.
      states: { distinct: 401, generated: 763, depth: 40 },
      properties: [
        { name: 'Bounded', status: 'holds' },
        { name: 'Finishes', status: 'holds' },
      ],
    });
  },
);

test('a model checkpoint resumes', async () => {
  const result = JSON.parse(await quorate('call check_model continue=34cabd959553a78ab9b348fc057b044c --json'));
  // TLC finds 288 states for TwoPhase.tla with three resource managers.
  expect(result).toMatchObject({ verdict: 'holds', states: { unique: 288 } });
  expect(result.summary).not.toMatch(/again|restart/);
});

test('a half-finished sweep keeps its finished jobs and runs the rest', async () => {
  // Jobs are deterministic, so only a marker distinguishes a stored outcome from a recomputed one.
  const outcomes = join('state/sweeps', ...readdirSync(join(folder, 'state/sweeps')));
  writeFileSync(join(folder, outcomes), read(outcomes).replaceAll('"summary":"', '"summary":"STORED '));
  const sweep = 'sweep run_simulation protocol=raft nodes=3 duration_ms=500 settle_ms=500 --seeds 400 --per-job 100';
  const report = JSON.parse(await quorate(`${sweep} -t 1 --json`));
  expect(report).toMatchObject({ verdict: 'holds', done: 4, totals: { runs_done: 400, runs_broken: 0 } });
  const isStored = report.rows.map(({ summary }: { summary: string }) => summary.includes('STORED'));
  // The first job is rerun to confirm that this version agrees with the stored ones.
  expect(isStored.slice(1)).toEqual([true, false, false]);
});

test('a saved test result replays with its program, options and faults', async () => {
  const saved = JSON.parse(read('test-result.json'));
  const result = JSON.parse(await quorate('test --replay test-result.json --json'));
  // A replayed fault is aimed at the node that acknowledged last, so its links can be mirrored.
  const [{ kind, after_ms: afterMs, for_ms: forMs }] = saved.replay.faults;
  expect(result).toMatchObject({ verdict: 'violated', replay: { seed: 1, faults: [{ kind, after_ms: afterMs }] } });
  expect(result.replay.faults[0].for_ms).toBeGreaterThanOrEqual(forMs);
  expect(result.reproduce.split(' ')).toEqual(expect.arrayContaining(['clients=4', 'nodes=2', 'rate=50', 'seconds=3']));
});

test('the answers to an eval export are graded against the same questions', async () => {
  const lines = (await quorate('eval grade eval-export/answers.json --json')).trim().split('\n');
  const ids = Object.keys(JSON.parse(read('eval-export/answers.json')).answers);
  expect(lines.map((line) => JSON.parse(line))).toMatchObject(ids.map((id) => ({ case: id, outcome: 'passed' })));
  await quorate(`eval export today ${ids.join(' ')}`);
  const history = 'history-isolation-1/transactions.jsonl';
  expect(read(`today/${history}`)).toBe(read(`eval-export/${history}`));
});

test('a saved scenario reproduces its violation', async () => {
  const result = JSON.parse(await quorate('test --scenario saved-scenario.yaml --json'));
  const { program, ...scenario } = parse(read('saved-scenario.yaml'));
  expect(result).toMatchObject({ verdict: 'violated', replay: { simulation: { scenario } } });
  expect(result.reproduce).toContain(program[0]);
});

const filesIn = (name: string, release = '215af5a5'): string[] =>
  readdirSync(new URL(`${release}/testdata/${name}`, import.meta.url)).map((file) => `${name}/${file}`);

test.each(filesIn('scenarios'))('%s loads with every field', async (path) => {
  const loaded = await loadScenarioFile(join(folder, path), Readable.from([]));
  const { scenario, ...others } = testRequestSchema.parse(loaded);
  expect({ ...others, ...scenario }).toMatchObject(parse(read(path)));
});

test.each([...filesIn('test-files'), ...filesIn('test-files', 'd08a1168')])(
  '%s loads with every field and placeholder',
  async (path) => {
    const document = parse(read(path), { merge: true });
    expect(testFileSchema.parse(document)).toMatchObject(document);
    // The templates that a recipe includes are not recorded.
    const servers = { readTestFile: async () => ({ name: path, directory: folder, document }), readTemplate: () => '' };
    const programs = { servers } as unknown as Programs;
    expect(await loadTestFile(testRequestSchema.parse({ file: path }), { programs })).toHaveProperty('servers');
  },
);
