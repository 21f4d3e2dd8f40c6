/**
 * A cluster of one protocol to be checked, as plain data: which nodes, what clients ask, what may fail how often, how
 * far to look.
 */
import type { ClusterBounds, FaultBudget } from '../../protocols/kit/conditions.ts';
import type { Command } from '../../protocols/protocol.ts';
import type { SettingValues } from '../../protocols/settings.ts';
import type { NetworkKind } from '../actors/actor-model.ts';

export interface ClusterRequest {
  /** Name in the catalogue of protocols. */
  readonly protocol: string;
  readonly nodes: number;
  /** A known-bad variant; absent for the correct protocol. */
  readonly variant?: string;
  readonly settings: SettingValues;
  readonly network: NetworkKind;
  readonly bounds: ClusterBounds;
  readonly faults: FaultBudget;
  /** By client, what it asks, one after the other. */
  readonly operations: readonly (readonly Command[])[];
  /** Whether the clients' history is judged too, where the protocol promises one that is linearizable. */
  readonly judgesHistory: boolean;
  /**
   * A delivery that changes nothing and sends nothing takes the message off the network all the same, as a step of its
   * own.
   */
  readonly takesIdleDeliveries?: boolean;
}

export const NO_FAULTS: FaultBudget = { crashes: 0, diskLosses: 0, losses: 0, partitions: 0 };
