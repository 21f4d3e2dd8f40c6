/** The check of a test that has none: an interleaving must end in the same state as some serial order of the actions. */
import { itemAt } from '../../../kernel/invariant.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import type { Outcome, Violation } from '../schedule.ts';
import { Normalizer, type NormalOutcome } from './normalizer.ts';
import { type Difference, stateDifference, subtract } from './state-difference.ts';

const DIFFERENCES_MAX = 5;

interface Reference extends NormalOutcome {
  readonly successes: readonly string[];
}

export class SerialOutcomes {
  readonly normalizer: Normalizer;
  /** The expiring keys that had a value that no serial order gives them. Only the user knows whether that is a bug. */
  readonly doubtfulKeys = new Set<string>();
  compared = 0;
  /** The interleavings with a refusal, whose other requests do not all succeed in any serial order. */
  skipped = 0;
  private readonly plan: ServicePlan;
  private readonly references: readonly Reference[];
  /** The serial outcomes without the refused requests, by the requests that succeeded. */
  private readonly partial = new Map<string, readonly Reference[]>();

  /** `repeated` has a second run of the first orders. */
  constructor(plan: ServicePlan, outcomes: readonly Outcome[], repeated: readonly Outcome[]) {
    this.plan = plan;
    this.normalizer = new Normalizer(
      plan,
      repeated.map((second, index) => [itemAt(outcomes, index), second]),
    );
    this.references = [...outcomes, ...repeated].map((outcome) => this.referenceOf(outcome));
  }

  /** `runOnly` runs the serial orders of the given number of requests of each action. */
  async judge(
    outcome: Outcome,
    runOnly: (requests: Outcome['successes']) => Promise<Outcome[]>,
  ): Promise<Violation | undefined> {
    const own = this.referenceOf(outcome);
    const covering = this.references.filter(({ successes }) => subtract(own.successes, successes).length === 0);
    const isRefused = covering.length > 0 && covering.every(({ successes }) => successes.length > own.successes.length);
    if (!isRefused) return this.compare(own, this.references, 'The final state matches no serial order');
    const key = JSON.stringify(outcome.successes);
    const partial = this.partial.get(key) ?? (await runOnly(outcome.successes)).map((each) => this.referenceOf(each));
    this.partial.set(key, partial);
    const comparable = partial.filter(({ successes }) => successes.length === own.successes.length);
    if (comparable.length > 0)
      return this.compare(own, comparable, 'The final state matches no serial order of the requests that succeeded');
    this.skipped += 1;
    return undefined;
  }

  private compare(own: Reference, references: readonly Reference[], check: string): Violation | undefined {
    this.compared += 1;
    for (const [key, value] of own.expiring) {
      const known = [...this.references, ...references].flatMap(({ expiring }) => expiring.get(key) ?? []);
      if (known.length > 0 && !known.includes(value)) this.doubtfulKeys.add(key);
    }
    const sizeOf = ({ extra, missing }: Difference): number => extra.length + missing.length;
    const differences = references.map((reference) => stateDifference(own, reference));
    const { extra, missing } = itemAt(
      differences.sort((a, b) => sizeOf(a) - sizeOf(b)),
      0,
    );
    const rows = [
      ...extra.slice(0, DIFFERENCES_MAX).map((line) => `only in this run: ${line}`),
      ...missing.slice(0, DIFFERENCES_MAX).map((line) => `only in the closest serial order: ${line}`),
    ];
    return rows.length === 0 ? undefined : { check, when: 'serial', rows };
  }

  private referenceOf(outcome: Outcome): Reference {
    const { actions } = this.plan;
    const successes = actions.flatMap(({ actor, identity }) => {
      const copies = actions.filter((action) => action.identity === identity).map((action) => action.actor);
      const line = `successful request ${JSON.stringify({ actor: copies.join(' or ') })}`;
      return Array.from({ length: outcome.successes[actor] ?? 0 }, () => line);
    });
    const normal = this.normalizer.normalize(outcome);
    return { ...normal, added: [...normal.added, ...successes], successes };
  }
}
