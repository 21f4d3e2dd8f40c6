/** Derives the guarantees for clients from a product's rules for acknowledgments, failover and reads. */

import { plainMembers } from '../catalog/products/voting.ts';
import { quorumExpression, withSamplePlacement } from '../engines/audit/quorum-expression.ts';
import { analyzeGuarantees } from '../engines/consistency/guarantees/analyze-guarantees.ts';
import { hazardsOf, losesAcknowledgedWrites } from '../engines/consistency/guarantees/hazards.ts';
import { type ReplicationConfig, resolveConfig } from '../engines/consistency/guarantees/replication-config.ts';
import { isSatisfied } from '../engines/quorum/expressions/expression.ts';
import type { Fact } from '../kernel/fact.ts';
import { spellText } from '../kernel/text.ts';
import type { ClaimKind } from '../runtime/schemas/claim.ts';
import type { DeployedProduct } from './deployment.ts';

export interface Guarantee {
  readonly holds: boolean;
  readonly because: string;
}

/** The most important caveat of the settings for a cluster of `nodes` ordinary members, or an empty string. */
export function mainCaveatOf(product: DeployedProduct, nodes: number): string {
  const { requires = [], remarks = [] } = product.rules(plainMembers(nodes), product.values);
  const unmet = requires.find(({ isMet }) => !isMet);
  return unmet === undefined ? (remarks[0] ?? '') : `${spellText(unmet.missing)}.`;
}

/** The documented behavior of reads. */
export function readBehaviorOf({ readBehavior, values }: DeployedProduct): Fact | undefined {
  return typeof readBehavior === 'function' ? readBehavior(values) : readBehavior;
}

/** Undefined if the catalog has no such fact. */
export function guaranteeOf(kind: ClaimKind, product: DeployedProduct, nodes: number): Guarantee | undefined {
  const { values: settings } = product;
  const replicas = replicasOf(product, nodes);
  const replicated = product.consistency?.(settings, replicas);
  if (replicated === undefined) return kind === 'loses_nothing' ? checkSingleReplicaAck(product, replicas) : undefined;
  const setup = resolveConfig({ ...replicated, replicas });
  if (kind === 'linearizable') return isLinearizable(setup);
  return kind === 'loses_nothing' ? losesNothing(setup) : undefined;
}

/** The quorums of a leaderless store count the replicas of one key, not the nodes of the cluster. */
export function replicasOf(product: DeployedProduct, nodes: number): number {
  return Number(product.simulation?.(product.values, nodes).settings?.n_replicas ?? nodes);
}

/** Undefined if the product's data is not modeled as registers. */
export function clientGuarantees(
  product: DeployedProduct,
  nodes: number,
): ReturnType<typeof analyzeGuarantees> | undefined {
  const { values: settings } = product;
  const replicas = replicasOf(product, nodes);
  const replicated = product.consistency?.(settings, replicas);
  return replicated && analyzeGuarantees(resolveConfig({ ...replicated, replicas }));
}

function isLinearizable(setup: ReplicationConfig): Guarantee {
  const violation = analyzeGuarantees(setup).violates.find(({ model }) => model === 'linearizable');
  return { holds: violation === undefined, because: violation?.because ?? 'reads return the last acknowledged write' };
}

function losesNothing(setup: ReplicationConfig): Guarantee {
  const hazard = hazardsOf(setup).find(({ losesOwnWrites }) => losesOwnWrites === true);
  if (hazard !== undefined) return { holds: false, because: hazard.because };
  return losesAcknowledgedWrites(setup)
    ? { holds: false, because: 'a failover loses acknowledged writes that have not reached the new leader' }
    : { holds: true, because: 'the next leader has every acknowledged write' };
}

/**
 * For a log without registers, only single-replica acknowledgment is conclusive: more replicas are necessary for
 * durability, but not sufficient.
 */
function checkSingleReplicaAck(product: DeployedProduct, replicas: number): Guarantee | undefined {
  const members = plainMembers(replicas);
  const writes = quorumExpression(
    product.rules(members, product.values).groups.map(withSamplePlacement),
    'stops_writes',
  );
  const isSingleAckEnough = replicas > 1 && members.some(({ index }) => isSatisfied(writes, (node) => node === index));
  return isSingleAckEnough
    ? { holds: false, because: 'a single replica can acknowledge a write, so losing that replica loses the write' }
    : undefined;
}
