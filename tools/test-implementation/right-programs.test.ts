/**
 * What right programs do that looks wrong at first, and beside it the mistake that it could be taken for.
 */
import { describe, expect, test } from 'vitest';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { trySimulated } from './testdata/try-simulated.ts';

interface Request {
  readonly type: string;
  readonly msg_id: number;
  readonly key: string;
  readonly msg: number;
  readonly offsets: Readonly<Record<string, number>>;
}

/** When the others hear of a commit. */
type Telling = 'late' | 'never';

/** The log with number 7 belongs to node 7, modulo their number. Each node remembers commits by itself. */
function sharedLogs(telling: Telling, pollTakesMs = 0): NodeProgram {
  return ({ id, ids, send, after }) => {
    const logs = new Map<string, number[]>();
    const committed: Record<string, number> = {};
    const remember = (offsets: Request['offsets']): void => {
      for (const [log, offset] of Object.entries(offsets)) committed[log] = Math.max(committed[log] ?? 0, offset);
    };
    return (from, { type, msg_id: asked, key, msg, offsets }: Request) => {
      const answer = (body: object): void => send(from, { ...body, in_reply_to: asked });
      const log = logs.get(key) ?? [];
      if (type === 'copy') logs.set(key, [...log, msg]);
      else if (type === 'committed') remember(offsets);
      else if (type === 'send' && ids[Number(key) % ids.length] !== id) answer({ type: 'error', code: 11 });
      else if (type === 'send') {
        logs.set(key, [...log, msg]);
        for (const other of ids) if (other !== id) send(other, { type: 'copy', key, msg });
        answer({ type: 'send_ok', offset: log.length });
      } else if (type === 'poll') {
        const pages = Object.entries(offsets).map(([name, first]) => {
          const rest = logs.get(name)?.slice(first) ?? [];
          // An empty list may be written as null.
          return [name, rest.length === 0 ? null : rest.map((value, index) => [first + index, value])];
        });
        after(pollTakesMs, () => answer({ type: 'poll_ok', msgs: Object.fromEntries(pages) }));
      } else if (type === 'commit_offsets') {
        remember(offsets);
        const others = telling === 'never' ? [] : ids.filter((other) => other !== id);
        after(300, () => {
          for (const other of others) send(other, { type: 'committed', offsets });
        });
        answer({ type: 'commit_offsets_ok' });
      } else answer({ type: 'list_committed_offsets_ok', offsets: { ...committed } });
    };
  };
}

describe('logs', () => {
  const input = { workload: 'kafka', nodes: 3, seconds: 3, faults: [] };

  test('may be shared out by number, and commits may be known to the others late', async () => {
    const answer = await trySimulated(input, { late: sharedLogs('late') });
    expect(answer).toMatchObject({ verdict: 'holds', findings: [] });
    expect(answer.statistics.ok).toBeGreaterThan(300);
  });

  test('commits that never reach the others are forgotten', async () => {
    const { findings } = await trySimulated(input, { never: sharedLogs('never') });
    expect(findings.map(({ kind }) => kind)).toEqual(['commit-forgotten']);
    expect(findings[0]?.text).toMatch(/^offset \d+ of log \d was committed, but in the end n\d lists (\d+|none)$/);
  });

  test.each([
    [2_000, 'holds', []],
    [9_000, 'violated', ['no-progress']],
  ])('a last poll that takes %i ms: %s', async (takesMs, verdict, kinds) => {
    const answer = await trySimulated({ ...input, nodes: 1, rate: 20 }, { slow: sharedLogs('late', takesMs) });
    expect(answer.verdict).toBe(verdict);
    expect(answer.findings.map(({ kind }) => kind)).toEqual(kinds);
  });
});

describe('messages between nodes', () => {
  test('need no type', async () => {
    const polite: NodeProgram = ({ id, ids, send }) => {
      const shown = new Set<number>();
      const thanked = new Set<string>();
      return (from, { type, message, msg_id: asked }: { type?: string; message: number; msg_id: number }) => {
        if (type === undefined) thanked.add(from);
        else if (type === 'tell') send(from, { in_reply_to: asked });
        if (type === 'tell' || type === 'broadcast') shown.add(message);
        if (type === 'broadcast') for (const other of ids) if (other !== id) send(other, { type: 'tell', message });
        if (type === 'tell' || type === undefined) return;
        // Shows what it has only once all others have thanked it.
        const messages = thanked.size === ids.length - 1 ? [...shown] : [];
        send(from, { type: `${type}_ok`, ...(type === 'read' && { messages }), in_reply_to: asked });
      };
    };
    const input = { workload: 'broadcast', nodes: 3, seconds: 2, faults: [] };
    expect(await trySimulated(input, { polite })).toMatchObject({ verdict: 'holds', findings: [] });
  });
});

describe('sets', () => {
  test('an empty one may be written as null', async () => {
    const one: NodeProgram = ({ send }) => {
      const shown: number[] = [];
      return (from, { type, message, msg_id: asked }: { type: string; message: number; msg_id: number }) => {
        if (type === 'broadcast') shown.push(message);
        const messages = shown.length === 0 ? null : shown;
        send(from, { type: `${type}_ok`, ...(type === 'read' && { messages }), in_reply_to: asked });
      };
    };
    const input = { workload: 'broadcast', nodes: 1, seconds: 1, faults: [] };
    expect(await trySimulated(input, { one })).toMatchObject({ verdict: 'holds', findings: [] });
  });
});

describe('what the summary says first', () => {
  test('a receiver that does not exist, before what follows from it', async () => {
    const elsewhere: NodeProgram = ({ send }) => {
      let sum = 0;
      return (from, { type, delta, msg_id: asked }: { type: string; delta: number; msg_id: number }) => {
        if (type === 'add') sum += delta;
        if (type === 'add') send('n7', { type: 'add', delta });
        send(from, { type: `${type}_ok`, ...(type === 'read' && { value: sum }), in_reply_to: asked });
      };
    };
    const answer = await trySimulated({ workload: 'g-counter', nodes: 2, seconds: 1, faults: [] }, { elsewhere });
    expect(answer.findings.map(({ kind }) => kind)).toEqual(['unknown-receiver', 'wrong-sum', 'wrong-sum']);
    expect(answer.summary).toMatch(/^n[01]: it sent a message to n7/);
  });

  test('that nothing was answered during a fault, where a node waits for all others', async () => {
    const unanimous: NodeProgram = ({ id, ids, send }) => {
      const others = ids.filter((other) => other !== id);
      const agreed = new Map<string, number>();
      return (from, body: { type: string; echo: string; msg_id: number; client: string }) => {
        const { type, client, echo, msg_id: asked } = body;
        if (type === 'ask') send(from, { ...body, type: 'agree' });
        else if (type === 'agree') {
          const name = `${client} ${asked}`;
          agreed.set(name, (agreed.get(name) ?? 0) + 1);
          if (agreed.get(name) === others.length) send(client, { type: 'echo_ok', echo, in_reply_to: asked });
        } else for (const other of others) send(other, { ...body, type: 'ask', client: from });
      };
    };
    const input = { workload: 'echo', nodes: 3, rate: 50 };
    const { verdict, summary, faults } = await trySimulated(input, { unanimous });
    expect(faults.map(({ answers }) => answers)).toEqual([0, 0]);
    expect(verdict).toBe('holds');
    expect(summary).toContain('2 of 2 faults took effect. Nothing was answered during 2 faults.');
    const requested = { ...input, faults: ['cut'] };
    expect(await trySimulated(requested, { unanimous })).toMatchObject({ verdict: 'unknown' });
    expect(await trySimulated({ ...requested, expect_failover: false }, { unanimous })).toMatchObject({
      verdict: 'holds',
    });
  });

  test('a fault only if it did something', async () => {
    let next = 0;
    const sameIds: NodeProgram =
      ({ send }) =>
      (from, { msg_id: asked }: { msg_id: number }) =>
        send(from, { type: 'generate_ok', id: next++ % 150, in_reply_to: asked });
    const alone = await trySimulated({ workload: 'unique-ids', seconds: 3, faults: ['cut'] }, { sameIds });
    expect(alone.faults).toHaveLength(1);
    expect(alone.findings[0]).not.toHaveProperty('fault');
    expect(alone.summary).toMatch(/^The id \d+ was given twice, by n\d( and n\d| alone)\.$/);
    const gossip = await trySimulated({ workload: 'broadcast', faults: ['cut'], program: ['gossip', 'no-retry'] });
    expect(gossip.summary).toMatch(/, which n\d acknowledged\. Fault at that time: n\d.* cut off from n\d/);
  });
});
