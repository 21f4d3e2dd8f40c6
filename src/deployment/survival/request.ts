/** A deployment together with the failures that it must survive. The fields have the names of the tools' arguments. */
import type { ConstructionName } from '../../engines/quorum/constructions/constructions.ts';
import type { QuorumSizesRequest } from '../../engines/quorum/fault-model.ts';
import type { Deployment } from '../deployment.ts';

export interface SurvivalRequirements {
  readonly down?: readonly string[] | undefined;
  readonly behind?: readonly string[] | undefined;
  readonly failure_tolerance?: number | undefined;
  readonly survive?: readonly ('node' | 'host' | 'zone' | 'region')[] | undefined;
  readonly no_write_loss?: boolean;
  readonly plan?: readonly string[] | undefined;
  readonly membership_change?: { readonly from: string[]; readonly to: string[] } | undefined;
}

/** The quorums of a deployment without a product. By default, they are majorities. */
interface GenericQuorums {
  readonly fault_model: QuorumSizesRequest['faultModel'];
  readonly byzantine_failures?: number | undefined;
  readonly byzantine_quorums?: QuorumSizesRequest['byzantineQuorums'];
  readonly reads?: string | undefined;
  readonly writes?: string | undefined;
  readonly construction?: ConstructionName | undefined;
  readonly shape?: number[] | undefined;
  readonly search?: boolean;
  readonly node_availability?: number | undefined;
  readonly durability?: { readonly copies: number } | undefined;
}

export interface SurvivalRequest extends Deployment, SurvivalRequirements, GenericQuorums {}

export function survivalRequest(deployment: Deployment, requirements: SurvivalRequirements = {}): SurvivalRequest {
  return { fault_model: 'crash', ...deployment, ...requirements };
}
