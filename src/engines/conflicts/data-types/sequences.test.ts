import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json } from '../../../kernel/canonical-json.ts';
import { knownUpdates } from '../script/known-updates.ts';
import { type Played, playScript } from '../script/play-script.ts';
import { readScript } from '../script/read-script.ts';
import { replicaOf, valueNumbers } from './replica-of.ts';
import { fugue, rga } from './sequences.ts';

type Sequence = typeof fugue;

function play(type: Sequence, lines: readonly string[]): Played {
  return playScript(knownUpdates(readScript(lines)), () => replicaOf(type, valueNumbers([])) as never);
}

const insert = (node: string, text: Iterable<string>, at: (offset: number) => number): string[] =>
  Array.from(text, (character, offset) => `${node}: insert(${at(offset)}, "${character}")`);

describe.each([
  ['fugue', fugue],
  ['rga', rga],
] as const)('%s', (_, type) => {
  /** Attiya et al. 2016: an order of all characters that were ever there, in which every replica shows what it has. */
  test('no replica ever shows two characters the other way round', () => {
    const edits = fc.array(fc.tuple(fc.nat(2), fc.nat(3), fc.nat(8)), { minLength: 3, maxLength: 26 });
    fc.assert(
      fc.property(edits, (moves) => {
        const lines = moves.map(([node, kind, place], index) => {
          const name = 'ABC'[index < 3 ? index : node];
          if (index >= 3 && kind === 0) return `${name} merges ${'ABC'[place % 3]}`;
          return kind === 1
            ? `${name}: delete(${place}, 2)`
            : `${name}: insert(${place}, "${String.fromCharCode(97 + index)}")`;
        });
        const { merged, shown } = play(type, lines);
        for (const text of [merged, ...shown] as string[])
          expect(new Set(text).size, 'every character once').toBe(text.length);
        for (const text of shown as string[]) {
          const both = Array.from(text).filter((character) => (merged as string).includes(character));
          expect(Array.from(merged as string).filter((character) => text.includes(character))).toEqual(both);
        }
      }),
      { seed: 1, numRuns: 80 },
    );
  });

  test('edits of one person are those of a text', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.boolean(), fc.nat(12), fc.nat(3)), { minLength: 1, maxLength: 30 }), (edits) => {
        let text = '';
        const lines = edits.map(([isInsert, place, count], index) => {
          const at = Math.min(place, text.length);
          const inserted = String.fromCharCode(97 + index).repeat(count + 1);
          text = isInsert ? text.slice(0, at) + inserted + text.slice(at) : text.slice(0, at) + text.slice(at + count);
          return isInsert ? `A: insert(${at}, "${inserted}")` : `A: delete(${at}, ${count})`;
        });
        expect(play(type, lines).merged).toBe(text);
      }),
      { seed: 1, numRuns: 80 },
    );
  });
});

/** Weidner and Kleppmann 2025, section 2: two people write at one place, without seeing each other. */
describe('interleaving', () => {
  const merged = (type: Sequence, at: (offset: number) => number): Json =>
    play(type, [...insert('A', 'aaaa', at), ...insert('B', 'bbbb', at)]).merged;
  const forward = (offset: number): number => offset;
  const backward = (): number => 0;

  test('rga keeps text together that is written forwards, and interleaves what is written backwards', () => {
    expect(merged(rga, forward)).toBe('bbbbaaaa');
    expect(merged(rga, backward)).toBe('babababa');
  });

  test('fugue keeps both together', () => {
    expect(merged(fugue, forward)).toBe('aaaabbbb');
    expect(merged(fugue, backward)).toBe('aaaabbbb');
  });

  test('fugue keeps together whatever one person writes at one place, with the cursor anywhere in it', () => {
    const places = fc.array(fc.nat(9), { minLength: 1, maxLength: 9 });
    fc.assert(
      fc.property(places, places, (one, other) => {
        const lines = [
          ...insert('A', 'a'.repeat(one.length), (offset) => (one[offset] ?? 0) % (offset + 1)),
          ...insert('B', 'b'.repeat(other.length), (offset) => (other[offset] ?? 0) % (offset + 1)),
        ];
        expect(play(fugue, lines).merged).toMatch(/^(?:a+b+|b+a+)$/);
      }),
      { seed: 1, numRuns: 150 },
    );
  });
});
