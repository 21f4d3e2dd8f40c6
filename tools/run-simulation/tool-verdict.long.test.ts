import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runQuorate } from '../../src/app/cli/commands/testdata/run-quorate.ts';
import { PROTOCOLS } from '../../src/engines/protocols/catalog.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<Rendered<SimulationReport>>('run_simulation');

const RAFT = { protocol: 'raft', nodes: 3, runs: 2, duration_ms: 2000, settle_ms: 1000 };
const during = (fault: object) => ({ ...RAFT, faults: [{ at_ms: 1000, until_ms: 1500, ...fault }] });

describe('vacuous runs are unknown', () => {
  test.each([
    [
      { ...RAFT, workload: { clients: 0 } },
      /^No write was acknowledged, so there is no verdict.* add clients that write/,
    ],
    [{ ...RAFT, workload: { read_fraction: 1 } }, /^No write was acknowledged/],
    [
      { ...RAFT, down: ['n1', 'n2'], safety_only: true },
      /^[^.]*no verdict.*no majority remains.*No write was acknowledged.*: leave a quorum/,
    ],
    [
      { ...RAFT, variant: 'forgets-vote', scenario: 'none' },
      /^The bug forgets-vote did not manifest, so there is no verdict/,
    ],
    [{ ...RAFT, nodes: 1, scenario: 'split-brain' }, /^No partition fault took effect/],
    [during({ kind: 'partition', nodes: ['n1', 'n2', 'n3'] }), /^No partition fault took effect/],
    [during({ kind: 'link', delay_ms: 100 }), /^No link fault took effect.*faults\[0\].delay_ms had no effect/],
    [during({ kind: 'slow', nodes: ['leader'] }), /^No slow fault took effect/],
    [during({ kind: 'slow-disk', nodes: ['leader'] }), /^No slow-disk fault took effect/],
    [during({ kind: 'clock', nodes: ['leader'] }), /^No clock fault took effect/],
    [during({ kind: 'command', nodes: ['leader'], command: 'abdicate' }), /^No command fault took effect/],
  ])('%j', async (input, summary) => {
    expect(await resultOf(input)).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(summary) });
  });
});

describe('non-vacuous runs hold', () => {
  test.each([
    { kind: 'partition', nodes: ['leader'] },
    { kind: 'crash', nodes: ['leader'] },
    { kind: 'pause', nodes: ['leader'] },
    { kind: 'link', loss_probability: 0.2 },
    { kind: 'link', duplication_probability: 0.2 },
    { kind: 'link', reordering_probability: 0.2, delay_ms: 20 },
    { kind: 'slow', nodes: ['leader'], delay_ms: 20 },
    { kind: 'slow-disk', nodes: ['leader'], delay_ms: 20 },
    { kind: 'clock', nodes: ['leader'], jump_ms: 20 },
    { kind: 'command', nodes: ['leader'], command: 'transfer', command_nodes: ['n2'] },
  ])('under %j', async (fault) => {
    expect(await resultOf(during(fault))).toMatchObject({
      verdict: 'holds',
      basis: 'sampled',
      exercised: { runs: 2, fault_kinds: 1 },
    });
  });

  test.each(PROTOCOLS.map(({ name }) => name))('%s under random faults', async (protocol) => {
    const { verdict, summary } = await resultOf({ protocol, runs: 2, duration_ms: 2000 });
    expect(verdict, summary).toBe('holds');
  });
});

test('a variant adds its recorded faults if random faults miss the bug', async () => {
  const { verdict, summary } = await resultOf({ ...RAFT, variant: 'forgets-vote', workload: { clients: 1 } });
  expect(verdict).toBe('violated');
  expect(summary).toContain('Random faults did not trigger forgets-vote');
});

test.each([
  [during({ kind: 'pause', nodes: ['n1'], loses_disk: true }), 'faults[0].loses_disk had no effect'],
  [{ ...during({ kind: 'pause', nodes: ['n1'] }), scenario: 'swarm' }, 'scenario had no effect'],
  [{ ...RAFT, network: { regions: ['us-east-1'], one_way_ms: 9 } }, 'network.one_way_ms had no effect'],
  [{ ...RAFT, network: { client_regions: ['us-east-1'] } }, 'network.client_regions had no effect'],
  [{ ...RAFT, network: { reordering_probability: 0.5 } }, 'network.reordering_probability had no effect'],
  [{ ...RAFT, workload: { rate_per_second: 20, think_ms: 5 } }, 'workload.think_ms had no effect'],
  [{ ...RAFT, protocol: 'saga', workload: { read_fraction: 0.9 } }, 'workload.read_fraction had no effect'],
  [{ protocol: 'raft', variant: 'acknowledges-alone', duration_ms: 50 }, 'duration_ms had no effect'],
])('the summary of %j lists the ignored arguments', async (input, note) => {
  expect((await resultOf(input)).summary).toContain(note);
});

test('a replay names the arguments that its token overrides', async () => {
  const { counterexample } = await resultOf({ protocol: 'raft', variant: 'acknowledges-alone' });
  const { summary } = await resultOf({ replay: counterexample?.replay, nodes: 5, seed: 3 });
  expect(summary).toMatch(/nodes and seed had no effect: a replay token/);
});

describe.each([
  ['holds', 0, ['raft', '--runs', '1', '--duration-ms', '1000']],
  ['violated', 1, ['raft', '--variant', 'acknowledges-alone']],
  ['unknown', 3, ['raft', '--runs', '1', '--duration-ms', '1000', 'workload.clients=0']],
])('every output format reports %s', (verdict, exitCode, args) => {
  test.each(['brief', 'concise', 'detailed'])('%s', async (format) => {
    const json = await runQuorate(['simulate', ...args, `response_format=${format}`, '--json']);
    expect({ exitCode: json.exitCode, ...JSON.parse(json.out) }).toMatchObject({ exitCode, verdict, basis: 'sampled' });
  });

  test('text output and the HTML page', async () => {
    const path = join(mkdtempSync(join(tmpdir(), 'quorate-page-')), 'run.html');
    const text = await runQuorate(['simulate', ...args, '--html', path]);
    expect(text).toMatchObject({ exitCode, out: expect.stringMatching(new RegExp(`^verdict +${verdict}$`, 'm')) });
    expect(text.out).not.toContain('Shortened: page_html');
    expect(readFileSync(path, 'utf8')).toContain(`<p class="verdict ${verdict}">`);
  });
});

describe('behavior of a product that the simulation lacks', () => {
  const short = { runs: 1, duration_ms: 1500, settle_ms: 1500 };

  test('an etcd leader that restarts empty', async () => {
    const faults = [{ kind: 'crash', at_ms: 500, until_ms: 1000, nodes: ['leader'], loses_disk: true }];
    const { summary } = await resultOf({ ...short, system: 'etcd', faults });
    expect(summary).toMatch(/^There is no verdict: The simulation of etcd does not model .* empty disk/);
  });

  test.each([
    ['mongodb', { w: 1 }, { w: 'majority' }],
    ['kafka', { acks: 1 }, { acks: -1 }],
  ])('%s with %j does not hold, even if no run has a failover', async (system, weak, modeled) => {
    const call = { ...short, system, scenario: 'none' };
    expect(await resultOf({ ...call, settings: weak })).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringContaining('can lose acknowledged writes'),
    });
    expect((await resultOf({ ...call, settings: modeled })).verdict).toBe('holds');
  });
});

test('a short restart of the Patroni leader loses no write, unlike a failover', async () => {
  const summaryOf = async (fault: object): Promise<string> => {
    const faults = [{ kind: 'crash', at_ms: 500, nodes: ['leader'], ...fault }];
    return (await resultOf({ system: 'patroni', runs: 1, duration_ms: 4000, settle_ms: 1000, faults })).summary;
  };
  expect(await summaryOf({ until_ms: 3500 })).toContain('loses no acknowledged write');
  expect(await summaryOf({})).toContain('loses acknowledged writes');
});
