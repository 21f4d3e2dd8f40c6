/**
 * Tests context compaction as the conversation grows: it must stay within the token limit, keep the required content,
 * and change the prefix as rarely as possible.
 */
import { countTokens } from 'gpt-tokenizer';
import { describe, expect, test } from 'vitest';
import { estimateTokens, messagesWithin } from './context.ts';
import { type Entry, type Message, turnsOf } from './conversation.ts';

const USAGE = { input: 0, output: 0, cacheRead: 0, cacheWrite: 0 };
const QUESTION: Entry = { kind: 'question', text: 'Which protocol for 5 nodes?' };
const FOLLOW_UP: Entry = { kind: 'question', text: 'And for 7?' };
const SCENARIOS = [{ scenario: '3 of 5 nodes down', behavior: 'Stops accepting writes.', recovery: 'Restart one.' }];

/** A turn that thinks and calls a tool, whose result has `length` characters of detail. */
function round(index: number, length: number, extraFields: object = {}, setup = 'first'): Entry[] {
  const id = `call${index}`;
  const call = { id, name: 'analyze_quorum', input: { node_count: index } };
  const blocks = [
    { type: 'thinking', thinking: 'Hm.', signature: `s${index}`.repeat(15_000) } as const,
    { type: 'tool_use', ...call } as const,
  ];
  const value = { summary: `Summary ${index}.`, ...extraFields, details: 'quorum of nodes '.repeat(length / 16) };
  return [
    { kind: 'turn', turn: { blocks, stopReason: 'tool_use', model: 'm', usage: USAGE }, setup },
    { kind: 'results', calls: [{ ...call, outcome: { ok: true, value }, run: `${index}`.padStart(32, '0'), ms: 0 }] },
  ];
}

function conversation(rounds: number, length: number): Entry[] {
  const proposal = round(0, length, { protocol: 'Raft', failure_scenarios: SCENARIOS });
  return [QUESTION, ...proposal, ...Array.from({ length: rounds }, (_, index) => round(index + 1, length)).flat()];
}

function send(entries: readonly Entry[], tokensMax = 2_000, setup = 'first'): Message[] {
  return messagesWithin(entries, tokensMax, setup);
}

describe('the context', () => {
  test('is the whole conversation while that fits', () => {
    const messages = send(conversation(2, 160));
    expect(messages.map(({ role }) => role)).toEqual(['user', ...Array(3).fill(['assistant', 'user']).flat()]);
    expect(JSON.stringify(messages)).not.toContain('left_out');
  });

  test.each([1, 3, 10, 24])(
    'stays within its limit after %i rounds and keeps the question, protocol and failure scenarios',
    (rounds) => {
      const text = JSON.stringify(send([...conversation(rounds, 3_200), FOLLOW_UP]), (key, value) =>
        key === 'signature' ? '' : value,
      );
      expect(countTokens(text)).toBeLessThanOrEqual(2_000);
      expect(text).toContain(QUESTION.text);
      expect(text).toContain('Raft');
      expect(text).toContain('Stops accepting writes.');
      expect(text).toMatch(/details: read_run .*run_id/);
    },
  );

  test('has a result for each call, and alternating roles', () => {
    const messages = send([...conversation(20, 1_600), FOLLOW_UP]);
    const blocks = messages.flatMap(({ content }) => [...content]);
    const callIds = blocks.flatMap((block) => (block.type === 'tool_use' ? [block.id] : []));
    const resultIds = blocks.flatMap((block) => (block.type === 'tool_result' ? [block.tool_use_id] : []));
    expect(resultIds).toEqual(callIds);
    for (const [index, { role }] of messages.entries()) expect(role).toBe(index % 2 === 0 ? 'user' : 'assistant');
  });

  test('is append-only between compactions, and includes thinking only if the prefix is unchanged', () => {
    let before: Message[] = [];
    let compactions = 0;
    const entries: Entry[] = [QUESTION];
    for (let index = 0; index < 20; index++) {
      entries.push(...round(index, 1_600), FOLLOW_UP);
      const messages = send(entries);
      const isAppendOnly = JSON.stringify(messages.slice(0, before.length)) === JSON.stringify(before);
      if (!isAppendOnly) {
        compactions += 1;
        expect(JSON.stringify(messages)).not.toContain('signature');
      }
      before = messages;
    }
    expect(compactions).toBeGreaterThan(1);
    expect(compactions).toBeLessThan(10);
  });

  test('returns the current turn whole, with its thinking, even above the limit', () => {
    const entries = conversation(20, 1_600);
    const returned = send(entries).filter(({ role }) => role === 'assistant');
    expect(returned.map(({ content }) => content)).toEqual(turnsOf(entries).map(({ blocks }) => blocks));
  });

  test('does not count signatures', () => {
    expect(JSON.stringify(send([...conversation(2, 160), FOLLOW_UP])).match(/signature/g)).toHaveLength(3);
  });

  test.each(['first', 'second'])(
    'omits thinking from before a change of the setup, also under the %s setup',
    (setup) => {
      const earlier = [...conversation(1, 160), ...round(2, 160, {}, 'other')];
      const resumed = send(earlier, 2_000, setup);
      expect(JSON.stringify(resumed)).not.toContain('signature');
      const continued = send([...earlier, ...round(3, 160, {}, setup)], 2_000, setup);
      expect(continued.slice(0, -2)).toEqual(resumed);
      expect(JSON.stringify(continued).match(/signature/g)).toHaveLength(1);
    },
  );
});

test('does not underestimate the tokens in tool results', () => {
  const result = {
    quorum_size: 3,
    load: 0.6666666667,
    minimal: [
      ['a', 'b', 'c'],
      ['a', 'b', 'd'],
    ],
    summary: 'Any two majorities share a node.',
  };
  expect(estimateTokens(result)).toBeGreaterThanOrEqual(countTokens(JSON.stringify(result)) * 0.9);
});
