import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { ClientOperation } from '../operation-log.ts';
import { isClearlyLinearizable } from './quick-linearizability.ts';

/** The oracle tries every order. An open operation may be left out, and a failed one is. */
function hasLinearization(rest: readonly ClientOperation[], value: unknown): boolean {
  if (rest.every(({ outcome }) => outcome !== 'ok')) return true;
  return rest.some((operation) => {
    const { f, input, output, outcome, startMs } = operation;
    const [from, to] =
      f === 'cas' ? (input as number[]) : [f === 'read' ? output : value, f === 'read' ? value : input];
    const isNext = !rest.some((other) => other.outcome === 'ok' && other.endMs! < startMs);
    return (
      outcome !== 'failed' &&
      isNext &&
      from === value &&
      hasLinearization(
        rest.filter((other) => other !== operation),
        to,
      )
    );
  });
}

test('agrees with an exhaustive search on random histories', () => {
  const rng = createPrng(1);
  const verdicts = new Set<boolean>();
  for (let run = 0; run < 500; run++) {
    const operations = Array.from({ length: 6 }, (_, index): ClientOperation => {
      const f = index === 5 ? 'read' : ['write', 'write', 'cas', 'read'][rng.nextInt(4)]!;
      const outcome = f === 'read' ? 'ok' : (['ok', 'ok', 'open', 'failed'] as const)[rng.nextInt(4)]!;
      const input = f === 'read' ? null : f === 'cas' ? [rng.nextInt(2), rng.nextInt(2)] : rng.nextInt(2);
      const end = outcome === 'open' ? {} : { endMs: index + 3 * rng.nextFloat() };
      const output = f === 'read' ? rng.nextInt(2) : null;
      return { process: `c${index}`, node: 0, key: 0, f, input, output, outcome, startMs: index, ...end };
    });
    const expected = hasLinearization(operations, null);
    expect(isClearlyLinearizable(operations, stepBudget(1e6)), JSON.stringify(operations)).toBe(expected);
    verdicts.add(expected);
  }
  expect(verdicts.size).toBe(2);
});
