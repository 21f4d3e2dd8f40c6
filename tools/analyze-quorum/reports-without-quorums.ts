/** Reports without a quorum system: for a declined request, or for settings that need missing replicas. */

import { replicationPremises } from '../../src/catalog/products/catalog.ts';
import { DEFAULT_NODE_COUNT } from '../../src/deployment/members.ts';
import { drawCluster } from '../../src/deployment/picture/draw-cluster.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import { nodesOfRequest } from '../../src/deployment/survival/nodes.ts';
import { needsMoreReplicas } from '../../src/deployment/survival/verdict.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { type Verdict, violated, type WithVerdict } from '../../src/kernel/verdict.ts';
import type { Draw } from '../../src/runtime/registry/define-tool.ts';
import type { AnyQuorumReport, QuorumRequest } from './schema.ts';

export type ReportWithoutQuorums = WithVerdict<Omit<AnyQuorumReport, 'reproduce'>> & { readonly draw: Draw };

/** Returns undefined unless the settings need more replicas than the cluster has. */
export function unavailableReport(request: QuorumRequest): ReportWithoutQuorums | undefined {
  const model = request.product === undefined ? undefined : attempt(() => modelOf(request));
  if (model?.ok !== false || !needsMoreReplicas(model.failure)) return undefined;
  const { message, expected: formula = '', nextStep } = model.failure;
  const nodes = nodesOfRequest(request)?.length ?? DEFAULT_NODE_COUNT;
  const isDefault = request.product?.isTypical === true && request.replication_factor === undefined;
  const outcome = `For ${request.product?.name}${isDefault ? ' with the default settings' : ''}, ${message}. Replication: ${formula}.`;
  return {
    ...violated({ outcome, remedy: nextStep, basis: 'proof', exercised: { nodes } }),
    ...fieldsWithoutQuorums(request),
    node_count: nodes,
    formula,
    draw: drawCluster(() => 'requests fail even with every node up'),
    checks: { available_now: false },
    failure_tolerance: 0,
    premises: replicationPremises(request.product?.id),
  };
}

export function fieldsWithoutQuorums(request: QuorumRequest): Omit<ReportWithoutQuorums, keyof Verdict> {
  return {
    checks: {},
    node_count: nodesOfRequest(request)?.length ?? request.replication_factor ?? DEFAULT_NODE_COUNT,
    formula: 'not modeled',
    evidence: [],
    references: [],
    draw: drawCluster(() => 'nothing was computed'),
  };
}
