/**
 * Decides whether a history is linearizable: whether every operation can be given one moment between its invocation and
 * its completion at which it takes effect, so that all that was returned comes out (M. Herlihy, J. Wing,
 * "Linearizability", TOPLAS 12(3), 1990). An operation that stayed open may take effect at any later time or never.
 *
 * The history is split into independent parts. A part is decided by a polynomial algorithm where its condition holds,
 * else by two searches in turns. In general the problem is NP-complete (P. Gibbons, E. Korach, SIAM J. Comput. 26(4),
 * 1997), so the searches take a budget of steps and a limit of memory; a part that exceeds them is unknown, and so is
 * the history unless another part is violated.
 */
import { type Budget, type Progress, shareOf } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalogue.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { findCulprit } from './culprit.ts';
import { type Decided, type DovetailResult, dovetail, type Undecided } from './dovetail.ts';
import {
  explainViolation,
  judgeBySearch,
  type Naming,
  orderOf,
  sourceNaming,
  type ViolatedPart,
} from './explain-violation.ts';
import { type Part, partitionHistory } from './part.ts';
import type { LinearizabilityResult, Undecidedness } from './result.ts';
import { judgeByShortcut } from './shortcut.ts';
import type { ShortcutVerdict } from './shortcut-verdict.ts';

export interface LinearizabilityOptions {
  /** Memory for the searches; 150 MB by default. */
  readonly bytesMax?: number;
  /** Give an order for each part when it holds. */
  readonly linearize?: boolean;
  /** Say why it is violated; so by default. It costs more than to find out. */
  readonly explain?: boolean;
  /** How sentences call the operations; by the lines of the source by default. */
  readonly naming?: Naming;
}

const BYTES_MAX = 150_000_000;
/** Steps for saying why, beside those for finding out; a share of what the caller allows. */
const EXPLANATION_STEPS = 20_000_000;

/** The operation with whose completion a part ceased to have an order, and a few that have none by themselves. */
type Blame = Pick<ViolatedPart, 'culprit' | 'conflict'>;

export function checkLinearizability(
  history: History,
  spec: ModelSpec,
  { bytesMax = BYTES_MAX, linearize = false, explain = true, naming = sourceNaming(history) }: LinearizabilityOptions,
  budget: Budget,
  onProgress: Progress = () => undefined,
): LinearizabilityResult {
  const model = modelOf(spec);
  const parts = partitionHistory(history, model);
  const operations = parts.reduce((sum, { actions }) => sum + actions.length, 0);
  const decidedBy = new Map<LinearizabilityResult['decidedBy'][number]['algorithm'], number>();
  let done = 0;
  let peakConfigurations = 0;
  const count = (algorithm: Decided['by'] | ShortcutVerdict['algorithm'], { length }: readonly PlacedAction[]) => {
    decidedBy.set(algorithm, (decidedBy.get(algorithm) ?? 0) + 1);
    done += length;
    onProgress(done, operations, `${done} of ${operations} operations decided`);
  };
  const answer = (
    verdict: LinearizabilityResult['verdict'],
    found: Pick<LinearizabilityResult, 'violation' | 'unknown' | 'linearizations'> = {},
  ): LinearizabilityResult => ({
    verdict,
    model: model.name,
    operations,
    parts: parts.length,
    peakConfigurations,
    decidedBy: [...decidedBy].map(([algorithm, decided]) => ({ algorithm, parts: decided })),
    ...found,
  });
  const violated = (part: Part, blame: (share: Budget) => Blame): LinearizabilityResult => {
    if (!explain) return answer('violated');
    const share = shareOf(budget, EXPLANATION_STEPS);
    const failed = history.operations.filter(({ outcome }) => outcome === 'failed');
    const violation = explainViolation({ ...part, ...blame(share), failed }, naming, model, share);
    return answer('violated', { violation });
  };
  const left: Part[] = [];
  for (const part of parts) {
    const { actions } = part;
    const found = budget.spend(actions.length) ? judgeByShortcut(actions, model) : undefined;
    if (found === undefined) left.push(part);
    else count(found.algorithm, actions);
    if (found?.conflict !== undefined) return violated(part, (share) => blameByShortcut(part, found, model, share));
  }
  const searched = left.map(({ actions }) => actions);
  const found = dovetail(searched, model, bytesMax, budget, ({ by, problem }) => count(by, problem.actions));
  peakConfigurations = found.peakConfigurations;
  const last = found.decided.at(-1);
  if (last?.decision === 'violated') {
    return violated(partOf(last, left), (share) => blameBySearch(last, model, bytesMax, share));
  }
  if (found.decided.length < left.length) return answer('unknown', { unknown: undecidedness(found, left, budget) });
  const linearizations = linearize ? linearizationsOf(parts, model, budget) : undefined;
  return answer('holds', linearizations && { linearizations });
}

function partOf({ problem }: Decided | Undecided, parts: readonly Part[]): Part {
  return parts.find(({ actions }) => actions === problem.actions) as Part;
}

function blameByShortcut({ actions }: Part, { conflict = [] }: ShortcutVerdict, model: Model, budget: Budget): Blame {
  const found = findCulprit(actions, model, 0, (prefix) => {
    const verdict = judgeByShortcut(prefix, model);
    // What is open in a prefix may break the condition; then it is left to the searches.
    if (verdict === undefined) return judgeBySearch(prefix, model, BYTES_MAX, budget);
    return verdict.conflict === undefined ? 'holds' : 'violated';
  });
  const culprit = found ?? lastOf(conflict);
  // The conflict in what was known when the culprit completed.
  const known = actions.filter(({ operation }) => operation.completed <= culprit.operation.completed);
  return { culprit, conflict: judgeByShortcut(known, model)?.conflict ?? conflict };
}

function blameBySearch({ problem, violatedFrom }: Decided, model: Model, bytesMax: number, budget: Budget): Blame {
  const { actions, events } = problem;
  const event = events[violatedFrom] ?? 0;
  const { operation } = actions[event < 0 ? ~event : event] as PlacedAction;
  const from = event < 0 ? operation.completed : operation.invoked;
  const culprit = findCulprit(actions, model, from, (prefix) => judgeBySearch(prefix, model, bytesMax, budget));
  return { culprit: culprit ?? lastOf(actions), conflict: undefined };
}

function lastOf(actions: readonly PlacedAction[]): PlacedAction {
  return actions.reduce((last, placed) => (placed.operation.completed > last.operation.completed ? placed : last));
}

function undecidedness(
  { undecided, peakConfigurations }: DovetailResult,
  left: readonly Part[],
  budget: Budget,
): Undecidedness {
  const worst = undecided.reduce<Undecided | undefined>(
    (found, each) => (found === undefined || each.peaks.configurations > found.peaks.configurations ? each : found),
    undefined,
  );
  const { running: overlapping = 0, open = 0 } = worst?.peaks ?? {};
  const cause = worst?.cause === 'memory' ? 'memory' : 'steps';
  const limit = cause === 'memory' ? 'the search ran out of memory' : (budget.exhausted ?? 'the budget is used up');
  return {
    key: worst === undefined ? left[0]?.key : partOf(worst, left).key,
    cause,
    sentence: `${limit}: up to ${overlapping} operations overlap, ${open} of which never completed, and their orders are too many to try`,
    advice: adviceFor(open, overlapping, cause),
    overlapping,
    open,
    peakConfigurations,
  };
}

function adviceFor(open: number, overlapping: number, cause: 'steps' | 'memory'): string {
  if (open > overlapping / 2) {
    return `${open} operations never completed, so they overlap everything after them: find out how they ended, or check only the part of the history that has few of them`;
  }
  if (overlapping > 12) return 'use fewer clients for each key, or write every value only once';
  return cause === 'memory' ? 'check a shorter part of the history' : 'allow more time';
}

function linearizationsOf(
  parts: readonly Part[],
  model: Model,
  budget: Budget,
): readonly (readonly number[])[] | undefined {
  const orders = parts.map(({ actions }) => orderOf(actions, model, budget));
  const found = orders.filter((order) => order !== undefined);
  return found.length === orders.length ? found : undefined;
}
