/** Finds what two requests have in common. A conflict names only a table, so it cannot tell one record from another. */

import { variableText } from '../../../kernel/services/expand-variables.ts';
import { resourcesOf } from '../model/conflicts.ts';
import { subjectOf } from '../model/outcome.ts';
import { flatten } from '../oracles/state-difference.ts';
import type { Step } from '../recording/step.ts';
import { changedRows } from './changed-rows.ts';

export class SharedData {
  private readonly rows: ReadonlyMap<Step, ReadonlySet<string>>;
  /** The parameters of each step, and the values of the rows that it changes. */
  private readonly values: ReadonlyMap<Step, ReadonlySet<string | undefined>>;

  constructor(steps: readonly Step[], ignoredSubjects: readonly string[]) {
    const valuesOf = ({ parameters = [], delta }: Step): (string | undefined)[] => [
      ...parameters.map(({ value }) => value),
      ...[...delta.added, ...delta.removed]
        .filter((item) => !ignoredSubjects.includes(subjectOf(item)))
        .flatMap(({ row }) => Object.values(flatten(row)).map(variableText)),
    ];
    this.rows = changedRows(steps, ignoredSubjects);
    this.values = new Map(steps.map((step) => [step, new Set(valuesOf(step))]));
  }

  /** The rows that both update or delete. */
  rowsOf(first: Step, second: Step): string[] {
    return [...(this.rows.get(first) ?? [])].filter((row) => this.rows.get(second)?.has(row));
  }

  /** Those rows, the tables and keys that `first` writes and `second` uses, and the parameters of `second` that `first` has. */
  of(first: Step, second: Step): string[] {
    const written = new Set(first.work.flatMap(({ writes = [] }) => writes));
    const parameters = (second.parameters ?? []).filter(({ value }) => this.values.get(first)?.has(value));
    return [
      ...this.rowsOf(first, second),
      ...second.work.flatMap(resourcesOf).filter((name) => written.has(name)),
      ...parameters.map(({ name, value }) => `${name}=${value}`),
    ];
  }
}
