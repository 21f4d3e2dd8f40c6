import fc from 'fast-check';
import { expect, test } from 'vitest';
import { knownUpdates } from './known-updates.ts';
import { transformedText } from './operational-transform.ts';
import { type Played, playScript } from './play-script.ts';
import { readScript } from './read-script.ts';

const play = (lines: readonly string[]): Played => playScript(knownUpdates(readScript(lines)), transformedText);

/** Ellis and Gibbs 1989, section 4: the cursor moves by what the other one did. */
test('an edit is shifted by a concurrent one before it', () => {
  expect(play(['A: insert(0, "abc")', 'B merges A', 'A: insert(0, "x")', 'B: delete(2)']).merged).toBe('xab');
});

test('two people always come to the same text, with every character once', () => {
  const edits = fc.array(fc.tuple(fc.boolean(), fc.nat(3), fc.nat(6)), { minLength: 2, maxLength: 12 });
  fc.assert(
    fc.property(edits, (moves) => {
      let length = 0;
      const start = ['A: insert(0, "12345678")', 'B merges A'];
      const lines = moves.map(([isA, kind, place]) => {
        const letter = String.fromCharCode(97 + length++);
        return `${isA ? 'A' : 'B'}: ${kind === 0 && place < 2 ? `delete(${place})` : `insert(${place}, "${letter}")`}`;
      });
      const { converges, merged } = play([...start, ...lines]);
      expect(converges).toBe(true);
      expect(new Set(merged as string).size).toBe((merged as string).length);
    }),
    { seed: 1, numRuns: 100 },
  );
});

/** The puzzle that refutes TP2: what stood between two insertions is deleted, and then nothing tells their order. */
test('three concurrent edits can leave replicas different', () => {
  const { converges } = play([
    'A: insert(0, "abc")',
    'B merges A',
    'C merges A',
    'A: insert(2, "x")',
    'B: delete(1)',
    'C: insert(1, "y")',
  ]);
  expect(converges).toBe(false);
});
