/**
 * Checks a history of operations on objects (registers, counters, sets, queues, …) against a consistency model, and
 * tells which other models it rules out.
 *
 * What is linearizable fits them all, and so does what is sequential; that is tried first, as it is often found out
 * fast. Else the models are judged from the weakest up. For reads and writes of registers that takes polynomial time
 * where every value is written once, and a search over what the reads saw where not (`reads-from-search.ts`).
 * Sequential consistency, and every model of other objects, is a search for an order (`legal-order-search.ts`). Only
 * linearizability is judged object by object: no weaker model is local.
 *
 * `unknown` says why. Causality is decided for reads and writes only: of other objects nobody can tell whose change an
 * operation saw.
 */
import { type Budget, shareOf } from '../../../kernel/budget.ts';
import type { History, Operation } from '../history.ts';
import type { Ruling } from '../lattice.ts';
import type { ModelSpec } from '../models/catalogue.ts';
import { type Judgement, ObjectJudge } from './object-judge.ts';
import { implies, OBJECT_MODELS, type ObjectModel, ruleOut } from './object-models.ts';

export interface ObjectQuestion {
  /** What kind of object the history is about. */
  readonly model: ModelSpec;
  readonly consistency: ObjectModel;
  /**
   * False when the history does not order the events of different processes, so that linearizability cannot be judged.
   * Default true.
   */
  readonly hasRealTime?: boolean;
}

export interface ObjectResult extends Ruling<ObjectModel> {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly consistency: ObjectModel;
  /** Why, when it is violated. */
  readonly violation?: ObjectViolation;
  /**
   * Models of which it is not known whether the history fits them, the one asked for among them when the verdict is
   * `unknown`.
   */
  readonly undecided: readonly { readonly model: ObjectModel; readonly because: string }[];
  readonly steps: number;
}

export interface ObjectViolation {
  /** The weakest model that is broken of those that the one asked for implies. */
  readonly model: ObjectModel;
  /** Names the operations. */
  readonly sentence: string;
  /** Few operations that show it, in the order of invocation. */
  readonly operations: readonly Operation[];
}

/** For each model beside the one that is asked for. */
const STEPS_FOR_OTHERS = 200_000;

export const NO_REAL_TIME = 'the history does not order the events of different processes';
/** What is fast comes before what is not, too. */
const WEAKEST_FIRST: readonly ObjectModel[] = OBJECT_MODELS.toReversed();

export function checkObjectConsistency(history: History, question: ObjectQuestion, budget: Budget): ObjectResult {
  const { consistency, model: spec, hasRealTime = true } = question;
  const judge = new ObjectJudge(history, spec);
  const judgeOne = (model: ObjectModel): Judgement =>
    judge.judge(model, model === consistency ? budget : shareOf(budget, STEPS_FOR_OTHERS));
  const known = new Map<ObjectModel, Judgement>();
  const linearizable = judgeOne('linearizable');
  known.set('linearizable', hasRealTime ? linearizable : { verdict: 'unknown', because: NO_REAL_TIME });
  // An order that respects the one of all events respects that of each process, whether or not the events had one.
  const sequential =
    linearizable.verdict === 'holds' ? linearizable : judge.judge('sequential', shareOf(budget, STEPS_FOR_OTHERS));
  if (sequential.verdict !== 'unknown') known.set('sequential', sequential);
  const asked = WEAKEST_FIRST.filter((model) => implies(consistency, model));
  for (const model of new Set([...asked, ...WEAKEST_FIRST])) {
    if (known.has(model)) continue;
    if (sequential.verdict === 'holds') known.set(model, sequential);
    else if (!isRuledOut(model, known)) known.set(model, judgeOne(model));
  }
  return conclude(consistency, known, budget);
}

function isRuledOut(model: ObjectModel, known: ReadonlyMap<ObjectModel, Judgement>): boolean {
  return [...known].some(([weaker, { verdict }]) => verdict === 'violated' && implies(model, weaker));
}

function conclude(consistency: ObjectModel, known: ReadonlyMap<ObjectModel, Judgement>, budget: Budget): ObjectResult {
  const violated = WEAKEST_FIRST.filter((model) => known.get(model)?.verdict === 'violated');
  const holding = [...known].flatMap(([model, { verdict }]) => (verdict === 'holds' ? [model] : []));
  const undecided = [...known].flatMap(([model, judgement]) => {
    const isSettled = isRuledOut(model, known) || holding.some((stronger) => implies(stronger, model));
    return judgement.verdict === 'unknown' && !isSettled ? [{ model, because: judgement.because }] : [];
  });
  const violation = violationOf(consistency, known);
  const isUndecided = undecided.some(({ model }) => model === consistency);
  return {
    verdict: violation === undefined ? (isUndecided ? 'unknown' : 'holds') : 'violated',
    consistency,
    ...(violation === undefined ? {} : { violation }),
    ...ruleOut(violated),
    undecided,
    steps: budget.stepsSpent,
  };
}

/** By the weakest model that is broken: what it forbids is easiest to see. */
function violationOf(
  consistency: ObjectModel,
  known: ReadonlyMap<ObjectModel, Judgement>,
): ObjectViolation | undefined {
  for (const model of WEAKEST_FIRST) {
    const judgement = known.get(model);
    if (judgement?.verdict !== 'violated' || !implies(consistency, model)) continue;
    return { model, sentence: judgement.sentence, operations: judgement.operations };
  }
  return undefined;
}
