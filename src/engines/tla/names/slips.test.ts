import { describe, expect, it } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { positionOf } from '../syntax/source.ts';
import { COMMIT, COUNTER, LOCK } from '../testdata/specifications.ts';
import { linkSpecification } from './link-specification.ts';

/** What hands and language models get wrong most often: a pattern, and what they write instead. */
const SLIPS: readonly (readonly [string, RegExp, string])[] = [
  ['no )', /\)/g, ''],
  ['no ]', /\](?!_)/g, ''],
  ['no }', /\}/g, ''],
  ['no THEN', /\bTHEN\b/g, ''],
  ['no ELSE', /\bELSE\b/g, ''],
  ['no : behind \\E', /(?<=\\[AE] [^:\n]*):/g, ''],
  ['= for ==', / ==/g, ' ='],
  ['== for =', /(?<=[\w\]')]) = /g, ' == '],
  [':= for =', /(?<=') = /g, ' := '],
  ['!= for #', / # /g, ' != '],
  ['-> for |->', /\|->/g, '->'],
  ['&& for /\\', /(?<=\S.*) \/\\ /g, ' && '],
  ['or for \\/', / \\\/ /g, ' or '],
  ['a misspelt name', /\b(?:holder|count|state)\b(?=')/g, 'hodler'],
];

const EACH = 4;

/** How far the first problem lies from the slip, in lines; undefined if there is none. */
function distance(text: string, place: RegExpExecArray, instead: string): number | undefined {
  const wrong = text.slice(0, place.index) + instead + text.slice(place.index + place[0].length);
  const name = /MODULE (\w+)/.exec(text)?.[1] ?? '';
  const [problem] = linkSpecification({ root: { name, text: wrong }, textOf: () => undefined }).problems;
  const line = text.slice(0, place.index).split('\n').length;
  return problem && Math.abs(positionOf(problem.at).line - line);
}

function pick(places: RegExpExecArray[], prng: Prng): RegExpExecArray[] {
  return Array.from({ length: Math.min(EACH, places.length) }, () =>
    places.splice(prng.nextInt(places.length), 1),
  ).flat();
}

describe('the first problem lies within a line of the slip', () => {
  it.each(SLIPS)('%s', (_, pattern, instead) => {
    const prng = createPrng(7);
    const distances = [LOCK, COUNTER, COMMIT].flatMap((text) =>
      pick([...text.matchAll(pattern)], prng).map((place) => distance(text, place, instead)),
    );
    expect(distances.length).toBeGreaterThan(0);
    for (const each of distances) expect(each).toBeLessThanOrEqual(1);
  });
});
