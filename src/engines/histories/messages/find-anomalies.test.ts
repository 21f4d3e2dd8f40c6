/** One fault is injected into a correct random run of a log. The checker must find exactly that fault. */
import { describe, expect, test } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { Operation, Value } from '../history.ts';
import { analyzeMessages } from './find-anomalies.ts';

type Call = Pick<Operation, 'f' | 'input' | 'output' | 'outcome'>;
interface Entry {
  readonly value: string;
  readonly offset: number;
}

interface Run {
  readonly sends: Call[];
  /** The messages that the consumer gets from partition 0. */
  readonly delivered: Entry[];
  /** An index into both lists that is neither the first nor the last. */
  readonly middle: number;
}

describe.each([
  { hasOffsets: true, hasRealTime: true },
  { hasOffsets: true, hasRealTime: false },
  { hasOffsets: false, hasRealTime: true },
])('%o', ({ hasOffsets, hasRealTime }) => {
  const position = (partition: number, offset: number) => (hasOffsets ? { partition, offset } : { partition });
  const send = (partition: number, { value, offset }: Entry): Call => ({
    f: 'send',
    input: { value, partition },
    output: position(partition, offset),
    outcome: 'ok',
  });
  const poll = (partition: number, entries: readonly Entry[]): Call => ({
    f: 'poll',
    input: null,
    output: entries.map(({ value, offset }): Value => ({ value, ...position(partition, offset) })),
    outcome: 'ok',
  });

  function findings(rng: Prng, inject: (run: Run) => unknown) {
    const delivered = Array.from({ length: 3 + rng.nextInt(4) }, (_, offset) => ({ value: `m${offset}`, offset }));
    const sends = delivered.map((entry) => send(0, entry));
    inject({ sends, delivered, middle: 1 + rng.nextInt(delivered.length - 2) });
    const other = { value: 'other', offset: 1 };
    const calls = [...sends, send(1, other), poll(0, delivered), poll(1, [other])];
    const operations = calls.map(
      (call, id): Operation => ({
        ...call,
        id,
        process: call.f === 'poll' ? 0 : 1 + id,
        key: undefined,
        invoked: 2 * id,
        completed: call.outcome === 'open' ? Infinity : 2 * id + 1,
        invokedLine: id + 1,
      }),
    );
    const { anomalies, unread } = analyzeMessages(operations, hasRealTime);
    return [
      ...anomalies.map(({ kind, doubt }) => (doubt === undefined ? kind : `${kind}?`)),
      ...unread.map(() => 'unread'),
    ];
  }

  const setOutcome = (outcome: Call['outcome'], { sends, middle }: Run): void => {
    sends[middle] = { ...sends[middle]!, outcome, output: null };
  };
  const drop = ({ delivered, middle }: Run): unknown => delivered.splice(middle, 1);

  test.each<[string, (run: Run) => unknown, string[]]>([
    ['no fault', () => undefined, []],
    ['a skipped message', drop, ['lost']],
    ['a consumer that starts late', ({ delivered }) => delivered.shift(), ['unread']],
    ['a consumer that stops early', ({ delivered }) => delivered.pop(), ['unread']],
    ['a timed-out send that was stored', (run) => setOutcome('open', run), []],
    ['a timed-out send that was not stored', (run) => [setOutcome('open', run), drop(run)], []],
    ['a failed send that was not stored', (run) => [setOutcome('failed', run), drop(run)], []],
    ['a failed send that was stored', (run) => setOutcome('failed', run), ['aborted-read']],
    [
      'a message that was never sent',
      ({ delivered }) => delivered.push({ value: 'alien', offset: 9 }),
      ['unwritten-read'],
    ],
    ['a duplicate', ({ delivered, middle }) => delivered.push({ ...delivered[middle]!, offset: 9 }), ['duplicate']],
    [
      'two swapped messages',
      ({ delivered, middle }) => delivered.splice(middle - 1, 0, ...delivered.splice(middle, 1)),
      ['reordered'],
    ],
    [
      'a skipped message whose acknowledgment has no offset',
      (run) => [drop(run), Object.assign(run.sends[run.middle]!, { output: { partition: 0 } })],
      [hasRealTime ? 'lost' : 'unread'],
    ],
  ])('%s', (_, inject, expected) => {
    const rng = createPrng(1);
    for (let run = 0; run < 10; run++) expect(findings(rng, inject)).toEqual(expected);
  });
});
