/** Describes the state of an audited cluster, the effect of each loss, and the restart plan. */

import { countGroups, EFFECT_PHRASES, nameGroup } from '../../src/deployment/group-names.ts';
import { listNames } from '../../src/deployment/wording.ts';
import type { NodeState, ReplicaGroup } from '../../src/engines/audit/cluster.ts';
import { type DomainKind, type Impact, isOutage, OUTCOMES } from '../../src/engines/audit/impact.ts';
import { capitalize, formatList, plural } from '../../src/kernel/format.ts';
import type { Audit, Loss } from './audit.ts';

/** The effects of each loss, by the name of its check. The text begins in lowercase, and lacks the final period. */
export function predictionsOf(audit: Audit, kinds: readonly DomainKind[]): Map<string, string> {
  const { ifDown } = audit.onCoveredPart;
  const hasPlaceholder = audit.cluster.nodes.some(({ isPlaceholder }) => isPlaceholder === true);
  const inPart = audit.coveredPart === undefined ? '' : ` in ${audit.coveredPart}`;
  const safe = inPart === '' ? 'is safe' : `stops nothing${inPart}`;
  const noEffect = isOutage(audit.now.outcome) ? `stops nothing more${inPart}` : safe;
  const predictions = new Map<string, string>();
  if (ifDown !== undefined) {
    const scope = ifDown.outcome === 'safe' && inPart === '' ? ', as far as this output shows' : '';
    predictions.set(
      'survives_down',
      `stopping ${listNames(audit.downLabels)} ${describeImpacts([ifDown], noEffect)}${scope}`,
    );
  }
  for (const kind of kinds)
    predictions.set(
      `survives_${kind}_loss`,
      describeLosses(kind, furtherLosses(audit, kind), noEffect, hasPlaceholder),
    );
  return predictions;
}

export function namesIn({ cluster }: Audit, states: readonly NodeState[]): string {
  return listNames(
    cluster.nodes
      .filter(({ state, isPlaceholder }) => states.includes(state) && !isPlaceholder)
      .map(({ name }) => name),
  );
}

/** E.g. "etcd, 3 nodes, with c down" and "one more failure can stop the etcd cluster". Neither has a final period. */
export function describeNow(audit: Audit): { readonly subject: string; readonly state: string } {
  const { products, now } = audit;
  const { nodes, groups } = audit.cluster;
  const listed = nodes.filter(({ isPlaceholder }) => isPlaceholder !== true);
  const states = (['down', 'behind', 'unknown'] as const).flatMap((state) => {
    const names = listed.filter((node) => node.state === state).map(({ name }) => name);
    return names.length === 0 ? [] : [`${listNames(names)} ${state === 'unknown' ? 'not observed' : state}`];
  });
  const { stops_reads: unreadable, stops_writes: unwritable } = now.groups;
  const offline = new Set(unreadable);
  const risk = (label: string, affected: readonly ReplicaGroup[]): string[] =>
    affected.length === 0 ? [] : [`${label} ${countGroups(affected)}`];
  const risks = [
    ...risk('reads and writes are stopped for', unreadable),
    ...risk(
      'writes are stopped for',
      unwritable.filter((group) => !offline.has(group)),
    ),
    ...risk(now.critical.length > 1 ? 'one more failure can stop any of' : 'one more failure can stop', now.critical),
    ...risk(
      'replicas are unavailable or behind in',
      now.underReplicated.filter((group) => !offline.has(group)),
    ),
  ];
  const [worst = describeNoRisk(audit), ...others] = risks;
  const state = [worst, ...others.map(capitalize)].join('. ');
  const nodeCount = listed.length === 0 ? '' : `, ${plural(listed.length, 'node')}`;
  const size =
    groups.length > products.length && listed.length === nodes.length && groups.some(({ name }) => name !== '')
      ? `, ${countGroups(groups)}`
      : '';
  return {
    subject: `${formatList([...Map.groupBy(products, ({ title }) => title)].map(([title, { length }]) => (length === 1 ? title : `${length} ${title} clusters`)))}${nodeCount}${size}${states.length === 0 ? '' : `, with ${states.join(', ')}`}`,
    state,
  };
}

function describeNoRisk({ cluster: { nodes, isIncomplete }, now, coveredPart }: Audit): string {
  const unseen = nodes.filter(({ state }) => state === 'unknown').length;
  if (!isIncomplete && unseen === 0) return 'no replica is reported down or behind';
  if (unseen === nodes.length) return 'the output does not show which nodes are up';
  if (now.outcome === 'unknown' && (coveredPart === undefined || now.provenMargin < 0))
    return 'the output cannot rule out an outage';
  return now.provenMargin < now.margin
    ? 'the fault tolerance depends on the nodes that were not observed'
    : 'the part that was read shows no risk';
}

/** A loss that affects only groups that are already stopped in the same way stops nothing more. */
function furtherLosses({ onCoveredPart: { losses }, now, cluster }: Audit, kind: DomainKind): readonly Loss[] {
  const stopped = { stops_reads: new Set(now.groups.stops_reads), stops_writes: new Set(now.groups.stops_writes) };
  const named = losses[kind].filter(({ nodes }) => nodes.some((node) => cluster.nodes[node]?.isPlaceholder !== true));
  return named.map((loss) => {
    const { outcome, groups } = loss;
    const isNothingNew =
      (outcome === 'stops_reads' || outcome === 'stops_writes') &&
      groups.stops_reads.every((group) => stopped.stops_reads.has(group)) &&
      groups.stops_writes.every((group) => stopped.stops_writes.has(group));
    return isNothingNew ? { ...loss, outcome: 'safe' } : loss;
  });
}

/** One sentence per outcome, worst first. */
function describeLosses(kind: DomainKind, losses: readonly Loss[], noEffect: string, hasPlaceholder: boolean): string {
  const clauses = OUTCOMES.flatMap((outcome) => {
    const matching = losses.filter((loss) => loss.outcome === outcome);
    if (matching.length === 0) return [];
    const isAll = matching.length === losses.length && losses.length > 1 && !hasPlaceholder;
    const subject = isAll
      ? `any one ${kind}`
      : `${kind} ${listNames(
          matching.map(({ name }) => name),
          'or',
        )}`;
    return [`${subject} ${describeImpacts(matching, noEffect)}`];
  });
  return clauses.length === 0 ? '' : `losing ${clauses.join('. Losing ')}`;
}

/** The impacts share one outcome; the phrase gives the largest. */
export function describeImpacts(impacts: readonly Impact[], noEffect: string): string {
  const outcome = impacts[0]?.outcome ?? 'safe';
  if (outcome === 'safe') return noEffect;
  if (outcome === 'unknown') return 'has an unknown effect';
  const largest = impacts.reduce((a, b) => (b.groups[outcome].length > a.groups[outcome].length ? b : a));
  const groups = largest.groups[outcome];
  const isSame = impacts.every(
    (each) => each.groups[outcome].length === groups.length && each.groups[outcome][0] === groups[0],
  );
  const [first] = groups;
  if (isSame && groups.length === 1 && first?.kind.endsWith('quorum') === true && outcome !== 'may_lose_writes')
    return `breaks ${nameGroup(first)}, which stops ${first.controls ?? (outcome === 'stops_writes' ? 'writes' : 'the whole cluster')}`;
  const extent = isSame
    ? countGroups(groups)
    : groups.length === 1
      ? `one ${first?.kind}`
      : `up to ${countGroups(groups)}`;
  const unwritable = largest.groups.stops_writes;
  const alsoWrites = impacts.length === 1 && outcome !== 'may_lose_writes' && unwritable.length > groups.length;
  const phrase = `${EFFECT_PHRASES[outcome]} ${extent}`;
  if (impacts.every((each) => each.groups.stops_reads.some(({ sharedOutage }) => sharedOutage !== undefined)))
    return `${phrase}, which stops ${groups.some(({ keepsReads }) => keepsReads === true) ? 'writes in ' : ''}the whole cluster`;
  return alsoWrites ? `${phrase}, and stops writes to ${countGroups(unwritable)} in all` : phrase;
}

/** `warnings` name the nodes that must not restart yet. */
export function describeRestartPlan({ restart, maintenance, now, cluster: { nodes, groups } }: Audit): {
  readonly warnings?: readonly string[];
  readonly plan?: string;
} {
  if (restart === undefined) return {};
  const { batches, lowerBound, blocked } = restart;
  const [needing] = blocked.values();
  const names = [...blocked.keys()].sort((a, b) => a - b).map((node) => nodes[node]?.name ?? '');
  const time = now.provenMargin < now.margin ? 'until the other nodes are known to be up' : 'now';
  const reference = needing === undefined || groups.length === 1 ? '' : ` (see ${nameGroup(needing)})`;
  const refusal = needing === undefined ? '' : `Do not restart ${listNames(names, 'or')} ${time}${reference}.`;
  if (batches.length === 0) return { warnings: [refusal] };
  const lagging = batches.flat().flatMap((node) => (nodes[node]?.state === 'behind' ? [nodes[node].name] : []));
  const isOrdered = lagging.length > 0 || nodes.some(({ restartsLast }) => restartsLast === true);
  const order =
    isOrdered && batches.length > 1 ? ` with ${lagging.length > 0 ? 'lagging nodes' : 'replicas'} first` : '';
  const repair =
    lagging.length > 0 && lagging.length < batches.flat().length
      ? `Restart the other nodes only after ${listNames(lagging)} ${lagging.length === 1 ? 'has' : 'have'} caught up, which may need a repair.`
      : '';
  const proof =
    batches.length === lowerBound ? `proven minimal${order}` : `not proven minimal: at least ${lowerBound} are needed`;
  const count = batches.length === 1 ? '1 batch' : `${batches.length} batches (${proof})`;
  const isPartial = batches.flat().length < nodes.filter(({ state }) => state !== 'down').length;
  const subset = nodes.some(({ hasUnknownLoad }) => hasUnknownLoad === true)
    ? listNames(batches.flat().map((node) => nodes[node]?.name ?? ''))
    : `the ${needing === undefined ? 'observed' : 'other'} nodes`;
  const plan = `A rolling restart${isPartial ? ` of ${subset}` : maintenance === undefined ? '' : ' that leaves the hosts running'} takes ${count}.`;
  // A leader that restarts in place can return without its data, which its replicas then copy.
  const hasLeader = batches.flat().some((node) => nodes[node]?.restartsLast === true);
  return {
    warnings: [refusal, repair],
    plan: hasLeader ? `${plan} Switch each leader over to a replica before you restart it.` : plan,
  };
}
