/** Runs small test programs in simulated time: correct programs pass, and each seeded bug is caught. */
import { describe, expect, test } from 'vitest';
import { SEEDED_BUGS as GOSSIP_BUGS } from '../../src/engines/harness/testdata/gossip.mjs';
import { SEEDED_BUGS as RAFT_BUGS } from '../../src/engines/harness/testdata/raft.mjs';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { testRequestSchema } from '../testing/schema.ts';
import { runSimulated } from './testdata/run-simulated.ts';

/** Builds a node from a function that returns the response body for a client request, or nothing. */
const simple =
  (reply: (body: { type: string; [field: string]: unknown }) => object | undefined): NodeProgram =>
  ({ send }) =>
  (from, body: { type: string; msg_id?: number }) => {
    const response = reply(body);
    if (response !== undefined) send(from, { ...response, in_reply_to: body.msg_id });
  };

const kindsOf = ({ findings }: { findings: readonly { kind: string }[] }) => findings.map(({ kind }) => kind);

describe('Raft', () => {
  test.each([
    [1, ['cut', 'kill', 'one-way', 'loss']],
    [2, ['pause', 'delay', 'succession']],
    [3, ['bridge', 'kill', 'duplicate', 'cut']],
  ])('a correct node passes, seed %i, %j', async (seed, faults) => {
    const result = await runSimulated({ program: ['raft'], seed, faults, seconds: 15, rate: 100 });
    expect(result).toMatchObject({ verdict: 'holds', history: 'holds', findings: [] });
    expect(result.faults.length).toBeGreaterThan(1);
    expect(result.statistics.ok).toBeGreaterThan(300);
  });

  test.each([
    ['local-reads', 'answered-alone', ['cut', 'pause']],
    ['small-quorum', 'acknowledged-by-few', ['cut', 'pause']],
    ['early-answer', 'acknowledged-by-few', ['cut', 'pause']],
    ['wrong-follower', 'acknowledged-by-few', ['cut', 'pause']],
    ['older-term', 'history-violated', ['succession']],
    ['any-log', 'history-violated', ['succession']],
    ['forgotten-vote', 'history-violated', ['kill']],
  ])('a node with the seeded bug %s is caught: %s', async (bug, kind, faults) => {
    expect(RAFT_BUGS).toHaveProperty(bug);
    const result = await runSimulated({ program: ['raft', bug], faults, seconds: 15 });
    expect(result.verdict).toBe('violated');
    expect(kindsOf(result)).toContain(kind);
  });

  test.each([1, 2, 3])('a correct node whose own clock is not sped up is not blamed, seed %i', async (seed) => {
    const { verdict, faults } = await runSimulated({ program: ['raft'], clock_speed: 4, seed });
    expect(verdict).not.toBe('violated');
    expect(faults.length).toBeGreaterThan(0);
  });

  test('a violation ends the run early unless a duration was requested', async () => {
    const input = { program: ['raft', 'local-reads'], seed: 1 };
    const short = await runSimulated(input);
    const full = await runSimulated({ ...input, seconds: 7 });
    for (const result of [short, full]) {
      expect(kindsOf(result)).toContain('history-violated');
      expect(result.summary).toMatch(/^Not linearizable: .* Also: a read can be stale: n\d answered it when /);
      expect(result.summary).not.toContain('Read: ');
    }
    expect(short.statistics.ok).toBeLessThan(0.8 * full.statistics.ok);
  });

  test('the faults can be replayed from the result', async () => {
    const program = ['raft', 'small-quorum'];
    const first = await runSimulated({ program });
    const replayed = await runSimulated({ program, replay: first.replay });
    expect(replayed.faults.map(({ what }) => what)).toEqual(first.faults.map(({ what }) => what));
    expect(replayed.verdict).toBe('violated');
  });
});

describe('replicas that serve reads locally', () => {
  /** The first node is the primary and replicates asynchronously. The others serve reads from their local state. */
  const lagging: NodeProgram = ({ id, ids, send }) => {
    const [primary = ''] = ids;
    const values = new Map<number, number>();
    type Request = { type: string; key: number; value: number; from: number; to: number; msg_id: number };
    return (from, { type, key, value, from: old, to, msg_id: requestId }: Request) => {
      const reply = (body: object): void => send(from, { ...body, in_reply_to: requestId });
      if (type === 'replicate') values.set(key, value);
      else if (type === 'read') reply({ type: 'read_ok', value: values.get(key) ?? null });
      else if (id !== primary) reply({ type: 'error', code: 11, text: 'not the primary' });
      else if (type === 'cas' && values.get(key) !== old) reply({ type: 'error', code: 22, text: 'another value' });
      else {
        values.set(key, type === 'cas' ? to : value);
        reply({ type: `${type}_ok` });
        for (const other of ids) if (other !== id) send(other, { type: 'replicate', key, value: values.get(key) });
      }
    };
  };

  test.each([1, 2, 3, 4, 5])(
    'are caught from the history alone, without faults and with few clients: seed %i',
    async (seed) => {
      const input = { seed, nodes: 3, rate: 20, latency_ms: 5, faults: [], seconds: 4, majority_for: 'none' };
      expect(kindsOf(await runSimulated(input, { lagging }))).toEqual(['history-violated']);
    },
  );
});

describe('gossip', () => {
  const input = { workload: 'broadcast', faults: ['cut'], rate: 50 };

  test('with retries, nothing is lost', async () => {
    expect(await runSimulated({ ...input, program: ['gossip'] })).toMatchObject({ verdict: 'holds', findings: [] });
  });

  test('without retries, messages are lost, and one blocked link is enough', async () => {
    expect(GOSSIP_BUGS).toHaveProperty('no-retry');
    const result = await runSimulated({ ...input, program: ['gossip', 'no-retry'], shrink: true });
    expect(kindsOf(result)).toContain('lost');
    expect(result.replay.faults).toHaveLength(1);
    expect(result.replay.faults[0]?.links).toHaveLength(2);
    expect(result.summary).toMatch(/is missing \d+ of \d+ acknowledged/);
  });
});

describe('echo and unique ids', () => {
  let next = 0;
  const ids = simple(({ type }) => (type === 'generate' ? { type: 'generate_ok', id: next++ } : undefined));
  const sameIds = simple(({ type }) => (type === 'generate' ? { type: 'generate_ok', id: next++ % 100 } : undefined));
  const echo = simple(({ echo: text }) => ({ type: 'echo_ok', echo: text }));
  const uppercase = simple(({ echo: text }) => ({ type: 'echo_ok', echo: String(text).toUpperCase() }));
  const wrongType = simple(() => ({ type: 'ok' }));

  test.each([
    ['unique-ids', 'holds', undefined, { ids }],
    ['unique-ids', 'violated', 'duplicate-id', { sameIds }],
    ['echo', 'holds', undefined, { echo }],
    ['echo', 'violated', 'wrong-answer', { uppercase }],
  ])('%s: %s', async (workload, verdict, kind, programs) => {
    const result = await runSimulated({ workload, seconds: 3 }, programs);
    expect(result.verdict).toBe(verdict);
    expect(kindsOf(result)).toEqual(kind === undefined ? [] : [kind]);
  });

  test('reports a node that leaves input in its buffer until more arrives', async () => {
    const buffering: NodeProgram = ({ send }) => {
      let waiting: (() => void) | undefined;
      return (from, { echo: text, msg_id: requestId }: { echo: string; msg_id: number }) => {
        waiting?.();
        waiting = () => send(from, { type: 'echo_ok', echo: text, in_reply_to: requestId });
      };
    };
    const result = await runSimulated({ workload: 'echo', seconds: 5, rate: 10, clients: 10 }, { buffering });
    expect(kindsOf(result)).toContain('answers-late');
  });

  test('responses of the wrong type do not count as successes', async () => {
    const result = await runSimulated({ workload: 'echo', seconds: 1 }, { wrongType });
    expect(result).toMatchObject({ verdict: 'violated', history: 'violated', statistics: { ok: 0 } });
    expect(kindsOf(result)).toEqual(['wrong-answer']);
  });

  test('a program that rejects every request gets no verdict', async () => {
    const rejecting = simple(() => ({ type: 'error', code: 11, text: 'busy' }));
    const result = await runSimulated({ seconds: 1 }, { rejecting });
    expect(result.verdict).toBe('unknown');
    expect(result.summary).toMatch(/^Nothing was checked, because no request succeeded \(\d+ × "error 11: busy"\)/);
  });
});

describe('missing evidence is not a pass', () => {
  test('a node that does not respond to the final read is a finding', async () => {
    let reads = 0;
    const unresponsive = simple(({ type, message }) => {
      if (type === 'read') reads += 1;
      if (type === 'read' && reads > 50) return undefined;
      return { type: `${type}_ok`, ...(type === 'read' && { messages: [message].flatMap(() => []) }) };
    });
    const result = await runSimulated({ workload: 'broadcast', nodes: 1, seconds: 2, faults: [] }, { unresponsive });
    expect(result.verdict).toBe('violated');
    expect(result.findings.map(({ text }) => text).join()).toContain('did not respond to the final read');
  });

  test('a run without a verdict is reported in preference to runs that hold', async () => {
    let started = 0;
    const sometimesBusy: NodeProgram = ({ send }) => {
      const isBusy = ++started === 2;
      return (from, { echo: text, msg_id: requestId }: { echo: string; msg_id: number }) => {
        const reply = isBusy ? { type: 'error', code: 11, text: 'busy' } : { type: 'echo_ok', echo: text };
        send(from, { ...reply, in_reply_to: requestId });
      };
    };
    const result = await runSimulated({ workload: 'echo', nodes: 1, seconds: 1, runs: 3 }, { sometimesBusy });
    expect(result).toMatchObject({ verdict: 'unknown', repeats: { failed: 0, runs: 3 } });
  });

  test('reading a value that was never written is a violation, because the nodes start empty', async () => {
    const values = new Map<unknown, unknown>();
    const fabricating = simple(({ type, key, value }) => {
      if (type === 'cas') return { type: 'error', code: 22 };
      if (type === 'write') values.set(key, value);
      return { type: `${type}_ok`, ...(type === 'read' && { value: values.get(key) ?? 4_711 }) };
    });
    const result = await runSimulated({ nodes: 1, seconds: 1, faults: [] }, { fabricating });
    expect(result).toMatchObject({
      verdict: 'violated',
      summary: expect.stringContaining('read 4711'),
    });
  });

  test('rejects a consistency model for a workload without one, and an unknown model', async () => {
    await expect(runSimulated({ workload: 'broadcast', consistency: 'causal' })).rejects.toThrow('input/conflict');
    expect(testRequestSchema.safeParse({ program: ['x'], consistency: 'serialisable' }).success).toBe(false);
  });
});

describe('counters and transactions', () => {
  test('an unreplicated counter has the wrong sum', async () => {
    const unreplicated: NodeProgram = ({ send }) => {
      let sum = 0;
      return (from, { type, delta, msg_id: requestId }: { type: string; delta: number; msg_id: number }) => {
        if (type === 'add') sum += delta;
        send(from, { type: `${type}_ok`, ...(type === 'read' && { value: sum }), in_reply_to: requestId });
      };
    };
    const result = await runSimulated({ workload: 'g-counter', seconds: 1 }, { unreplicated });
    expect(kindsOf(result)).toContain('wrong-sum');
    expect(await runSimulated({ workload: 'g-counter', seconds: 1, nodes: 1 }, { unreplicated })).toMatchObject({
      verdict: 'holds',
    });
  });

  test('catches a store whose reads are always empty, although weak models allow that', async () => {
    type Micro = readonly [string, number, unknown];
    const forgetful = simple(({ txn }) => ({
      type: 'txn_ok',
      txn: (txn as Micro[]).map(([f, key, value]) => [f, key, f === 'r' ? null : value]),
    }));
    const input = { workload: 'txn-rw-register', consistency: 'read-uncommitted', seconds: 3 };
    expect(kindsOf(await runSimulated(input, { forgetful }))).toContain('reads-nothing');
  });
});
