/**
 * What came of a check: of each property, how much was explored, and the path to the first breach.
 */

import type { Check, PropertyResult } from '../../src/engines/model-checker/check.ts';
import type { Measures } from '../../src/engines/model-checker/explore/explorer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { Saved } from './checkpoints.ts';
import { counterexampleFields } from './counterexample.ts';
import type { ModelCheckReport } from './schema.ts';
import { stopReasonOf, verdictOf } from './verdict.ts';
import {
  boundsInWords,
  checkAssumptions,
  checkEvidence,
  checkNextSteps,
  checkReferences,
  reductionsInWords,
} from './wording.ts';

/** Of a check that ended, or whose budget did. */
export function reportOf(check: Check, budget: Budget, { checkpoint, note }: Saved): ModelCheckReport {
  const { finding, measures } = check;
  const counterexample = finding === undefined ? undefined : counterexampleFields(check, finding);
  const stoppedBy = stopReasonOf(check, budget);
  return {
    ...verdictOf(check, budget),
    subject: check.subject.title,
    states: statesOf(measures),
    exhaustive: check.isExhaustive,
    bounds: [...boundsInWords(check)],
    reductions: [...reductionsInWords(check)],
    expected_collisions: measures.expectedCollisions,
    properties: [...check.properties.map((each) => told(each, counterexample)), ...notJudged(check)],
    ...defined({ stopped_by: stoppedBy, checkpoint, counterexample }),
    evidence: [...checkEvidence(check)],
    assumptions: [...checkAssumptions(check)],
    references: [...checkReferences(check)],
    next_steps: [...stepsOn(checkpoint), ...(note === undefined ? [] : [note]), ...checkNextSteps(check, stoppedBy)],
  };
}

/** Under symmetry the explored state may name other nodes than the path to it: the path counts. */
function told(
  property: PropertyResult,
  counterexample: ModelCheckReport['counterexample'],
): ModelCheckReport['properties'][number] {
  const isShown = property.name === counterexample?.property && property.status === 'violated';
  return defined({ ...property, ...(isShown && { text: counterexample?.values }) });
}

/** The most useful step comes first. */
function stepsOn(checkpoint: string | undefined): readonly string[] {
  return checkpoint === undefined ? [] : [`Continue from here: check_model {"continue":"${checkpoint}"}.`];
}

export function statesOf({ unique, generated, depth, frontier, bytes }: Measures): ModelCheckReport['states'] {
  return { unique, generated, depth, frontier, bytes };
}

function notJudged({ subject }: Check): ModelCheckReport['properties'] {
  return subject.uncheckable.map((name) => ({
    name,
    kind: 'always',
    statement: 'It is judged by the simulator.',
    status: 'not_judged',
    text: 'single states and steps cannot show it: it depends on a whole run',
  }));
}
