/**
 * Checks whether replicas converge under a merge function given as a table of `a + b = c` rows.
 *
 * They converge under any delivery order and duplication if the merge is idempotent, commutative and associative
 * (Shapiro et al. 2011). All three laws are checked on all states, in cubic time. The first violation is reported as
 * two ways of merging the same states with different results. An incomplete table without a violation is undecided.
 */
import { fail } from '../../kernel/failure.ts';

/** Limits the associativity check to a million triples. */
const STATES_MAX = 100;

export interface TableVerdict {
  readonly states: readonly string[];
  /** Undefined if the table is incomplete and no law is violated. */
  readonly converges: boolean | undefined;
  readonly counterexample?: { readonly law: string; readonly one: string; readonly other: string };
  /** Pairs without a result. */
  readonly missing: readonly string[];
}

type Merge = (one: string | undefined, other: string | undefined) => string | undefined;

const ROW = /^\s*(?:merge\s*\(\s*(.+?)\s*,\s*(.+?)\s*\)|(.+?)\s*[+⊔∪]\s*(.+?))\s*=\s*(.+?)\s*$/iu;

export function isMergeTable(lines: readonly string[]): boolean {
  return lines.every((line) => ROW.test(line));
}

export function checkMergeTable(lines: readonly string[]): TableVerdict {
  const results = readTable(lines);
  const states = [...new Set([...results].flatMap(([, { one, other, merged }]) => [one, other, merged]))].sort();
  if (states.length > STATES_MAX) {
    return fail('input/too_large', {
      message: 'the merge has too many states',
      path: 'operations',
      received: `${states.length} states`,
      expected: `at most ${STATES_MAX}`,
      nextStep: 'A counterexample usually needs three states: send only the suspect part of the table.',
    });
  }
  const merge: Merge = (one, other) => results.get(`${one} + ${other}`)?.merged;
  const missing = states.flatMap((one) =>
    states.filter((other) => merge(one, other) === undefined).map((other) => `${one} + ${other}`),
  );
  const counterexample = refute(states, merge);
  if (counterexample !== undefined) return { states, converges: false, counterexample, missing };
  return { states, converges: missing.length === 0 ? true : undefined, missing };
}

interface Row {
  readonly one: string;
  readonly other: string;
  readonly merged: string;
}

function readTable(lines: readonly string[]): ReadonlyMap<string, Row> {
  const rows = new Map<string, Row>();
  for (const [index, line] of lines.entries()) {
    const [, first, second, left, right, merged = ''] = ROW.exec(line) ?? [];
    const row = { one: first ?? left ?? '', other: second ?? right ?? '', merged };
    const pair = `${row.one} + ${row.other}`;
    const existing = rows.get(pair);
    if (existing !== undefined && existing.merged !== merged) {
      fail('input/conflict', {
        message: 'the table gives two results for one pair',
        path: `operations[${index}]`,
        received: line,
        expected: `${pair} = ${existing.merged}, as before`,
        nextStep: 'Give one result for each pair; a merge with two results is not a function of the states.',
      });
    }
    rows.set(pair, row);
  }
  return rows;
}

/** Checks the laws in order of counterexample size: one, two, then three states. */
function refute(states: readonly string[], merge: Merge): TableVerdict['counterexample'] {
  const differ = (one: string | undefined, other: string | undefined): boolean =>
    one !== undefined && other !== undefined && one !== other;
  for (const a of states) {
    const twice = merge(a, a);
    if (differ(twice, a)) return { law: 'idempotent', one: `${a} + ${a} = ${twice}`, other: a };
  }
  for (const a of states) {
    for (const b of states) {
      if (differ(merge(a, b), merge(b, a)))
        return { law: 'commutative', one: `${a} + ${b} = ${merge(a, b)}`, other: `${b} + ${a} = ${merge(b, a)}` };
    }
  }
  for (const a of states) {
    for (const b of states) {
      for (const c of states) {
        const left = merge(merge(a, b), c);
        const right = merge(a, merge(b, c));
        if (differ(left, right))
          return {
            law: 'associative',
            one: `(${a} + ${b}) + ${c} = ${left}`,
            other: `${a} + (${b} + ${c}) = ${right}`,
          };
      }
    }
  }
  return undefined;
}
