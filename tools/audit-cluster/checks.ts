/** Decides the requirements of an audit. Availability now is always one of them. */

import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { listNames, listSettings } from '../../src/deployment/wording.ts';
import { type DomainKind, type Impact, isOutage } from '../../src/engines/audit/impact.ts';
import { present } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import { type Audit, mayBreakQuorum } from './audit.ts';
import type { Maintenance } from './maintenance.ts';
import type { AuditRequest } from './schema.ts';

export interface Check {
  /** The key in the result. */
  readonly name: string;
  /** A noun phrase, e.g. "surviving the loss of any zone". */
  readonly subject: string;
  readonly status: VerdictStatus;
  /** For `unknown`: an imperative clause that says what to supply. */
  readonly remedy: string;
}

const LOCATION_REMEDIES: Readonly<Record<DomainKind, string>> = {
  node: '',
  host: 'Add kubectl get pods -o wide, or a file with the columns node,host',
  zone: 'Add a file with the columns node,zone, or kubectl get pods -o wide and kubectl get nodes -L topology.kubernetes.io/zone',
};

export function checksOf(request: AuditRequest, audit: Audit): Check[] {
  const { down = [], survive = [], failure_tolerance: failures, no_write_loss: isStrict } = request;
  const { now, ifDown, cluster, unseenQuorums } = audit;
  const unseen = cluster.nodes.filter(({ state }) => state === 'unknown').map(({ name }) => name);
  const hasPlaceholder = cluster.nodes.some(({ isPlaceholder }) => isPlaceholder === true);
  const loaded = cluster.nodes.filter(({ hasUnknownLoad }) => hasUnknownLoad === true).map(({ name }) => name);
  const ofUnseen = hasPlaceholder
    ? 'the output does not show which nodes hold the data'
    : unseen.length === 0
      ? `the output does not show the data or workload of ${listNames(loaded)}`
      : `add output that shows the state and data of ${listNames(unseen)}`;
  const isCertain = !cluster.isIncomplete && unseen.length === 0;
  const isLoadKnown = isCertain && loaded.length === 0;
  const ofQuorum = isLoadKnown && unseenQuorums.length > 0 ? `add ${listNames(unseenQuorums)}` : undefined;
  const remedy = cluster.isIncomplete ? 'the input is incomplete or contradictory' : (ofQuorum ?? ofUnseen);
  const statusOf = (impacts: readonly Impact[]): VerdictStatus => {
    const isBad = ({ outcome, groups }: Impact): boolean =>
      isOutage(outcome) || (isStrict && groups.may_lose_writes.length > 0);
    if (impacts.some(isBad)) return 'violated';
    return impacts.some(({ outcome }) => outcome === 'unknown') ? 'unknown' : 'holds';
  };
  const suffix = isStrict ? ' without losing writes' : '';
  const survival = (kind: DomainKind): Check => {
    const unplaced =
      kind === 'node' ? [] : cluster.nodes.filter((node) => node.state !== 'down' && node[kind] === undefined);
    // A domain fails at least if one of its nodes does, whether or not the domains are known.
    const status = statusOf([now, ...audit.losses.node, ...audit.losses[kind]]);
    return {
      name: `survives_${kind}_loss`,
      subject: `surviving the loss of any ${kind}${suffix}`,
      status: status === 'holds' && unplaced.length > 0 ? 'unknown' : status,
      remedy:
        unplaced.length === 0 || hasPlaceholder
          ? remedy
          : `the ${kind} of ${listNames(unplaced.map(({ name }) => name))} is unknown. ${LOCATION_REMEDIES[kind]}`,
    };
  };
  const checks: readonly (Check | false)[] = [
    { name: 'available_now', subject: 'availability now', status: statusOf([now]), remedy },
    (request.plan ?? request.drain) !== undefined && maintenanceCheck(audit, remedy),
    ifDown !== undefined && {
      name: 'survives_down',
      subject: `surviving the loss of ${listNames(down)}${suffix}`,
      status: statusOf([now, ifDown]),
      remedy: isLoadKnown && ofQuorum === undefined ? 'give the host and zone of every node' : remedy,
    },
    ...[...new Set(survive)].map(survival),
    failures !== undefined && {
      name: 'survives_requested_failures',
      subject: `surviving ${plural(failures, 'more node failure')}`,
      status:
        now.margin < failures ? 'violated' : isLoadKnown && !mayBreakQuorum(audit, failures) ? 'holds' : 'unknown',
      remedy,
    },
    request.fully_replicated && {
      name: 'fully_replicated',
      subject: 'full replication',
      status: now.underReplicated.length > 0 ? 'violated' : isCertain ? 'holds' : 'unknown',
      remedy,
    },
  ];
  const dependsOnSetting = ({ name }: Check): boolean =>
    audit.decisiveSettings.length > 0 && /^(?:survives_|plan$|drain$)/.test(name);
  return checks
    .filter((check) => check !== false)
    .map((check) =>
      dependsOnSetting(check) ? { ...check, status: 'unknown', remedy: describeDecisiveSettings(audit) } : check,
    );
}

/** `ofInput` is the remedy for what the output does not show. */
export function maintenanceCheck(audit: Audit, ofInput: string): Check {
  const { plan, drain, status, unplaced } = audit.maintenance as Maintenance;
  const awayMax = Math.max(0, ...plan.steps.map(({ state }) => present(state.away).length));
  const [unsafe] = present([
    audit.volatileSettings.length > 0 ? `a restart can lose data with ${listSettings(audit.volatileSettings)}` : '',
    audit.products.some(flagInvalidTimers) ? 'the timers are not valid' : '',
  ]);
  const unseen = mayBreakQuorum(audit, awayMax) ? `add ${listNames(audit.unseenQuorums)}` : undefined;
  const ofPlace =
    unplaced && `the ${unplaced.kind} of ${unplaced.names} is unknown. ${LOCATION_REMEDIES[unplaced.kind]}`;
  const isAllSeen =
    !audit.cluster.isIncomplete &&
    audit.cluster.nodes.every((node) => node.state !== 'unknown' && !node.hasUnknownLoad);
  // A drain that omits nodes or data may name the wrong hosts, whereas a step that fails stays a failure.
  const isWithheld = drain !== undefined && (audit.cluster.isIncomplete || unplaced?.kind === drain.kind);
  return {
    name: drain === undefined ? 'plan' : 'drain',
    subject: drain === undefined ? 'a safe plan' : `a safe drain of every ${drain.kind}`,
    status: isWithheld || (status === 'holds' && (unsafe ?? unseen) !== undefined) ? 'unknown' : status,
    remedy: unsafe ?? (isAllSeen ? (ofPlace ?? unseen ?? 'give the host and zone of every node') : ofInput),
  };
}

/** A clause without a trailing period. */
export function describeDecisiveSettings({ decisiveSettings }: Audit): string {
  return `the effect of ${listSettings(decisiveSettings)} on an outage is unknown. Omit a setting if it changes no quorum, replica count or failover rule`;
}
