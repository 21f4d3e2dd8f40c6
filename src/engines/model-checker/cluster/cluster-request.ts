/** The cluster to check, as plain data: protocol, nodes, client operations, fault budgets and bounds. */
import type { ClusterBounds, FaultBudget } from '../../protocols/kit/conditions.ts';
import type { Command } from '../../protocols/protocol.ts';
import type { SettingValues } from '../../protocols/settings.ts';
import type { NetworkKind } from '../actors/actor-model.ts';

export interface ClusterRequest {
  /** Name in the protocol catalog. */
  readonly protocol: string;
  readonly nodes: number;
  /** A variant with a seeded bug; absent for the correct protocol. */
  readonly variant?: string;
  readonly settings: SettingValues;
  readonly network: NetworkKind;
  readonly bounds: ClusterBounds;
  readonly faults: FaultBudget;
  /** The sequence of operations of each client. */
  readonly operations: readonly (readonly Command[])[];
  /** Whether to check the client history, for protocols that guarantee linearizability. */
  readonly checksHistory: boolean;
  /** Treat a delivery that changes nothing and sends nothing as a step that removes the message. */
  readonly exploresIdleDeliveries?: boolean;
}

export const NO_FAULTS: FaultBudget = { crashes: 0, diskLosses: 0, losses: 0, partitions: 0 };
