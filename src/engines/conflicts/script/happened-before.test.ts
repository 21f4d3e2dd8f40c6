import fc from 'fast-check';
import { expect, test } from 'vitest';
import { happenedBefore } from './happened-before.ts';
import { readScript } from './read-script.ts';

const PROCESSES = ['P1', 'P2', 'P10'];

/** Sends, receives of what is under way, and local events, as lines. */
const script = fc.array(fc.tuple(fc.nat(2), fc.nat(3), fc.nat(9)), { minLength: 1, maxLength: 25 }).map((moves) => {
  const underWay: string[] = [];
  let sent = 0;
  return moves.map(([process, kind, choice]) => {
    const name = PROCESSES[process];
    if (kind === 0) return `${name} local event`;
    if (kind === 1 || underWay.length === 0) {
      underWay.push(`m${sent}`);
      return `${name} sends m${sent++}`;
    }
    return `${name} receives ${underWay[choice % underWay.length]}`;
  });
});

/** By the definition: the transitive closure of the order within processes and from send to receive. */
function closureOf(lines: readonly string[]): boolean[][] {
  const words = lines.map((line) => line.split(' '));
  const before = words.map(([process, verb, message], one) =>
    words.map(([otherProcess, otherVerb, otherMessage], other) => {
      const isMessage = verb === 'sends' && otherVerb === 'receives' && message === otherMessage;
      return isMessage || (process === otherProcess && one < other);
    }),
  );
  for (const [middle, after] of before.entries())
    for (const row of before)
      if (row[middle] === true) for (const [end, is] of after.entries()) if (is) row[end] = true;
  return before;
}

function longestPath(before: readonly (readonly boolean[])[]): number {
  const lengths: number[] = [];
  const lengthTo = (event: number): number =>
    (lengths[event] ??=
      1 + Math.max(0, ...before.flatMap((row, cause) => (row[event] === true ? [lengthTo(cause)] : []))));
  return Math.max(...before.map((_, event) => lengthTo(event)));
}

test('clocks, concurrent pairs and the longest chain are those of the definition', () => {
  fc.assert(
    fc.property(script, (lines) => {
      const { events, processes, concurrentPairs, orderedPairs, longestChain } = happenedBefore(readScript(lines));
      const before = closureOf(lines);
      const ordered = before.flat().filter((is) => is).length;
      expect(orderedPairs).toBe(ordered);
      expect(concurrentPairs).toBe((lines.length * (lines.length - 1)) / 2 - ordered);
      expect(longestChain).toHaveLength(longestPath(before));
      for (const [index, { clock, process }] of events.entries()) {
        const past = events.filter((_, cause) => cause === index || before[cause]?.[index] === true);
        const counted = processes.map((_, each) => past.filter((event) => event.process === each).length);
        expect(processes.map((_, each) => clock[each] ?? 0)).toEqual(counted);
        expect(lines[index]).toContain(`${processes[process]} `);
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('processes stand in the order of their numbers', () => {
  expect(happenedBefore(readScript(['P10 local', 'P2 local', 'P1 local'])).processes).toEqual(['P1', 'P2', 'P10']);
});

test('a script may list one process after the other', () => {
  const { events } = happenedBefore(readScript(['P1 receives m2', 'P2 receives m1', 'P2 sends m2', 'P3 sends m1']));
  expect(events.map(({ clock }) => clock)).toEqual([
    [1, 2, 1],
    [0, 1, 1],
    [0, 2, 1],
    [0, 0, 1],
  ]);
});

test.each([
  ['that cause each other', ['P1 receives m1', 'P1 sends m2', 'P2 receives m2', 'P2 sends m1'], 'in a cycle'],
  ['with a message out of nowhere', ['P1 receives m1'], 'never sent'],
  ['with two messages of one name', ['P1 sends m', 'P2 sends m'], 'two sends'],
  ['with a message to another process', ['P1 sends m to P2', 'P3 receives m'], 'by another process'],
])('events %s are refused', (_, lines, message) => {
  expect(() => happenedBefore(readScript(lines))).toThrow(message);
});
