/**
 * The statements that the processes send in a day without requests. A run that changes the result of none of a worker's
 * statements cannot affect it. That worker may stay suspended, and no confirmation needs to wait for its polls.
 */

import { groupBy } from '../../../../kernel/group-by.ts';
import { isOpaque, resourcesOf } from '../../model/conflicts.ts';
import { maskValues } from '../../model/masks.ts';
import { type Delta, type Outcome, subjectsOf } from '../../model/outcome.ts';
import { type Exchange, effectsOf, labelOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { baseName } from '../../oracles/check-inputs.ts';

/** The work of a run. Its `delta` reveals the writes of triggers and cascades. */
interface Trace {
  readonly work: readonly Exchange[];
  readonly delta: Outcome | undefined;
}

/** The work of a run, and of the serial orders from which it differs. */
export type Footprint = readonly Trace[];

/** The distinct statements of a day without their arguments and replies, as JSON for a checkpoint. */
export interface IdleDay {
  readonly exchanges: readonly Exchange[];
  readonly tables: readonly string[];
}

export function idleDayOf(exchanges: readonly Exchange[], tables: readonly string[]): IdleDay {
  const keyOf = (each: Exchange): string =>
    [each.actor, labelOf(each), each.hasEffect, ...resourcesOf(each).map(nameOf)].join();
  const distinct = new Map(exchanges.map((each) => [keyOf(each), each]));
  const blank = { template: '', text: '', reply: '', content: '', position: '' };
  return { exchanges: [...distinct.values()].map((each) => ({ ...each, ...blank })), tables };
}

export class IdleWork {
  private readonly plan: ServicePlan;
  private readonly byActor: ReadonlyMap<string, readonly Exchange[]>;
  private readonly tables: ReadonlySet<string>;

  constructor(plan: ServicePlan, { exchanges, tables }: IdleDay) {
    this.plan = plan;
    this.byActor = groupBy(exchanges, ({ actor }) => actor);
    this.tables = new Set(tables.map(nameOf));
  }

  /** The workers that the footprint cannot affect, directly or through another worker. */
  unaffectedBy(footprint: Footprint): string[] {
    const { workers, testbed } = this.plan;
    // A worker that polls a service may read its memory.
    const callsService = (worker: string): boolean =>
      this.workOf(worker).some(({ target }) => Object.hasOwn(testbed.services ?? {}, target));
    const feeds = (from: string, to: string): boolean =>
      this.affects({ work: this.workOf(from), delta: undefined }, to);
    const awake = new Set(
      workers.filter((each) => callsService(each) || footprint.some((step) => this.affects(step, each))),
    );
    for (const other of awake)
      for (const worker of workers) if (feeds(worker, other) || feeds(other, worker)) awake.add(worker);
    return workers.filter((worker) => !awake.has(worker));
  }

  /** Whether the actor did more than it does while idle, or the trace changes what it reads. */
  private affects({ work, delta }: Trace, actor: string): boolean {
    const [own, others] = [work.filter((each) => each.actor === actor), work.filter((each) => each.actor !== actor)];
    return own.some(({ name }) => !this.sends(actor, name)) || this.reads(this.workOf(actor), others, delta);
  }

  /** Whether any process accesses what the work changed, also one that handles requests. */
  isPolled({ work, delta }: Trace): boolean {
    return this.reads([...this.byActor.values()].flat(), work, delta);
  }

  private workOf(actor: string): readonly Exchange[] {
    return this.byActor.get(actor) ?? [];
  }

  private sends(actor: string, name: string): boolean {
    return this.workOf(actor).some((each) => each.name === name);
  }

  private reads(polls: readonly Exchange[], work: readonly Exchange[], delta: Delta | undefined): boolean {
    const changed = delta === undefined ? [] : subjectsOf(delta);
    return effectsOf(work).some((effect) => {
      const written = [...(effect.writes ?? []), ...changed].map(nameOf);
      // A view may read any table.
      const mayRead = (name: string): boolean =>
        written.includes(name) || (this.plan.testbed.stores[effect.target]?.isSql === true && !this.tables.has(name));
      return polls.some(
        (poll) =>
          poll.target === effect.target &&
          (isOpaque(poll) || isOpaque(effect) || resourcesOf(poll).map(nameOf).some(mayRead)),
      );
    });
  }
}

function nameOf(resource: string): string {
  return baseName(maskValues(resource));
}
