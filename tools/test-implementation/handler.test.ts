/**
 * Small nodes of our own, in simulated time: the right ones break nothing, and each planted mistake is caught.
 */
import { describe, expect, test } from 'vitest';
import { MISTAKES as GOSSIP_MISTAKES } from '../../src/engines/harness/testdata/gossip.mjs';
import { MISTAKES as RAFT_MISTAKES } from '../../src/engines/harness/testdata/raft.mjs';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { trialRequestSchema } from './schema.ts';
import { trySimulated } from './testdata/try-simulated.ts';

/** A node from its answers to clients: `answer` returns a body, or nothing. */
const simple =
  (answer: (body: { type: string; [field: string]: unknown }) => object | undefined): NodeProgram =>
  ({ send }) =>
  (from, body: { type: string; msg_id?: number }) => {
    const said = answer(body);
    if (said !== undefined) send(from, { ...said, in_reply_to: body.msg_id });
  };

const kindsOf = ({ findings }: { findings: readonly { kind: string }[] }) => findings.map(({ kind }) => kind);

describe('Raft', () => {
  test.each([
    [1, ['cut', 'kill', 'one-way', 'loss']],
    [2, ['pause', 'delay', 'succession']],
    [3, ['bridge', 'kill', 'duplicate', 'cut']],
  ])('a right one breaks nothing, seed %i, %j', async (seed, faults) => {
    const answer = await trySimulated({ program: ['raft'], seed, faults, seconds: 15, rate: 100 });
    expect(answer).toMatchObject({ verdict: 'holds', history: 'holds', findings: [] });
    expect(answer.faults.length).toBeGreaterThan(1);
    expect(answer.statistics.ok).toBeGreaterThan(300);
  });

  test.each([
    ['local-reads', 'answered-alone', ['cut', 'pause']],
    ['small-quorum', 'acknowledged-by-few', ['cut', 'pause']],
    ['early-answer', 'acknowledged-by-few', ['cut', 'pause']],
    ['wrong-follower', 'acknowledged-by-few', ['cut', 'pause']],
    ['older-term', 'history-violated', ['succession']],
    ['any-log', 'history-violated', ['succession']],
    ['forgotten-vote', 'history-violated', ['kill']],
  ])('one with the mistake %s is caught: %s', async (mistake, kind, faults) => {
    expect(RAFT_MISTAKES).toHaveProperty(mistake);
    const answer = await trySimulated({ program: ['raft', mistake], faults, seconds: 15 });
    expect(answer.verdict).toBe('violated');
    expect(kindsOf(answer)).toContain(kind);
  });

  test.each([1, 2, 3])('a right one whose own clock does not run faster is not blamed, seed %i', async (seed) => {
    const { verdict, faults } = await trySimulated({ program: ['raft'], clock_speed: 4, seed });
    expect(verdict).not.toBe('violated');
    expect(faults.length).toBeGreaterThan(0);
  });

  test('a broken history ends a run, unless somebody asked for its duration', async () => {
    const input = { program: ['raft', 'local-reads'], seed: 1 };
    const short = await trySimulated(input);
    const whole = await trySimulated({ ...input, seconds: 7 });
    for (const answer of [short, whole]) {
      expect(kindsOf(answer)).toContain('history-violated');
      expect(answer.summary).toMatch(/^Not linearizable: .* Also: a read can be stale: n\d answered it when /);
      expect(answer.summary).not.toContain('Read: ');
    }
    expect(short.statistics.ok).toBeLessThan(0.8 * whole.statistics.ok);
  });

  test('the same faults can be repeated from the answer', async () => {
    const program = ['raft', 'small-quorum'];
    const first = await trySimulated({ program });
    const again = await trySimulated({ program, replay: first.replay });
    expect(again.faults.map(({ what }) => what)).toEqual(first.faults.map(({ what }) => what));
    expect(again.verdict).toBe('violated');
  });
});

describe('members that answer reads by themselves', () => {
  /** The first node decides, and tells the others, who answer reads from what they have heard. */
  const lagging: NodeProgram = ({ id, ids, send }) => {
    const [primary = ''] = ids;
    const values = new Map<number, number>();
    type Request = { type: string; key: number; value: number; from: number; to: number; msg_id: number };
    return (from, { type, key, value, from: old, to, msg_id: asked }: Request) => {
      const answer = (body: object): void => send(from, { ...body, in_reply_to: asked });
      if (type === 'copy') values.set(key, value);
      else if (type === 'read') answer({ type: 'read_ok', value: values.get(key) ?? null });
      else if (id !== primary) answer({ type: 'error', code: 11, text: 'ask the first node' });
      else if (type === 'cas' && values.get(key) !== old) answer({ type: 'error', code: 22, text: 'another value' });
      else {
        values.set(key, type === 'cas' ? to : value);
        answer({ type: `${type}_ok` });
        for (const other of ids) if (other !== id) send(other, { type: 'copy', key, value: values.get(key) });
      }
    };
  };

  test.each([1, 2, 3, 4, 5])(
    'are caught by their answers alone, without faults and with few clients: seed %i',
    async (seed) => {
      const input = { seed, nodes: 3, rate: 20, latency_ms: 5, faults: [], seconds: 4, majority_for: 'none' };
      expect(kindsOf(await trySimulated(input, { lagging }))).toEqual(['history-violated']);
    },
  );
});

describe('gossip', () => {
  const input = { workload: 'broadcast', faults: ['cut'], rate: 50 };

  test('with retries, nothing is lost', async () => {
    expect(await trySimulated({ ...input, program: ['gossip'] })).toMatchObject({ verdict: 'holds', findings: [] });
  });

  test('without retries, messages are lost, and one cut link is enough', async () => {
    expect(GOSSIP_MISTAKES).toHaveProperty('no-retry');
    const answer = await trySimulated({ ...input, program: ['gossip', 'no-retry'], shrink: true });
    expect(kindsOf(answer)).toContain('lost');
    expect(answer.replay.faults).toHaveLength(1);
    expect(answer.replay.faults[0]?.links).toHaveLength(2);
    expect(answer.summary).toMatch(/does not show \d+ of \d+ acknowledged/);
  });
});

describe('single answers', () => {
  let next = 0;
  const ids = simple(({ type }) => (type === 'generate' ? { type: 'generate_ok', id: next++ } : undefined));
  const sameIds = simple(({ type }) => (type === 'generate' ? { type: 'generate_ok', id: next++ % 100 } : undefined));
  const echo = simple(({ echo: text }) => ({ type: 'echo_ok', echo: text }));
  const shout = simple(({ echo: text }) => ({ type: 'echo_ok', echo: String(text).toUpperCase() }));
  const wrongType = simple(() => ({ type: 'ok' }));

  test.each([
    ['unique-ids', 'holds', undefined, { ids }],
    ['unique-ids', 'violated', 'duplicate-id', { sameIds }],
    ['echo', 'holds', undefined, { echo }],
    ['echo', 'violated', 'wrong-answer', { shout }],
  ])('%s: %s', async (workload, verdict, kind, programs) => {
    const answer = await trySimulated({ workload, seconds: 3 }, programs);
    expect(answer.verdict).toBe(verdict);
    expect(kindsOf(answer)).toEqual(kind === undefined ? [] : [kind]);
  });

  test('a node that leaves lines in its buffer until more come is told so', async () => {
    const buffering: NodeProgram = ({ send }) => {
      let waiting: (() => void) | undefined;
      return (from, { echo: text, msg_id: asked }: { echo: string; msg_id: number }) => {
        waiting?.();
        waiting = () => send(from, { type: 'echo_ok', echo: text, in_reply_to: asked });
      };
    };
    const answer = await trySimulated({ workload: 'echo', seconds: 5, rate: 10, clients: 10 }, { buffering });
    expect(kindsOf(answer)).toContain('answers-late');
  });

  test('answers of another type are no success', async () => {
    const answer = await trySimulated({ workload: 'echo', seconds: 1 }, { wrongType });
    expect(answer).toMatchObject({ verdict: 'violated', history: 'violated', statistics: { ok: 0 } });
    expect(kindsOf(answer)).toEqual(['wrong-answer']);
  });

  test('a program that refuses everything is not judged', async () => {
    const refusing = simple(() => ({ type: 'error', code: 11, text: 'busy' }));
    const answer = await trySimulated({ seconds: 1 }, { refusing });
    expect(answer.verdict).toBe('unknown');
    expect(answer.summary).toMatch(/^Nothing was checked, because no request succeeded \(\d+ × "error 11: busy"\)/);
  });
});

describe('what was not read is no success', () => {
  test('a node that answers no last read is a finding', async () => {
    let reads = 0;
    const tired = simple(({ type, message }) => {
      if (type === 'read') reads += 1;
      if (type === 'read' && reads > 50) return undefined;
      return { type: `${type}_ok`, ...(type === 'read' && { messages: [message].flatMap(() => []) }) };
    });
    const answer = await trySimulated({ workload: 'broadcast', nodes: 1, seconds: 2, faults: [] }, { tired });
    expect(answer.verdict).toBe('violated');
    expect(answer.findings.map(({ text }) => text).join()).toContain('did not answer the last read');
  });

  test('of several runs, one that could not be judged is reported before those that hold', async () => {
    let started = 0;
    const moody: NodeProgram = ({ send }) => {
      const isBusy = ++started === 2;
      return (from, { echo: text, msg_id: asked }: { echo: string; msg_id: number }) => {
        const answer = isBusy ? { type: 'error', code: 11, text: 'busy' } : { type: 'echo_ok', echo: text };
        send(from, { ...answer, in_reply_to: asked });
      };
    };
    const answer = await trySimulated({ workload: 'echo', nodes: 1, seconds: 1, runs: 3 }, { moody });
    expect(answer).toMatchObject({ verdict: 'unknown', repeats: { failed: 0, runs: 3 } });
  });

  test('a value before any write is made up, for the nodes began empty', async () => {
    const values = new Map<unknown, unknown>();
    const inventive = simple(({ type, key, value }) => {
      if (type === 'cas') return { type: 'error', code: 22 };
      if (type === 'write') values.set(key, value);
      return { type: `${type}_ok`, ...(type === 'read' && { value: values.get(key) ?? 4_711 }) };
    });
    const answer = await trySimulated({ nodes: 1, seconds: 1, faults: [] }, { inventive });
    expect(answer).toMatchObject({
      verdict: 'violated',
      summary: expect.stringContaining('read 4711'),
    });
  });

  test('a consistency model that the workload does not promise is refused, and so is a wrong name', async () => {
    await expect(trySimulated({ workload: 'broadcast', consistency: 'causal' })).rejects.toThrow('input/conflict');
    expect(trialRequestSchema.safeParse({ program: ['x'], consistency: 'serialisable' }).success).toBe(false);
  });
});

describe('counters and transactions', () => {
  test('a counter that each node keeps for itself shows the wrong sum', async () => {
    const alone: NodeProgram = ({ send }) => {
      let sum = 0;
      return (from, { type, delta, msg_id: asked }: { type: string; delta: number; msg_id: number }) => {
        if (type === 'add') sum += delta;
        send(from, { type: `${type}_ok`, ...(type === 'read' && { value: sum }), in_reply_to: asked });
      };
    };
    const answer = await trySimulated({ workload: 'g-counter', seconds: 1 }, { alone });
    expect(kindsOf(answer)).toContain('wrong-sum');
    expect(await trySimulated({ workload: 'g-counter', seconds: 1, nodes: 1 }, { alone })).toMatchObject({
      verdict: 'holds',
    });
  });

  test('a store whose reads are always empty contradicts no weak model, and is caught all the same', async () => {
    type Micro = readonly [string, number, unknown];
    const forgetful = simple(({ txn }) => ({
      type: 'txn_ok',
      txn: (txn as Micro[]).map(([f, key, value]) => [f, key, f === 'r' ? null : value]),
    }));
    const input = { workload: 'txn-rw-register', consistency: 'read-uncommitted', seconds: 3 };
    expect(kindsOf(await trySimulated(input, { forgetful }))).toContain('reads-nothing');
  });
});
