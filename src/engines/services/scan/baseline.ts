/** Searches the case of each violation on an earlier revision, to tell a new bug from one that the revision has too. */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { Executor } from '../execution/executor.ts';
import type { Symptom } from '../findings/cause.ts';
import { findingId } from '../findings/finding-id.ts';
import { Scan, type ScanOptions } from './scan.ts';
import type { Finding, ScanProgress } from './scan-record.ts';

export type Label = 'new' | 'existing';

/** `options` are those of the scan, with the plan of the revision. Returns undefined if the budget ended first. */
export async function occursIn(
  executor: Executor,
  options: Pick<ScanOptions<never>, 'plan' | 'cases' | 'steps' | 'faults' | 'hasBudget'>,
  { symptom, index }: { readonly symptom: Symptom; readonly index: number },
): Promise<boolean | undefined> {
  const scan: Scan<true> = new Scan({
    ...options,
    cases: [itemAt(options.cases, index)],
    accepted: [findingId(symptom.kind, '', [symptom])],
    isBaseline: true,
    resume: undefined,
    hasBudget: () => options.hasBudget() && scan.progress.accepted.length === 0,
    describe: () => true,
    onEvent: () => {},
  });
  await scan.work(executor);
  const { accepted, finished } = scan.progress;
  return accepted.length > 0 || (finished.length > 0 ? false : undefined);
}

/** A finding is new if the revision lacks any of its symptoms. */
export function labelOf(
  { symptoms }: Pick<Finding<unknown>, 'symptoms'>,
  { baseline = [] }: Pick<ScanProgress<unknown>, 'baseline'>,
): Label | undefined {
  const results = symptoms.map(
    (symptom) => baseline.find((each) => canonicalJson(each.symptom) === canonicalJson(symptom))?.occurs,
  );
  return results.includes(false) ? 'new' : results.includes(undefined) ? undefined : 'existing';
}
