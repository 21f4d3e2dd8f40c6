/** Evaluates one loss for the cluster diagram, with the functions that decide the verdict. */
import type { NodeState } from '../../engines/audit/cluster.ts';
import { marginOf } from '../../engines/audit/conditions.ts';
import { quorumExpression } from '../../engines/audit/quorum-expression.ts';
import { isSatisfied, node, replaceLeaves } from '../../engines/quorum/expressions/expression.ts';
import { smallestQuorum } from '../../engines/quorum/quorums/smallest-quorum.ts';
import { resilience } from '../../engines/quorum/resilience.ts';
import { present } from '../../kernel/answer.ts';
import type { Budget } from '../../kernel/budget.ts';
import type { LossEffect, Operation } from '../../render/diagrams/cluster-data.ts';
import { availabilityOfGroups, beforeOutage, lostNodes } from '../survival/current-state.ts';
import { keepsCopy } from '../survival/further-losses.ts';
import type { ProductModel, QuorumModel } from '../survival/quorum-model.ts';
import { lossConditions } from '../survival/write-loss.ts';

export interface LossModel extends Pick<QuorumModel, 'system' | 'isPlaced'> {
  readonly product?: Pick<ProductModel, 'members' | 'rulesWith'> | undefined;
  /** True if the verdict covers acknowledged writes, as with `no_write_loss`. */
  readonly coversWriteLoss: boolean;
}

export interface Loss {
  /** The states in which the cluster has acknowledged its latest writes. */
  readonly before: readonly NodeState[];
  readonly after: readonly NodeState[];
  /** Present if `after` is one example of any this many failures, which reads and writes are known to survive. */
  readonly anyCount?: number;
}

export interface Effect extends Omit<LossEffect, 'notes'> {
  /** The clients or data to which the result applies, e.g. "for clients at dc1". */
  readonly extent: string | undefined;
  /** The risk to the data, as a sentence. */
  readonly risk: string | undefined;
}

const WRITE_LOSS = 'Acknowledged writes can be lost.';
const NO_COPY = 'Some data can lack an up-to-date copy.';

/** For a product, spends one step per node and replica group, as its rules do. */
export function effectOf(model: LossModel, loss: Loss, budget: Budget): Effect {
  const { system, product, isPlaced, coversWriteLoss } = model;
  const { before, after, anyCount } = loss;
  if (product === undefined) {
    const operation = (side: typeof system.reads): Operation =>
      isSatisfied(side, (index) => after[index] === 'up') ? 'continue' : 'stop';
    const risk = coversWriteLoss && coversWriteQuorum(model, loss, budget) ? WRITE_LOSS : undefined;
    return { reads: operation(system.reads), writes: operation(system.writes), extent: undefined, risk };
  }
  const rules = product.rulesWith(after);
  budget.spend(after.length * (rules.groups.length + (rules.siteGroups?.length ?? 0)));
  const {
    reads,
    writes,
    up_to_date_copy: hasCopy = true,
  } = availabilityOfGroups({ ...product, rulesWith: () => rules }, after);
  const stop = rules.isWorstCase === true ? 'can stop' : 'stop';
  const isAvailable = reads && writes;
  const lacksCopy = anyCount === undefined ? !hasCopy : !keepsCopy(product, before, anyCount);
  // A stopped cluster acknowledges nothing, and keeps its writes if the nodes return.
  const losesWrites = (writes || coversWriteLoss) && mayLoseWrites(product, loss, coversWriteLoss);
  return {
    reads: reads ? 'continue' : stop,
    writes: writes ? 'continue' : stop,
    extent: rules.extent ?? (isPlaced === true && !isAvailable ? `for some ${rules.groups[0]?.kind}s` : undefined),
    risk: losesWrites ? WRITE_LOSS : isAvailable && lacksCopy ? NO_COPY : undefined,
  };
}

export function notesOf({ reads, writes, extent, risk }: Effect): string[] {
  const clause =
    reads === writes ? `Reads and writes ${reads}` : reads === 'continue' ? `Writes ${writes}` : `Reads ${reads}`;
  return present([extent && `${clause} ${extent}.`, risk]);
}

/** True if a write can be only on the nodes that are down. */
function coversWriteQuorum({ system }: LossModel, { before, after, anyCount }: Loss, budget: Budget): boolean {
  if (anyCount === undefined) return isSatisfied(system.writes, (index) => after[index] === 'down');
  const smallest = smallestQuorum(system.writes, (index) => Number(before[index] !== 'down'), budget);
  return smallest === undefined || smallest.weight <= anyCount;
}

/** As in the verdict, the cluster recovers from the current outage before a further loss happens. */
function mayLoseWrites(
  { rulesWith }: Pick<ProductModel, 'rulesWith'>,
  { before, after, anyCount }: Loss,
  isStrict: boolean,
): boolean {
  const loses = (acknowledging: readonly NodeState[], states: readonly NodeState[], failures = 0): boolean => {
    const rules = rulesWith(acknowledging);
    const conditions = isStrict
      ? lossConditions(rules)
      : rules.groups.flatMap((group) => group.conditions.filter(({ effects }) => effects.includes('may_lose_writes')));
    const lost = lostNodes(states);
    return conditions.some((condition) => marginOf(condition, lost) < failures);
  };
  const isLostNow = before.includes('down') && loses(beforeOutage(before), before);
  return isLostNow || loses(before, anyCount === undefined ? after : before, anyCount);
}

export interface Tolerance {
  /** Any this many further failures leave reads and writes available. Undefined if the budget ran out. */
  readonly failures: number | undefined;
  /** A smallest set of further failures that stops reads or writes. Empty if none was found. */
  readonly fatal: readonly number[];
}

/** Reads and writes must be available in `states`. */
export function toleranceOf({ system, product }: LossModel, states: readonly NodeState[], budget: Budget): Tolerance {
  const groups = product?.rulesWith(states).groups;
  const effects = (['stops_reads', 'stops_writes'] as const).filter((effect) =>
    groups?.some(({ conditions }) => conditions.some((condition) => condition.effects.includes(effect))),
  );
  const sides =
    groups === undefined ? [system.reads, system.writes] : effects.map((each) => quorumExpression(groups, each));
  // A product's conditions say themselves whether a node that is behind counts.
  const counts = (index: number): boolean => (groups === undefined ? states[index] === 'up' : states[index] !== 'down');
  const results = sides.map((side): Tolerance => {
    const remaining = replaceLeaves(side, (index) => (counts(index) ? node(index) : undefined));
    return remaining === undefined ? { failures: undefined, fatal: [] } : resilience(remaining, { budget });
  });
  const [weaker] = results.toSorted((a, b) => (a.failures ?? -1) - (b.failures ?? -1));
  const failures = product === undefined ? weaker?.failures : availabilityOfGroups(product, states).further_failures;
  return { failures, fatal: weaker?.fatal ?? [] };
}
