/** Chooses among the ways to acknowledge a write, and finds the nearest design on each side of a conflict. */
import type { LeaderControl } from '../../../src/catalog/products/product.ts';
import type { SettingValues } from '../../../src/engines/protocols/settings.ts';
import type { Problem } from '../problem.ts';
import { compareBounds, type Latency } from './latency.ts';
import { type Durability, latencyVerdict } from './targets.ts';

export interface Figures {
  readonly latency: Latency;
  readonly durability: Durability;
}

export interface Option extends Figures {
  /** E.g. "Raft", or "MongoDB with w=1". */
  readonly name: string;
  /** The replicas that a write usually waits for, or 0 if unknown. A product may guarantee fewer. */
  readonly copies: number;
  readonly settings?: SettingValues | undefined;
  readonly sites?: Problem['sites'];
  /** A sentence about what else the option gives up or needs. */
  readonly drawback?: string | undefined;
  /** A sentence that the answer needs if this option is its design. */
  readonly condition?: string | undefined;
}

/** An option that meets the other requirements as well as the usual design does, and so can be the answer. */
export interface Candidate<Design> extends Option {
  readonly design: Design;
}

export interface Comparison {
  /** With the settings and the placement of the chosen design. */
  readonly problem: Problem;
  readonly chosen: Option;
  /** Undefined unless the latency conflicts with durability. A side is absent if no option keeps that requirement. */
  readonly nearest: { readonly keepsRpo?: Option | undefined; readonly keepsLatency?: Option | undefined } | undefined;
  readonly leaderControl?: LeaderControl | undefined;
}

export interface Choice<Design> {
  readonly design: Design;
  /** Undefined if the problem has no targets. */
  readonly comparison: Comparison | undefined;
}

/**
 * The first candidate is the design without targets, and an earlier option wins a tie. Only an RPO above zero lets the
 * choice give up durability for latency.
 */
export function choose<Design>(
  problem: Problem,
  candidates: readonly [Candidate<Design>, ...Candidate<Design>[]],
  others: readonly Option[],
): { readonly design: Design; readonly comparison: Comparison } {
  const { max_write_latency_ms: limitMs = Infinity, rpo_ms: rpoMs } = problem;
  const [usual] = candidates;
  const isFast = ({ latency }: Option): boolean => latencyVerdict(latency, limitMs) === 'holds';
  const isDurable = (option: Option): boolean =>
    rpoMs === undefined ? compareLoss(option, usual) <= 0 : option.durability.status === 'holds';
  const durable = candidates.filter(isDurable);
  const mayBeFast = durable.some(({ latency }) => latencyVerdict(latency, limitMs) !== 'violated');
  const chosen =
    durable.find(isFast) ??
    (rpoMs && !mayBeFast ? leastLossy(candidates.filter(isFast)) : undefined) ??
    fastest(durable) ??
    leastLossy(candidates) ??
    usual;
  const all = [chosen, ...candidates, ...others];
  // Without a figure for the latency, nothing shows that it conflicts with durability.
  const isOpen = chosen.latency.gap !== undefined && latencyVerdict(chosen.latency, limitMs) === 'unknown';
  const hasConflict = limitMs < Infinity && !isOpen && !(isFast(chosen) && isDurable(chosen));
  const keepsRpo = rpoMs === undefined ? undefined : fastest(all.filter(isDurable));
  const nearest = { keepsRpo, keepsLatency: leastLossy(all.filter(isFast)) };
  return { design: chosen.design, comparison: { problem, chosen, nearest: hasConflict ? nearest : undefined } };
}

function fastest<Each extends Option>(options: readonly Each[]): Each | undefined {
  return options.toSorted((a, b) => compareBounds(a.latency, b.latency))[0];
}

function leastLossy<Each extends Option>(options: readonly Each[]): Each | undefined {
  return options.toSorted((a, b) => compareLoss(a, b) || compareBounds(a.latency, b.latency))[0];
}

const STATUS_ORDER = ['holds', 'unknown', 'violated'];

/** Negative if `a` loses less. A site is a larger loss than some nodes. */
function compareLoss({ durability: a, copies }: Option, { durability: b, copies: otherCopies }: Option): number {
  if (a.status === 'holds' && b.status === 'holds') return 0;
  return (
    STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) ||
    Number(b.isSiteSafe) - Number(a.isSiteSafe) ||
    b.nodeFailures - a.nodeFailures ||
    otherCopies - copies
  );
}
