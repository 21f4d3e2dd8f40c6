import { describe, expect, it } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { positionOf } from '../syntax/source.ts';
import { COMMIT, COUNTER, LOCK } from '../testdata/specifications.ts';
import { resolveSpecification } from './resolve-specification.ts';

/** Common syntax errors by people and language models: a label, a pattern and its erroneous replacement. */
const TYPOS: readonly (readonly [string, RegExp, string])[] = [
  ['no )', /\)/g, ''],
  ['no ]', /\](?!_)/g, ''],
  ['no }', /\}/g, ''],
  ['no THEN', /\bTHEN\b/g, ''],
  ['no ELSE', /\bELSE\b/g, ''],
  ['no : after \\E', /(?<=\\[AE] [^:\n]*):/g, ''],
  ['= for ==', / ==/g, ' ='],
  ['== for =', /(?<=[\w\]')]) = /g, ' == '],
  [':= for =', /(?<=') = /g, ' := '],
  ['!= for #', / # /g, ' != '],
  ['-> for |->', /\|->/g, '->'],
  ['&& for /\\', /(?<=\S.*) \/\\ /g, ' && '],
  ['or for \\/', / \\\/ /g, ' or '],
  ['a misspelled name', /\b(?:holder|count|state)\b(?=')/g, 'hodler'],
];

const SAMPLES_PER_TYPO = 4;

/** The distance in lines between the injected typo and the first error; undefined if there is no error. */
function distance(text: string, match: RegExpExecArray, replacement: string): number | undefined {
  const mutated = text.slice(0, match.index) + replacement + text.slice(match.index + match[0].length);
  const name = /MODULE (\w+)/.exec(text)?.[1] ?? '';
  const [problem] = resolveSpecification({ root: { name, text: mutated }, textOf: () => undefined }).problems;
  const line = text.slice(0, match.index).split('\n').length;
  return problem && Math.abs(positionOf(problem.at).line - line);
}

function pick(matches: RegExpExecArray[], rng: Prng): RegExpExecArray[] {
  return Array.from({ length: Math.min(SAMPLES_PER_TYPO, matches.length) }, () =>
    matches.splice(rng.nextInt(matches.length), 1),
  ).flat();
}

describe('the first error is reported within one line of the typo', () => {
  it.each(TYPOS)('%s', (_, pattern, replacement) => {
    const rng = createPrng(7);
    const distances = [LOCK, COUNTER, COMMIT].flatMap((text) =>
      pick([...text.matchAll(pattern)], rng).map((match) => distance(text, match, replacement)),
    );
    expect(distances.length).toBeGreaterThan(0);
    for (const each of distances) expect(each).toBeLessThanOrEqual(1);
  });
});
