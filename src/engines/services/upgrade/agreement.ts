/**
 * The oracle of an upgrade: whatever the all-old and the all-new runs agree on must hold in every mixed run. Random values
 * and intended changes differ between those references, so they need no mask.
 */
import type { ServicePlan } from '../model/service-plan.ts';
import { type Fact, factsOf } from './facts.ts';
import type { Abort, CheckResult, RolloutRun, SentRequest } from './rollout-run.ts';

export type Incompatibility =
  | ({ readonly kind: 'abort' } & Abort)
  | ({ readonly kind: 'check' } & CheckResult)
  /** `actual` is undefined if the run lacks the field. */
  | { readonly kind: 'difference'; readonly expected: Fact; readonly actual: string | undefined };

export class Agreement {
  readonly agreed = new Map<string, Fact>();
  /** The fields whose values differ between the references. */
  readonly disputed: Fact[] = [];
  private readonly references: readonly RolloutRun[];
  private readonly stubs: readonly string[];

  constructor(
    references: readonly RolloutRun[],
    { testbed, allowedErrors }: Pick<ServicePlan, 'testbed' | 'allowedErrors'>,
  ) {
    this.references = references;
    this.stubs = Object.keys(testbed.stubs);
    const all = references.map((run) => factsOf(run, this.stubs));
    for (const [key, fact] of new Map(all.flatMap((facts) => [...facts]))) {
      if (fact.subject.kind === 'deadlocks' && allowedErrors?.includes('deadlock')) continue;
      if (all.every((facts) => facts.get(key)?.value === fact.value)) this.agreed.set(key, fact);
      else if (fact.aspect === 'value' || fact.aspect === 'count') this.disputed.push(fact);
    }
  }

  /** Returns the first difference of each subject. The responses come first, in their order. */
  judge(run: RolloutRun): Incompatibility[] {
    if (run.abort !== undefined) return [{ kind: 'abort', ...run.abort }];
    const facts = factsOf(run, this.stubs);
    const differences = new Map<string, Incompatibility>();
    const add = (expected: Fact, actual: string | undefined): void => {
      const key = JSON.stringify(expected.subject);
      if (!differences.has(key)) differences.set(key, { kind: 'difference', expected, actual });
    };
    for (const [key, fact] of this.agreed) if (!isKept(fact, facts.get(key))) add(fact, facts.get(key)?.value);
    // A request that only one version serves has no agreed status, but must not end in a server error.
    for (const [index, request] of run.requests.entries()) {
      const others = this.references.flatMap(({ requests }) => requests[index] ?? []);
      const value = [...new Set(others.map(httpStatusOf))].join(' or ');
      if (isServerError(request) && !others.some(isServerError))
        add({ subject: { kind: 'response', index }, aspect: 'value', field: 'status', value }, httpStatusOf(request));
    }
    const checks = run.checks.filter((check) => check.rows !== undefined && this.isRequired(check));
    return [...differences.values(), ...checks.slice(0, 1).map((check) => ({ kind: 'check' as const, ...check }))];
  }

  /** A check that fails with one version alone says nothing about a mix. */
  isRequired({ name, round }: Pick<CheckResult, 'name' | 'round'>): boolean {
    return !this.references.some(({ checks }) =>
      checks.some((each) => each.name === name && each.round === round && each.rows !== undefined),
    );
  }
}

export function isServerError({ response }: SentRequest): boolean {
  return !response?.ok && Number(response?.status ?? 500) >= 500;
}

export function httpStatusOf({ response }: SentRequest): string {
  return JSON.stringify(response?.status ?? null);
}

/** A field that varies may add occurrences of a word. */
function isKept(expected: Fact, actual: Fact | undefined): boolean {
  return expected.aspect === 'content'
    ? Number(actual?.value) >= Number(expected.value)
    : actual?.value === expected.value;
}
