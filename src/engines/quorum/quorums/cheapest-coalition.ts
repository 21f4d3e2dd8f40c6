/**
 * Selects the cheapest set of children that satisfies a threshold: the `needed` cheapest children, or a knapsack
 * solution if the children have votes. Ties go to the earlier child. The result has no redundant child.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { type Threshold, votesOf } from '../expressions/expression.ts';

const KNAPSACK_CELLS_MAX = 20_000_000;
const KNAPSACK_CELLS_PER_STEP = 16;

/** A way to satisfy an expression. */
export interface Choice {
  readonly weight: number;
  /** The nodes of the chosen leaves; a repeated node may be chosen repeatedly. */
  readonly leaves: readonly number[];
}

/** `choices` holds the best choice for each child, in order. Returns undefined if the budget runs out. */
export function cheapestCoalition(
  threshold: Threshold,
  choices: readonly Choice[],
  budget: Budget,
): Choice | undefined {
  if (threshold.votes === undefined) return mergeChoices(cheapestOf(choices, threshold.needed));
  const members = choices
    .map((choice, index) => ({ choice, votes: votesOf(threshold, index) }))
    .sort((a, b) => b.votes - a.votes);
  const weights = new Set(choices.map(({ weight }) => weight));
  weights.delete(0);
  const coalition =
    weights.size <= 1 ? greedyCoalition(threshold.needed, members) : knapsack(threshold.needed, members, budget);
  return coalition === undefined ? undefined : mergeChoices(coalition);
}

function mergeChoices(choices: readonly Choice[]): Choice {
  if (choices.length === 1) return choices[0] as Choice;
  let total = 0;
  const all: number[] = [];
  for (const { weight, leaves } of choices) {
    total += weight;
    for (const leaf of leaves) all.push(leaf);
  }
  return { weight: total, leaves: all };
}

function cheapestOf(choices: readonly Choice[], count: number): readonly Choice[] {
  if (count === choices.length) return choices;
  if (count === 1) return [choices.reduce((best, choice) => (choice.weight < best.weight ? choice : best))];
  return choices.toSorted((a, b) => compareWeights(a.weight, b.weight)).slice(0, count);
}

/** Avoids subtraction, which yields NaN for two infinite weights. */
function compareWeights(left: number, right: number): number {
  return left === right ? 0 : left < right ? -1 : 1;
}

interface Member {
  readonly choice: Choice;
  readonly votes: number;
}

/** Optimal if all nonzero weights are equal: takes zero-weight members first, then members by descending votes. */
function greedyCoalition(needed: number, descending: readonly Member[]): readonly Choice[] {
  const order = descending.toSorted((a, b) => compareWeights(a.choice.weight, b.choice.weight));
  const taken: Member[] = [];
  let votes = 0;
  for (const member of order) {
    if (votes >= needed) break;
    taken.push(member);
    votes += member.votes;
  }
  // Some zero-weight members may have become redundant.
  const kept = taken.filter((member) => {
    if (votes - member.votes < needed) return true;
    votes -= member.votes;
    return false;
  });
  return kept.map(({ choice }) => choice);
}

/**
 * minWeight[v] is the minimum weight of a set of members with v < needed votes. Members are sorted by descending votes
 * and a coalition ends with the member that reaches `needed`, so the coalition is minimal.
 */
function knapsack(needed: number, members: readonly Member[], budget: Budget): readonly Choice[] | undefined {
  const cells = needed * members.length;
  if (cells > KNAPSACK_CELLS_MAX || !budget.spend(1 + Math.floor(cells / KNAPSACK_CELLS_PER_STEP))) return undefined;
  const minWeight = new Float64Array(needed).fill(Number.POSITIVE_INFINITY);
  minWeight[0] = 0;
  const tookMember = new Uint8Array(cells);
  let best = { weight: Number.POSITIVE_INFINITY, last: -1, before: 0 };
  members.forEach(({ choice, votes }, index) => {
    for (let before = needed - 1; before >= 0; before--) {
      const weight = (minWeight[before] ?? 0) + choice.weight;
      const after = before + votes;
      if (after >= needed) {
        if (weight < best.weight) best = { weight, last: index, before };
      } else if (weight < (minWeight[after] ?? 0)) {
        minWeight[after] = weight;
        tookMember[index * needed + after] = 1;
      }
    }
  });
  // If every coalition has infinite weight, return all members, whose total weight is also infinite.
  return best.last < 0 ? members.map(({ choice }) => choice) : backtrack(members, needed, tookMember, best);
}

function backtrack(
  members: readonly Member[],
  needed: number,
  tookMember: Uint8Array,
  { last, before }: { readonly last: number; readonly before: number },
): readonly Choice[] {
  const taken: Choice[] = [];
  let votes = before;
  for (let index = last; index >= 0; index--) {
    const member = members[index];
    const isTaken = index === last || tookMember[index * needed + votes] === 1;
    if (member === undefined || !isTaken) continue;
    taken.push(member.choice);
    if (index !== last) votes -= member.votes;
  }
  return taken;
}
