/** Correct behavior that could be mistaken for a bug, tested alongside the similar real bug. */
import { describe, expect, test } from 'vitest';
import { createRaft } from '../../src/engines/harness/testdata/raft.mjs';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { runSimulated } from './testdata/run-simulated.ts';

interface Request {
  readonly type: string;
  readonly msg_id: number;
  readonly key: string;
  readonly msg: number;
  readonly offsets: Readonly<Record<string, number>>;
}

/** The time at which the other nodes receive a commit. */
type Propagation = 'late' | 'never';

/** Log n belongs to node n modulo the number of nodes. Each node stores commits locally. */
function sharedLogs(propagation: Propagation, pollTakesMs = 0): NodeProgram {
  return ({ id, ids, send, after }) => {
    const logs = new Map<string, number[]>();
    const committed: Record<string, number> = {};
    const recordCommits = (offsets: Request['offsets']): void => {
      for (const [log, offset] of Object.entries(offsets)) committed[log] = Math.max(committed[log] ?? 0, offset);
    };
    return (from, { type, msg_id: requestId, key, msg, offsets }: Request) => {
      const reply = (body: object): void => send(from, { ...body, in_reply_to: requestId });
      const log = logs.get(key) ?? [];
      if (type === 'replicate') logs.set(key, [...log, msg]);
      else if (type === 'committed') recordCommits(offsets);
      else if (type === 'send' && ids[Number(key) % ids.length] !== id) reply({ type: 'error', code: 11 });
      else if (type === 'send') {
        logs.set(key, [...log, msg]);
        for (const other of ids) if (other !== id) send(other, { type: 'replicate', key, msg });
        reply({ type: 'send_ok', offset: log.length });
      } else if (type === 'poll') {
        const pages = Object.entries(offsets).map(([name, first]) => {
          const rest = logs.get(name)?.slice(first) ?? [];
          // An empty list may be written as null.
          return [name, rest.length === 0 ? null : rest.map((value, index) => [first + index, value])];
        });
        after(pollTakesMs, () => reply({ type: 'poll_ok', msgs: Object.fromEntries(pages) }));
      } else if (type === 'commit_offsets') {
        recordCommits(offsets);
        const others = propagation === 'never' ? [] : ids.filter((other) => other !== id);
        after(300, () => {
          for (const other of others) send(other, { type: 'committed', offsets });
        });
        reply({ type: 'commit_offsets_ok' });
      } else reply({ type: 'list_committed_offsets_ok', offsets: { ...committed } });
    };
  };
}

describe('logs', () => {
  const input = { workload: 'kafka', nodes: 3, seconds: 3, faults: [] };

  test('may be sharded by number, and commits may be replicated late', async () => {
    const result = await runSimulated(input, { late: sharedLogs('late') });
    expect(result).toMatchObject({ verdict: 'holds', findings: [] });
    expect(result.statistics.ok).toBeGreaterThan(300);
  });

  test('commits that are never replicated are reported as forgotten', async () => {
    const { findings } = await runSimulated(input, { never: sharedLogs('never') });
    expect(findings.map(({ kind }) => kind)).toEqual(['commit-forgotten']);
    expect(findings[0]?.text).toMatch(
      /^offset \d+ of log \d was committed, but the final read on n\d lists (\d+|none)$/,
    );
  });

  test.each([
    [2_000, 'holds', []],
    [9_000, 'violated', ['no-progress']],
  ])('a final poll that takes %i ms: %s', async (takesMs, verdict, kinds) => {
    const result = await runSimulated({ ...input, nodes: 1, rate: 20 }, { slow: sharedLogs('late', takesMs) });
    expect(result.verdict).toBe(verdict);
    expect(result.findings.map(({ kind }) => kind)).toEqual(kinds);
  });
});

describe('messages between nodes', () => {
  test('need no type', async () => {
    const acknowledging: NodeProgram = ({ id, ids, send }) => {
      const received = new Set<number>();
      const acknowledged = new Set<string>();
      return (from, { type, message, msg_id: requestId }: { type?: string; message: number; msg_id: number }) => {
        if (type === undefined) acknowledged.add(from);
        else if (type === 'replicate') send(from, { in_reply_to: requestId });
        if (type === 'replicate' || type === 'broadcast') received.add(message);
        if (type === 'broadcast')
          for (const other of ids) if (other !== id) send(other, { type: 'replicate', message });
        if (type === 'replicate' || type === undefined) return;
        // Reads return the messages only after all peers have acknowledged.
        const messages = acknowledged.size === ids.length - 1 ? [...received] : [];
        send(from, { type: `${type}_ok`, ...(type === 'read' && { messages }), in_reply_to: requestId });
      };
    };
    const input = { workload: 'broadcast', nodes: 3, seconds: 2, faults: [] };
    expect(await runSimulated(input, { acknowledging })).toMatchObject({ verdict: 'holds', findings: [] });
  });
});

describe('sets', () => {
  test('an empty set may be written as null', async () => {
    const singleNode: NodeProgram = ({ send }) => {
      const received: number[] = [];
      return (from, { type, message, msg_id: requestId }: { type: string; message: number; msg_id: number }) => {
        if (type === 'broadcast') received.push(message);
        const messages = received.length === 0 ? null : received;
        send(from, { type: `${type}_ok`, ...(type === 'read' && { messages }), in_reply_to: requestId });
      };
    };
    const input = { workload: 'broadcast', nodes: 1, seconds: 1, faults: [] };
    expect(await runSimulated(input, { singleNode })).toMatchObject({ verdict: 'holds', findings: [] });
  });
});

describe('the summary', () => {
  test('names an unknown destination before its consequences', async () => {
    const misaddressing: NodeProgram = ({ send }) => {
      let sum = 0;
      return (from, { type, delta, msg_id: requestId }: { type: string; delta: number; msg_id: number }) => {
        if (type === 'add') sum += delta;
        if (type === 'add') send('n7', { type: 'add', delta });
        send(from, { type: `${type}_ok`, ...(type === 'read' && { value: sum }), in_reply_to: requestId });
      };
    };
    const result = await runSimulated({ workload: 'g-counter', nodes: 2, seconds: 1, faults: [] }, { misaddressing });
    expect(result.findings.map(({ kind }) => kind)).toEqual(['unknown-receiver', 'wrong-sum', 'wrong-sum']);
    expect(result.summary).toMatch(/^n[01]: sent a message to the unknown node n7/);
  });

  test('notes that no request succeeded during a fault if a node waits for all peers', async () => {
    const unanimous: NodeProgram = ({ id, ids, send }) => {
      const others = ids.filter((other) => other !== id);
      const agreed = new Map<string, number>();
      return (from, body: { type: string; echo: string; msg_id: number; client: string }) => {
        const { type, client, echo, msg_id: requestId } = body;
        if (type === 'propose') send(from, { ...body, type: 'agree' });
        else if (type === 'agree') {
          const name = `${client} ${requestId}`;
          agreed.set(name, (agreed.get(name) ?? 0) + 1);
          if (agreed.get(name) === others.length) send(client, { type: 'echo_ok', echo, in_reply_to: requestId });
        } else for (const other of others) send(other, { ...body, type: 'propose', client: from });
      };
    };
    const input = { workload: 'echo', nodes: 3, rate: 50 };
    const { verdict, summary, faults } = await runSimulated(input, { unanimous });
    expect(faults.map(({ answers }) => answers)).toEqual([0, 0]);
    expect(verdict).toBe('holds');
    expect(summary).toContain('2 of 2 faults took effect. No request succeeded during 2 faults.');
    const requested = { ...input, faults: ['cut'] };
    expect(await runSimulated(requested, { unanimous })).toMatchObject({ verdict: 'unknown' });
    expect(await runSimulated({ ...requested, expect_failover: false }, { unanimous })).toMatchObject({
      verdict: 'holds',
    });
  });

  test('names a fault only if it took effect', async () => {
    let next = 0;
    const sameIds: NodeProgram =
      ({ send }) =>
      (from, { msg_id: requestId }: { msg_id: number }) =>
        send(from, { type: 'generate_ok', id: next++ % 150, in_reply_to: requestId });
    const alone = await runSimulated({ workload: 'unique-ids', seconds: 3, faults: ['cut'] }, { sameIds });
    expect(alone.faults).toHaveLength(1);
    expect(alone.findings[0]).not.toHaveProperty('fault');
    expect(alone.summary).toMatch(/^The id \d+ was issued twice, by n\d( and n\d| alone)\.$/);
    const gossip = await runSimulated({ workload: 'broadcast', faults: ['cut'], program: ['gossip', 'no-retry'] });
    expect(gossip.summary).toMatch(/, which n\d acknowledged\. Fault at that time: n\d.* partitioned from n\d/);
  });
});

describe('a Raft with a majority of 3 of 5 nodes', () => {
  const input = { faults: ['partition'], rate: 50 };

  test('may take seconds to elect a leader', async () => {
    const timeouts = { electionMinMs: 2_000 };
    const slow: NodeProgram = (environment) => createRaft({ ...environment, ...timeouts });
    expect((await runSimulated(input, { slow })).verdict).toBe('holds');
  });

  test('must not wait for a fourth node', async () => {
    // A sixth member that never responds raises the quorum to 4.
    const waiting: NodeProgram = ({ ids, send, ...environment }) =>
      createRaft({ ...environment, ids: [...ids, 'absent'], send: (to, body) => to === 'absent' || send(to, body) });
    const { verdict, summary } = await runSimulated(input, { waiting });
    expect(verdict).toBe('violated');
    expect(summary).toMatch(/served no request for 1\d s, although they were a running and connected majority/);
  });
});
