/** Applies a product's own reconfiguration rules to a membership change. */

import type { Reconfiguration } from '../../catalog/products/replication.ts';
import { majorityOf } from '../../catalog/products/voting.ts';
import type { Answer } from '../../kernel/answer.ts';
import { plural } from '../../kernel/format.ts';
import type { Adjustment } from '../../kernel/input-rules.ts';
import { call, text } from '../../kernel/text.ts';
import type { CurrentState } from '../../runtime/schemas/cluster.ts';
import { listNames } from '../wording.ts';
import type { SurvivalRequest } from './request.ts';

export interface ProductChange {
  readonly title: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly added: readonly string[];
  readonly removed: readonly string[];
  readonly votersMax: number;
  readonly reconfiguration: Reconfiguration;
  readonly isOneStep: boolean;
  /** The flag that a reconfiguration needs, if it is off. */
  readonly missingFlag: string | undefined;
}

/** Plain majorities are no substitute: a change that they allow can destroy a cluster with other rules. */
export function declineUnmodeledChange({
  product,
  membership_change: change,
}: SurvivalRequest): Adjustment<object> | undefined {
  if (change === undefined || product === undefined || product.reconfiguration !== undefined) return undefined;
  return {
    remedy: `Follow the manual of ${product.name} for adding and removing members.`,
    undecided: { reason: `A membership change of ${product.name} is not modeled, so there is no verdict.` },
  };
}

/** Returns undefined unless the request has a membership change of a product whose rules for it are modeled. */
export function productChangeOf({ product, membership_change: change }: SurvivalRequest): ProductChange | undefined {
  if (product?.reconfiguration === undefined || change === undefined) return undefined;
  const { title, reconfiguration, votersMax = Number.POSITIVE_INFINITY } = product;
  const { from, to } = change;
  const added = to.filter((member) => !from.includes(member));
  const removed = from.filter((member) => !to.includes(member));
  const flag = reconfiguration.enabledBy;
  const isEnabled = flag === undefined || product.values[flag] === true;
  const isOneStep = isEnabled && (added.length + removed.length <= 1 || reconfiguration.changesSeveral === true);
  return {
    title,
    from,
    to,
    added,
    removed,
    votersMax,
    reconfiguration,
    isOneStep,
    missingFlag: isEnabled ? undefined : flag,
  };
}

/** Returns why no order of steps completes the change, or undefined if one does. The outcome is a clause. */
export function obstacleOf(change: ProductChange, now: CurrentState | undefined): Answer | undefined {
  const { title, from, to, added, votersMax, reconfiguration } = change;
  if (to.length > votersMax)
    return { outcome: `${title} allows at most ${votersMax} voting members, not ${to.length}` };
  const unavailable = unavailableIn(now);
  const among = (members: readonly string[]): string[] => members.filter((id) => unavailable.includes(id));
  const lacksQuorum = (members: readonly string[]): boolean =>
    members.length - among(members).length < majorityOf(members.length);
  const shortfall = (members: readonly string[]): string =>
    `${majorityOf(members.length)} of ${plural(members.length, 'voter')}, and ${listNames(among(members))} cannot acknowledge writes`;
  if (lacksQuorum(from))
    return {
      outcome: `${title} cannot commit any membership change now: the quorum is ${shortfall(from)}`,
      remedy: text`Restore the quorum first. If those members are permanently lost, use ${call('plan_recovery')} with scenario quorum-lost.`,
    };
  if (lacksQuorum(to))
    return {
      outcome: `The change would stop writes: the new quorum is ${shortfall(to)} yet`,
      remedy:
        among(added).length === 0
          ? undefined
          : 'If a new member was already added as a voter, start it: removing it needs that quorum too.',
    };
  if (change.missingFlag !== undefined)
    return {
      outcome: `${title} cannot make this change in one step without ${change.missingFlag}=true, which is off by default`,
      remedy:
        'Enable it. Otherwise, each server must restart with the new member list, and changing several members that way can lose data.',
    };
  const staying = from.filter((id) => to.includes(id) && now?.down.includes(id) === true);
  if (reconfiguration.addsOnlyIfHealthy !== true || added.length === 0 || staying.length === 0) return undefined;
  const { relaxedIn } = reconfiguration;
  const remaining = from.filter((id) => to.includes(id) || !unavailable.includes(id));
  const keepsQuorum = remaining.length - among(remaining).length >= majorityOf(remaining.length + 1);
  const releases = relaxedIn !== undefined && keepsQuorum ? ` before ${relaxedIn}` : '';
  return {
    outcome: `By default, ${title}${releases} rejects a new member while a voter is down`,
    remedy: `Start or remove ${listNames(staying)} first.`,
  };
}

/** The outcome is a clause. */
export function describeProductChange(change: ProductChange, now: CurrentState | undefined): Answer {
  const { title, to, reconfiguration, isOneStep } = change;
  const obstacle = obstacleOf(change, now);
  if (obstacle !== undefined) return obstacle;
  const missing = to.filter((id) => change.from.includes(id) && unavailableIn(now).includes(id));
  const spare = to.length - missing.length - majorityOf(to.length);
  const margin =
    missing.length === 0 ? '' : `. Without ${listNames(missing)}, it survives ${plural(spare, 'more failure')}`;
  const hasLearners = reconfiguration.catchesUpFirst && change.added.length > 0;
  return {
    outcome: isOneStep
      ? `${title} can make this change in one step`
      : `The change is NOT possible in one step: ${title} changes one voter at a time`,
    conditions: hasLearners ? ['Assumed: a new member votes only after it has caught up.'] : [],
    facts: [`Afterward, the quorum is ${majorityOf(to.length)} of ${plural(to.length, 'voter')}${margin}.`],
  };
}

function unavailableIn(now: CurrentState | undefined): readonly string[] {
  return [...(now?.down ?? []), ...(now?.behind ?? [])];
}
