/** Compares trace validation with a brute-force enumeration over a JavaScript copy of the specification. */
import { expect, test } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { specificationOf } from '../check/testdata/read-model.ts';
import type { TraceEvent } from './events.ts';
import { TraceValidator } from './trace-validator.ts';

const SPECIFICATION = specificationOf(String.raw`---- MODULE Test ----
EXTENDS Naturals
VARIABLES count, sent
Init == count \in {[n \in 1 .. 2 |-> c] : c \in 0 .. 1} /\ sent = {}
Add(n, d) == count[n] + d <= 3 /\ count' = [count EXCEPT ![n] = @ + d] /\ UNCHANGED sent
Send(n) == sent' = sent \cup {count[n]} /\ UNCHANGED count
Receive(n) == \E m \in sent : m < count[n] /\ count' = [count EXCEPT ![n] = m] /\ sent' = sent \ {m}
Network(n) == IF count[n] = 3 THEN Receive(n) ELSE Send(n) \/ Receive(n)
Next == \E n \in 1 .. 2 : (\E d \in 1 .. 2 : d <= n /\ Add(n, d)) \/ Network(n)
====`);

interface State {
  readonly count: readonly number[];
  readonly sent: readonly number[];
}
interface Step {
  readonly calls: Readonly<Record<string, readonly number[]>>;
  readonly state: State;
}

const INITIAL: readonly State[] = [0, 1].map((count) => ({ count: [count, count], sent: [] }));

function stepsFrom({ count, sent }: State): readonly Step[] {
  return [1, 2].flatMap((n): Step[] => {
    const own = count[n - 1] as number;
    const send = {
      calls: { Send: [n], Network: [n] },
      state: { count, sent: [...new Set([...sent, own])].sort((a, b) => a - b) },
    };
    return [
      ...[1, 2]
        .filter((d) => d <= n && own + d <= 3)
        .map((d) => ({ calls: { Add: [n, d] }, state: { count: count.with(n - 1, own + d), sent } })),
      ...(own === 3 ? [] : [send]),
      ...sent
        .filter((m) => m < own)
        .map((m) => ({
          calls: { Receive: [n, m], Network: [n] },
          state: { count: count.with(n - 1, m), sent: sent.filter((each) => each !== m) },
        })),
    ];
  });
}

function fieldsOf({ count, sent }: State): Record<string, number | readonly number[]> {
  return { count, 'count[1]': count[0] as number, 'count[2]': count[1] as number, sent: sent.toReversed() };
}

function isMatch({ action, args = [], state = {} }: TraceEvent, step: Step): boolean {
  const actual = action === undefined ? [] : step.calls[action];
  return (
    actual !== undefined &&
    (args as readonly number[]).every((value, index) => actual[index] === value) &&
    Object.entries(state).every(
      ([field, value]) => JSON.stringify(fieldsOf(step.state)[field]) === JSON.stringify(value),
    )
  );
}

/** The longest prefix of any interleaving that a behavior matches, with at most `bound` unlogged Send steps per line. */
function longestMatch(logs: readonly (readonly TraceEvent[])[], bound: number, states = INITIAL): number {
  if (states.length === 0) return -1;
  let reached = states;
  for (let round = 0; round < bound; round++) {
    const sends = reached.flatMap(stepsFrom).filter(({ calls }) => 'Send' in calls);
    reached = [
      ...new Map([...reached, ...sends.map(({ state }) => state)].map((each) => [JSON.stringify(each), each])).values(),
    ];
  }
  const steps = reached.flatMap((state) => [...stepsFrom(state), { calls: {}, state }]);
  const lengths = logs.map(([event, ...rest], index) => {
    if (event === undefined) return 0;
    const after = steps
      .filter((step) => isMatch(event, step))
      .map(({ state }) => [JSON.stringify(state), state] as const);
    return 1 + longestMatch(logs.with(index, rest), bound, [...new Map(after).values()]);
  });
  return Math.max(...lengths);
}

function pick<Item>(random: Prng, items: readonly Item[]): Item {
  return items[random.nextInt(items.length)] as Item;
}

function randomWalk(random: Prng, omitsSends: boolean): TraceEvent[] {
  const events: TraceEvent[] = [];
  let state = pick(random, INITIAL);
  for (let line = 1; line <= 7 && stepsFrom(state).length > 0; line++) {
    const step = pick(random, stepsFrom(state));
    state = step.state;
    if (omitsSends && 'Send' in step.calls && line % 2 === 0) continue;
    const [action, args] = pick(random, Object.entries(step.calls));
    const fields = Object.fromEntries([pick(random, Object.entries(fieldsOf(state)))]);
    const named = { line, action, args: args.slice(0, pick(random, [0, 1, 2, 2])) };
    events.push(pick(random, [named, { ...named, state: fields }, { line, state: fields }]));
  }
  return events;
}

test.each([
  { processes: 1, bound: 0 },
  { processes: 2, bound: 0 },
  { processes: 1, bound: 1 },
  { processes: 2, bound: 2 },
])('agrees with brute force for $processes logs and $bound unlogged steps', ({ processes, bound }) => {
  const limits = { statesMax: 1e6, bytesMax: 2 ** 30 };
  const validator = new TraceValidator(SPECIFICATION, {
    ...limits,
    unloggedStepsMax: bound,
    unloggedActions: ['Send'],
    // Releases the values of earlier states before every step.
    garbageWordsMax: 0,
  });
  const random = createPrng(processes + 10 * bound);
  const kinds: string[] = [];
  for (let run = 0; run < 100; run++) {
    const walk = randomWalk(random, bound > 0);
    const isMutated = run % 3 > 0;
    const position = (): number => pick(random, [...walk.keys()]);
    const mutate = (events: TraceEvent[]): TraceEvent[] =>
      events.with(position(), pick(random, randomWalk(random, false)));
    const events = isMutated ? mutate(mutate(walk)) : walk;
    const owners = events.map(() => pick(random, [0, processes - 1]));
    const logs = Array.from({ length: processes }, (_, log) => events.filter((_event, index) => owners[index] === log));
    const outcome = validator.validate(logs.map((each, index) => ({ name: `log ${index}`, events: each })));
    const longest = longestMatch(logs, bound);
    expect([outcome.matched, outcome.kind === 'accepted']).toEqual([longest, longest === events.length]);
    if (!isMutated) expect(outcome.kind).toBe('accepted');
    // A rejection is final: no bound would accept the run.
    if (outcome.kind === 'rejected' && bound > 0) expect(longestMatch(logs, 4)).toBe(longest);
    if ('blocked' in outcome) expect(outcome.blocked.length).toBeGreaterThan(0);
    kinds.push(outcome.kind);
  }
  expect(kinds.filter((kind) => kind === 'rejected' || kind === 'bound').length).toBeGreaterThan(10);
});
