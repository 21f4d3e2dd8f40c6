/**
 * A merge given as a table, `a + b = c` for any two states: whether replicas that use it converge.
 *
 * They do, in whatever order and however often states arrive, if merging is idempotent, commutative and associative
 * (Shapiro et al. 2011). All three are tried on all states, cubic in their number; the first breach is shown as two
 * ways of merging the same states that end differently. A state that is not in the table, or a pair without a result,
 * leaves the question open.
 */
import { fail } from '../../kernel/failure.ts';

/** A million triples. */
const STATES_MAX = 100;

export interface TableVerdict {
  readonly states: readonly string[];
  /** Undefined where results are missing and nothing is refuted by the others. */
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

export function judgeMergeTable(lines: readonly string[]): TableVerdict {
  const results = readTable(lines);
  const states = [...new Set([...results].flatMap(([, { one, other, merged }]) => [one, other, merged]))].sort();
  if (states.length > STATES_MAX) {
    return fail('input/too_large', {
      message: 'the merge has too many states',
      path: 'operations',
      received: `${states.length} states`,
      expected: `at most ${STATES_MAX}`,
      nextStep: 'A counterexample usually needs three states: send the part of the table in doubt.',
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
    const known = rows.get(pair);
    if (known !== undefined && known.merged !== merged) {
      fail('input/conflict', {
        message: 'the table gives two results for one pair',
        path: `operations[${index}]`,
        received: line,
        expected: `${pair} = ${known.merged}, as before`,
        nextStep: 'Give one result for each pair; a merge with two results is not a function of the states.',
      });
    }
    rows.set(pair, row);
  }
  return rows;
}

/** The smallest law first: a state with itself, then two, then three. */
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
