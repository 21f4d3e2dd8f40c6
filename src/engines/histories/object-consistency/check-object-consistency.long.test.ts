import { describe, expect, it } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { History, Operation, Value } from '../history.ts';
import type { ModelSpec } from '../models/catalog.ts';
import { checkObjectConsistency } from './check-object-consistency.ts';
import { ObjectChecker } from './object-checker.ts';
import { implies, OBJECT_MODELS, type ObjectModel } from './object-models.ts';
import { type Access, modelsByDefinition } from './testdata/by-definition.ts';

const REGISTERS: ModelSpec = { name: 'cas-register' };
const WEAKER = OBJECT_MODELS.filter((model) => model !== 'linearizable');
/** Set HISTORIES for more. */
const HISTORIES = Number(process.env.HISTORIES ?? caseCount(20_000));

/** Each access completes before the next is invoked. */
function historyOf(accesses: readonly Access[]): History {
  const operations = accesses.map(({ process, key, readValue, writtenValue, isOpen }, id): Operation => {
    const f = writtenValue === undefined ? 'read' : readValue === undefined ? 'write' : 'cas';
    const input: Value = f === 'cas' ? [readValue ?? null, writtenValue ?? null] : (writtenValue ?? null);
    const output = f === 'read' ? (readValue ?? null) : null;
    const times = { invoked: 2 * id, completed: isOpen ? Infinity : 2 * id + 1, invokedLine: id + 1 };
    return { id, process, f, key: 'xyz'[key] ?? null, input, output, outcome: isOpen ? 'open' : 'ok', ...times };
  });
  return { operations, processes: ['a', 'b', 'c'], remarks: [] };
}

/** Reads usually return an earlier write, and occasionally a later one. Some histories have unique values. */
function randomAccesses(rng: Prng): readonly Access[] {
  const isUnique = rng.nextInt(2) === 0;
  const isCrashed = new Set<number>();
  const kinds = Array.from({ length: 4 + rng.nextInt(3) }, () => {
    const kind = ['read', 'read', 'read', 'write', 'write', 'write', 'cas'][rng.nextInt(7)];
    return { kind, key: rng.nextInt(2), process: rng.nextInt(3) };
  });
  const written = kinds.map(({ kind }, index) => (kind === 'read' ? null : isUnique ? index + 1 : 1 + rng.nextInt(2)));
  return kinds.flatMap(({ kind, key, process }, index): Access[] => {
    if (isCrashed.has(process)) return [];
    const until = rng.nextInt(8) === 0 ? kinds.length : index;
    const values = written.filter(
      (value, at) => at < until && at !== index && value !== null && kinds[at]?.key === key,
    );
    const readValue = [null, ...values, ...values][rng.nextInt(1 + 2 * values.length)] ?? null;
    const isOpen = kind !== 'read' && rng.nextInt(5) === 0;
    if (isOpen) isCrashed.add(process);
    const read = kind === 'write' ? {} : { readValue };
    return [{ process, key, isOpen, ...read, ...(kind === 'read' ? {} : { writtenValue: written[index] ?? null }) }];
  });
}

const w = (process: number, key: number, writtenValue: Value): Access => ({
  process,
  key,
  writtenValue,
  isOpen: false,
});
const r = (process: number, key: number, readValue: Value): Access => ({ process, key, readValue, isOpen: false });
const a = 0;
const b = 1;
const c = 2;
const x = 0;
const y = 1;
const z = 2;
const check = (accesses: readonly Access[], consistency: ObjectModel, spec = REGISTERS) =>
  checkObjectConsistency(historyOf(accesses), { model: spec, consistency }, stepBudget(1e7));

describe('the cases of Bouajjani et al., POPL 2017, figure 3', () => {
  it.each<[string, readonly ObjectModel[], readonly Access[]]>([
    ['a', ['causal-memory'], [w(a, x, 1), w(b, x, 2), r(a, x, 2), r(b, x, 1)]],
    [
      'b',
      ['causal-convergence'],
      [w(b, x, 2), r(b, z, null), w(a, z, 1), w(a, x, 1), w(a, y, 1), r(b, y, 1), r(b, x, 2)],
    ],
    [
      'c',
      ['causal-memory', 'causal-convergence'],
      [w(a, x, 1), w(b, x, 2), r(a, y, null), r(b, y, null), w(a, y, 1), w(b, y, 2), r(a, x, 1), r(b, x, 2)],
    ],
    ['d', ['causal'], [w(a, x, 1), w(b, x, 2), r(b, x, 1), r(b, x, 2)]],
    ['e', [], [w(a, x, 1), w(a, y, 1), r(b, y, 1), w(b, x, 2), r(c, x, 2), r(c, x, 1)]],
  ])('%s satisfies at most %j', (_, satisfied, accesses) => {
    for (const model of ['causal', 'causal-memory', 'causal-convergence', 'sequential'] as const) {
      const isSatisfied = satisfied.some((stronger) => implies(stronger, model));
      expect({ model, ...check(accesses, model) }).toMatchObject({
        model,
        verdict: isSatisfied ? 'holds' : 'violated',
      });
    }
  });
});

describe('a violation', () => {
  it('is explained with the weakest violated model, process by process', () => {
    const accesses = [w(a, x, 1), w(a, y, 1), r(b, y, 1), w(b, x, 2), r(c, x, 2), w(c, z, 1), r(c, x, 1)];
    const { operations } = historyOf(accesses);
    expect(check(accesses, 'sequential')).toMatchObject({
      verdict: 'violated',
      violation: {
        model: 'causal',
        sentence:
          'process c read x=1 (line 7) after x=2 had overwritten that value. Process a wrote x=1 (line 1), then wrote y=1 (line 2). Process b read y=1 (line 3), then wrote x=2 (line 4). Process c read x=2 (line 5), then read x=1 (line 7)',
        operations: operations.filter(({ id }) => id !== 5),
      },
      not: ['causal'],
      alsoNot: ['linearizable', 'sequential', 'causal-memory', 'causal-convergence'],
      strongestNotRuledOut: ['pram', 'writes-follow-reads'],
      undecided: [],
    });
  });

  it('is explained as a cycle if only sequential consistency is violated', () => {
    const result = check([w(a, x, 1), r(a, y, null), w(b, y, 1), r(b, x, null)], 'sequential');
    expect(result).toMatchObject({
      not: ['sequential'],
      strongestNotRuledOut: ['causal-memory', 'causal-convergence'],
    });
    expect(result.violation?.sentence).toBe(
      'these operations form a cycle, in which each must precede the next. Process a wrote x=1 (line 1), then read y=null (line 2). Process b wrote y=1 (line 3) after that, or the read would have observed the write, then read x=null (line 4). Process a wrote x=1 (line 1) after that, or the read would have observed the write',
    );
  });
});

describe('random reads, writes and compare-and-sets', () => {
  it('get the same verdict as brute force under every model, and stronger models imply weaker ones', () => {
    const rng = createPrng(7);
    const violations = new Map<ObjectModel, number>();
    for (let index = 0; index < HISTORIES; index++) {
      const accesses = randomAccesses(rng);
      const checker = new ObjectChecker(historyOf(accesses), REGISTERS);
      const satisfied = modelsByDefinition(accesses);
      for (const model of WEAKER) {
        const { verdict } = checker.check(model, stepBudget(1e6));
        const isImplied = [...satisfied].some((stronger) => implies(stronger, model));
        if (verdict !== (satisfied.has(model) ? 'holds' : 'violated') || isImplied !== satisfied.has(model)) {
          expect({ model, verdict, accesses }).toEqual([...satisfied]);
        }
        if (verdict === 'violated') violations.set(model, 1 + (violations.get(model) ?? 0));
      }
    }
    for (const model of WEAKER) expect(violations.get(model)).toBeGreaterThan(HISTORIES / 20);
  });
});
