/** A rule checks one step at a time, given the others. */
import type { Step } from '../step.ts';

interface Named {
  /** Stable name. */
  readonly rule: string;
  /** `error`: it will go wrong. `warning`: it may go wrong. `advice`: the caller did not say. */
  readonly severity: 'error' | 'warning' | 'advice';
}

/** Gives the same advice for every step that breaks it, or judges each step by itself. */
export type Rule = Named &
  (
    | (Advice & { isBroken(this: void, step: Step): boolean })
    /** Undefined if the step is fine. */
    | { judge(this: void, step: Step, steps: readonly Step[], index: number): Advice | undefined }
  );

export interface Advice {
  readonly why: string;
  readonly fix: string;
}

export interface Finding extends Advice, Named {
  /** Names of the steps concerned, or `all steps`. */
  readonly step: string;
}

const ALL_STEPS = 'all steps';

/** Steps that need the same fix share a finding. */
export function findingsOf(rule: Rule, steps: readonly Step[]): Finding[] {
  const found = new Map<string, { readonly advice: Advice; readonly names: string[] }>();
  for (const [index, step] of steps.entries()) {
    const advice = 'judge' in rule ? rule.judge(step, steps, index) : rule.isBroken(step) ? rule : undefined;
    if (advice === undefined) continue;
    const { why, fix } = advice;
    const known = found.get(why + fix);
    if (known === undefined) found.set(why + fix, { advice: { why, fix }, names: [step.name] });
    else known.names.push(step.name);
  }
  return [...found.values()].map(({ advice, names }) => {
    const isEverywhere = names.length === steps.length && steps.length > 1;
    const step = isEverywhere ? ALL_STEPS : names.join(', ');
    return { rule: rule.rule, severity: rule.severity, step, ...advice };
  });
}
