/** Builds the replication configuration of a request from the product's settings and the generic arguments. */

import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import {
  type PartialReplicationConfig,
  type ReplicationConfig,
  resolveConfig,
} from '../../src/engines/consistency/guarantees/replication-config.ts';
import { defined } from '../../src/kernel/defined.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import type { ConsistencyRequest } from './schema.ts';

type ProductConfig = Omit<PartialReplicationConfig, 'replicas'>;

export function configFrom(input: ConsistencyRequest): ReplicationConfig {
  const product = input.product && withFewerAcks(productConfig(input.product, input.replicas), input);
  const overrides = defined({
    readQuorum: input.read_quorum,
    writeQuorum: input.write_quorum,
    reads: input.reads,
    readsSkipLeader: input.readsSkipLeader,
    readRepair: input.read_repair,
    versions: input.versions,
    sloppyQuorum: input.sloppy_quorum,
    stickySessions: input.sticky_sessions,
  });
  const { replication = 'leaderless', replicas } = input;
  return resolveConfig({ replication, ...product, ...overrides, replicas });
}

function withFewerAcks(
  product: ProductConfig,
  { replicas, write_quorum: acks = replicas }: ConsistencyRequest,
): ProductConfig {
  const isPartial = product.replication === 'synchronous' && acks < replicas;
  return isPartial ? { ...product, replication: 'semi_synchronous' } : product;
}

/** The configuration that the product's settings give, without the generic arguments. */
export function productConfig(product: DeployedProduct, replicas: number): ProductConfig {
  invariant(product.consistency !== undefined, 'a product without a consistency model is declined');
  return product.consistency(product.values, replicas);
}
