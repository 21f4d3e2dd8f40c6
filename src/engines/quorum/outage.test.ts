import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { isSatisfied, majority, node } from './expressions/expression.ts';
import { collectedNames } from './expressions/node-names.ts';
import { parseExpression } from './expressions/parse-expression.ts';
import { restOf } from './outage.ts';
import { placementThatSurvivesASite } from './placement.ts';

/** The most further failures that never stop it, by trying all sets of them. */
function failuresLeft(quorums: Parameters<typeof isSatisfied>[0], nodes: number, down: ReadonlySet<number>): number {
  let fewest = nodes;
  for (let mask = 0; mask < 2 ** nodes; mask++) {
    const lost = Array.from({ length: nodes }, (_, at) => at).filter((at) => (mask >> at) % 2 === 1 && !down.has(at));
    if (!isSatisfied(quorums, (at) => !down.has(at) && !lost.includes(at))) fewest = Math.min(fewest, lost.length);
  }
  return fewest - 1;
}

test.each(['a*b + c*d', 'choose(2, a, b, c, d)', 'a + b*c*d', '(a + b)*(c + d)'])(
  'what is left of %s is what trying all failures says',
  (text) => {
    const quorums = parseExpression(text, { path: 'reads', names: collectedNames() });
    fc.assert(
      fc.property(fc.uniqueArray(fc.nat(3)), (down) => {
        const lost = new Set(down);
        const isUp = isSatisfied(quorums, (at) => !lost.has(at));
        const expected = { isUp, failures: isUp ? failuresLeft(quorums, 4, lost) : 0 };
        expect(restOf(quorums, (at) => lost.has(at), stepBudget(100_000))).toEqual(expected);
      }),
      { seed: 5, numRuns: 16 },
    );
  },
);

test('a placement survives the loss of any site, and adds as few members as it can', () => {
  for (let members = 1; members <= 12; members++) {
    for (let sites = 1; sites <= 5; sites++) {
      const spread = placementThatSurvivesASite(members, sites);
      const count = spread.reduce((sum, each) => sum + each, 0);
      const quorum = majority(Array.from({ length: count }, (_, at) => node(at)));
      let first = 0;
      for (const here of spread) {
        const from = first;
        const to = first + here;
        expect(isSatisfied(quorum, (at) => at < from || at >= to)).toBe(true);
        first = to;
      }
      expect(count - members).toBeLessThanOrEqual(Math.max(2, Math.max(3, sites) - members));
    }
  }
});
