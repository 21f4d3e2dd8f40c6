/**
 * Checks crashes and partitions against the product's own voting rules. The simulated protocol is one replica group
 * with an ideal coordinator, so it can continue where the product stops.
 */

import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import { countOf, mostCrashed } from '../../src/engines/simulator/faults/fault-traits.ts';
import { plural, toSentence } from '../../src/kernel/format.ts';
import { arg, call, text } from '../../src/kernel/text.ts';
import { type Findings, NO_GAPS, type ProductGaps } from './findings.ts';
import { analyzeCrashes } from './product-model.ts';
import type { SimulationToolRequest } from './schema.ts';
import { requestedFaults } from './verdict.ts';

/** Protocols whose replicas do not vote: an extra node decides failovers, or nothing does. */
const WITHOUT_MAJORITY = ['primary-backup', 'isr-log', 'dynamo'];

export function checkCrashes(
  { prepared, runs }: Findings,
  product: DeployedProduct,
  { nodes: givenNodes, sites, down, faults }: SimulationToolRequest,
  isCalibrated: boolean,
): ProductGaps {
  const { nodes, protocol } = prepared.request;
  const hasMajority = !WITHOUT_MAJORITY.includes(protocol);
  const crashed = mostCrashed(requestedFaults(prepared), nodes);
  const count = Math.min(nodes, countOf(crashed, nodes));
  // The product's tolerance is that of the worst case, which a lone follower is not.
  if (count === 0 || (!hasMajority && crashed.join() === 'follower')) return NO_GAPS;
  const { title } = product;
  const layout = { node_count: nodes, sites };
  // `down` may name a role, which only the simulator resolves.
  const exact = analyzeCrashes(product, layout, faults === undefined ? down : undefined);
  const analysis = exact.ok ? exact : analyzeCrashes(product, layout);
  if (!analysis.ok) {
    const reason =
      (givenNodes ?? sites) === undefined
        ? text`pass the size of the cluster as ${arg('nodes')}`
        : analysis.failure.message;
    return { unmodeled: [text`The crashes were not checked against ${title}: ${reason}.`] };
  }
  const { failuresSurvived = count, isWritable, scope, sentences } = analysis.value;
  const conditions = [scope];
  if (isWritable !== undefined) {
    const outage = sentences.slice(0, 1).map((sentence) => text`In ${title}: ${sentence}`);
    const hasWrites = runs.some(({ acknowledgedWrites }) => acknowledgedWrites > 0);
    if (isWritable === hasWrites) return { ...NO_GAPS, conditions: [...outage, scope] };
    return { unmodeled: [`The runs do not follow the voting rules of ${title}.`, ...outage], conditions };
  }
  if (count <= failuresSurvived) return count > 1 ? { ...NO_GAPS, conditions } : NO_GAPS;
  if (isCalibrated || (hasMajority && 2 * count >= nodes)) return NO_GAPS;
  const effect =
    count === nodes
      ? `With all nodes down, ${title} stops, and keeps only the writes that some node has saved to its disk.`
      : `With ${count} of ${nodes} nodes down, ${title} can stop accepting writes until they return or an operator intervenes: it tolerates ${plural(failuresSurvived, 'arbitrary node failure')}.`;
  const mayNotFailOver = protocol !== 'dynamo' && isSingleOutage(prepared);
  const remedy = count === nodes ? undefined : text`Use ${call('analyze_quorum')} to find the outages that stop it.`;
  return { unmodeled: [effect], remedy, conditions, ignoresViolations: mayNotFailOver };
}

/** The product's rules decide whether it survives the loss of the site, and the runs only add the length of the outage. */
export function checkSiteLoss({ siteLoss, measurement }: Findings, title: string): ProductGaps {
  const { analysis, isFatal } = siteLoss ?? {};
  if (analysis === undefined || measurement === undefined) return NO_GAPS;
  const { scope, outage } = analysis;
  const isStopped = measurement.outages.some(({ median }) => median.isOngoing || median.outlastsFault);
  const rule = text`In ${title}: ${toSentence(outage.clause)}`;
  if (isFatal === true && !isStopped)
    return {
      unmodeled: [`The runs do not follow the voting rules of ${title}.`, rule],
      conditions: [scope],
      ignoresViolations: true,
    };
  return {
    ...NO_GAPS,
    facts: isFatal === true ? analysis.siteLoss.remarks : [],
    conditions: [...outage.remarks, scope],
  };
}

/** Staggered crashes or restarts leave time for a failover, and any other fault can cause a violation by itself. */
function isSingleOutage(prepared: Findings['prepared']): boolean {
  const crashes = onlyCrashes(prepared);
  return new Set(crashes.map(({ atMs, untilMs }) => `${atMs}-${untilMs}`)).size === 1;
}

/** The requested crashes; empty if the runs also have another fault, a disk loss, a seeded bug or given states. */
function onlyCrashes(prepared: Findings['prepared']): Extract<Fault, { kind: 'crash' }>[] {
  const { scenario, variant, given } = prepared.request;
  if (scenario === 'swarm' || variant !== undefined || given !== undefined) return [];
  const faults = requestedFaults(prepared);
  const crashes = faults.filter((fault) => fault.kind === 'crash').filter(({ losesDisk }) => !losesDisk);
  // Message loss that ends with a crash stands for the messages that the host had not sent.
  const unsent = faults.filter(({ kind, untilMs }) => kind === 'link' && crashes.some(({ atMs }) => atMs === untilMs));
  return crashes.length + unsent.length === faults.length ? crashes : [];
}

/** The simulated coordinator always stays with the nodes that are not isolated, however few they are. */
export function checkPartition(
  { prepared, runs }: Findings,
  title: string,
  { failoverVotes }: SimulationModel,
): ProductGaps {
  const { nodes, scenario, variant } = prepared.request;
  const [fault, ...others] = requestedFaults(prepared);
  if (failoverVotes === undefined || fault?.kind !== 'partition') return NO_GAPS;
  // With a partial or one-way partition, the sides do not determine the votes.
  if (
    fault.direction !== 'both' ||
    (fault.from !== undefined && countOf([...fault.nodes, ...fault.from], nodes) < nodes)
  )
    return NO_GAPS;
  const isolated = countOf(fault.nodes, nodes);
  const isLeaderIsolated = fault.nodes.includes('leader') || fault.nodes.includes(0);
  const votes = isLeaderIsolated ? nodes - isolated : isolated;
  const hasFailedOver = runs.some(({ elections }) => elections > 1);
  const side =
    `The side without the primary has ${votes} of ${nodes} ${failoverVotes.voters}, ` +
    `and a failover needs ${failoverVotes.needed}`;
  if (isLeaderIsolated && votes < failoverVotes.needed && hasFailedOver) {
    return {
      unmodeled: [`${side}, so ${title} does not fail over during this partition.`],
      ignoresViolations: others.length === 0 && scenario !== 'swarm' && variant === undefined,
    };
  }
  return !isLeaderIsolated && votes >= failoverVotes.needed && !hasFailedOver
    ? {
        unmodeled: [
          `${side}, so ${title} fails over if the partition outlasts its timeout, ` +
            'and can then lose writes that the old primary did not replicate.',
        ],
      }
    : NO_GAPS;
}
