/** Builds the report of a check: property statuses, search statistics and the first counterexample. */

import type { Check, PropertyResult } from '../../src/engines/model-checker/check.ts';
import type { SearchStatistics } from '../../src/engines/model-checker/explore/explorer.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { Text } from '../../src/kernel/text.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import { counterexampleFields } from './counterexample.ts';
import { checkEvidence, checkReferences, describeBounds, describeReductions } from './evidence.ts';
import type { ModelCheckReport } from './schema.ts';
import { seededBugCalls, stopOf, verdictOf } from './verdict.ts';

export interface Resumption {
  readonly checkpoint?: string;
  /** Why an expected checkpoint is missing. */
  readonly note?: Text;
}

/** Requires a check that has terminated or run out of budget. */
export function reportOf(check: Check, budget: Budget, { checkpoint, note }: Resumption): ModelCheckReport {
  const { finding, statistics } = check;
  const counterexample = finding === undefined ? undefined : counterexampleFields(check, finding);
  const stop = stopOf(check, budget);
  const verdict = verdictOf(check, budget);
  const calls = [...resumeCalls(checkpoint), ...(verdict.verdict === 'unknown' ? seededBugCalls(check) : [])];
  return {
    ...addToAnswer(verdict, { nextSteps: [note] }),
    subject: check.subject.title,
    states: statesOf(statistics),
    exhaustive: check.isExhaustive,
    bounds: [...describeBounds(check)],
    reductions: [...describeReductions(check)],
    expected_collisions: statistics.expectedCollisions,
    properties: [
      ...check.properties.map((each) => propertyFields(each, counterexample)),
      ...uncheckedProperties(check),
    ],
    ...defined({ stopped_by: stop?.reason, limit_kind: stop?.kind, checkpoint, counterexample }),
    evidence: [...checkEvidence(check)],
    references: [...checkReferences(check)],
    ...(calls.length > 0 && { next_calls: calls }),
  };
}

/**
 * Under symmetry reduction, the explored state may use different node names than the concrete path, so the
 * counterexample's message takes precedence.
 */
function propertyFields(
  property: PropertyResult,
  counterexample: ModelCheckReport['counterexample'],
): ModelCheckReport['properties'][number] {
  const isShown = property.name === counterexample?.property && property.status === 'violated';
  return defined({ ...property, ...(isShown && { text: counterexample?.values }) });
}

function resumeCalls(checkpoint: string | undefined): NextCall[] {
  return checkpoint === undefined
    ? []
    : [{ purpose: 'Continue from here', tool: 'check_model', arguments: { continue: checkpoint } }];
}

export function statesOf({ unique, generated, depth, frontier, bytes }: SearchStatistics): ModelCheckReport['states'] {
  return { unique, generated, depth, frontier, bytes };
}

function uncheckedProperties({ subject }: Check): ModelCheckReport['properties'] {
  return subject.uncheckable.map((name) => ({
    name,
    kind: 'always',
    statement: 'Checked only by the simulator.',
    status: 'not_judged',
    text: 'depends on the history of a run, so single states and steps cannot express it',
  }));
}
