/** A rule checks one step at a time, given the others. */
import type { Step } from '../step.ts';

interface RuleInfo {
  /** Stable name. */
  readonly rule: string;
  /** `error`: will cause a failure. `warning`: may cause a failure. `advice`: the input does not specify something. */
  readonly severity: 'error' | 'warning' | 'advice';
}

/** A rule has either fixed advice and a predicate, or a function that computes the advice for each step. */
export type Rule = RuleInfo &
  (
    | (Advice & { isViolated(this: void, step: Step): boolean })
    /** Undefined if the step passes. */
    | { check(this: void, step: Step, steps: readonly Step[], index: number): Advice | undefined }
  );

export interface Advice {
  readonly why: string;
  readonly fix: string;
}

export interface Finding extends Advice, RuleInfo {
  /** Names of the steps concerned, or `all steps`. */
  readonly step: string;
}

const ALL_STEPS = 'all steps';

/** Steps that need the same fix share a finding. */
export function findingsOf(rule: Rule, steps: readonly Step[]): Finding[] {
  const groups = new Map<string, { readonly advice: Advice; readonly names: string[] }>();
  for (const [index, step] of steps.entries()) {
    const advice = 'check' in rule ? rule.check(step, steps, index) : rule.isViolated(step) ? rule : undefined;
    if (advice === undefined) continue;
    const { why, fix } = advice;
    const group = groups.get(why + fix);
    if (group === undefined) groups.set(why + fix, { advice: { why, fix }, names: [step.name] });
    else group.names.push(step.name);
  }
  return [...groups.values()].map(({ advice, names }) => {
    const affectsAllSteps = names.length === steps.length && steps.length > 1;
    const step = affectsAllSteps ? ALL_STEPS : names.join(', ');
    return { rule: rule.rule, severity: rule.severity, step, ...advice };
  });
}
