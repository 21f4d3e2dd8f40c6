/** The probes of a search: those in the properties, and one per variable that records whether a step has changed it. */
import { EVALUATED, EXERCISED, type Probe } from '../compile/probes.ts';
import type { Variable } from '../syntax/syntax-tree.ts';
import type { Model } from './model.ts';

export class SearchCoverage {
  private readonly model: Model;
  /** The probes of the variables come first. */
  private readonly probes: readonly Probe[];
  /** The positions of the variables that this thread has not seen change. */
  private readonly pending: number[];

  constructor(model: Model) {
    this.model = model;
    this.pending = [...model.machine.variables.keys()];
    const inProperties = [...model.properties.probes.values()].flatMap((probes) => [...probes.values()]);
    this.probes = [...this.pending.map(() => ({ flags: 0 })), ...inProperties];
  }

  /** Call with a step in the model's slots. */
  observeStep(): void {
    const { pending, model } = this;
    for (let index = pending.length - 1; index >= 0; index--) {
      const position = pending[index] as number;
      if (model.machine.slots[model.current + position] === model.machine.slots[model.next + position]) continue;
      (this.probes[position] as Probe).flags = EXERCISED;
      pending.splice(index, 1);
    }
  }

  get unchangedVariables(): readonly Variable[] {
    return this.model.machine.variables.filter((_, position) => this.probes[position]?.flags === 0);
  }

  get flags(): readonly number[] {
    return this.probes.map(({ flags }) => flags);
  }

  /** Adds the flags of a worker or a checkpoint. An old checkpoint has none, so nothing may be reported as vacuous. */
  merge(flags: readonly number[] | undefined): void {
    for (const [index, probe] of this.probes.entries()) probe.flags |= flags?.[index] ?? EVALUATED | EXERCISED;
  }
}
