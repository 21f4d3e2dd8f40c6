/** Reports without a quorum system: for an unmodeled product or setting, or settings that need missing replicas. */

import { findProduct, productById, replicationPremises } from '../../src/catalog/products/catalog.ts';
import type { DecisiveSetting } from '../../src/catalog/products/decisive-settings.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { declined, type Verdict, violated, type WithVerdict } from '../../src/kernel/verdict.ts';
import type { Draw } from '../../src/runtime/registry/define-tool.ts';
import { modelOf } from './build-model.ts';
import { nodesOfRequest } from './nodes.ts';
import { drawCluster } from './picture/draw-cluster.ts';
import { DEFAULT_NODE_COUNT } from './product-model.ts';
import { baseOfVariant, isOutsideModel } from './product-rules.ts';
import { topicsOf } from './requirements.ts';
import type { AnyQuorumReport, QuorumRequest } from './schema.ts';
import { describeDecisive, suggestSpelling, unmodeledSettings } from './unmodeled-settings.ts';

type Report = WithVerdict<Omit<AnyQuorumReport, 'reproduce'>> & { readonly draw: Draw };

/** States no outcome, because a majority is the wrong rule for many products. Returns undefined for other requests. */
export function unmodeledReport(request: QuorumRequest): Report | undefined {
  const { system } = request;
  if (system === undefined || !isOutsideModel(system)) return undefined;
  const base = baseOfVariant(system);
  const generic = text`For a majority, repeat the call without ${arg('system')} and ${arg('settings')}. Otherwise, add the rule as ${arg('reads')} and ${arg('writes')}, e.g. "n1 + n2" for either node or "n1 * n2" for both.`;
  const verdict = declined({
    outcome: `${system} is not modeled, so there is no verdict, and nothing was computed for it.`,
    remedy:
      base === undefined
        ? generic
        : text`If it replicates and fails over like plain ${base.title}, repeat the call with ${arg('system', base.id)}.`,
    conditions: [
      'Its manual must say how many replicas each item has, which members vote, how many replicas a read and a write need, and whether failover depends on a coordination service.',
    ],
    nextSteps: base && [generic],
  });
  return { ...verdict, ...fieldsWithoutQuorums(request) };
}

/** States no outcome, not even a conditional one, because the unmodeled setting may reverse it. */
export function unmodeledSettingsReport(request: QuorumRequest): Report | undefined {
  const product = request.system === undefined ? undefined : findProduct(request.system, 'replication');
  if (product === undefined) return undefined;
  const { decisive } = unmodeledSettings(request, topicsOf(request));
  if (decisive.length === 0) return undefined;
  const model = attempt(() => modelOf(request));
  // The handler reports invalid input.
  if (!model.ok && model.failure.code !== 'quorum/infeasible') return undefined;
  const modeled = product.settings.map(({ name }) => name);
  const verdict = declined({
    outcome: `${describeDecisive(decisive)}, so there is no verdict, and nothing was computed.`,
    remedy: suggestSpelling(decisive) ?? remedyFor(decisive, product.id),
    facts: modeled.length === 0 ? [] : [`The modeled settings are: ${modeled.join(', ')}.`],
  });
  return { ...verdict, ...fieldsWithoutQuorums(request) };
}

function remedyFor(decisive: readonly DecisiveSetting[], productId: string): Text {
  const pronoun = decisive.length === 1 ? 'it' : 'them';
  if (decisive.every(({ topic }) => topic === 'roles'))
    return text`Repeat the call without ${pronoun}, and list each member in ${arg('nodes')} with its role, votes or priority.`;
  const manual = productById(productId).configuration?.source ?? 'the manual';
  return `Repeat the call without ${pronoun} for the default behavior, and look up the difference in ${manual}.`;
}

/** Returns undefined unless the settings need more replicas than the cluster has. */
export function unavailableReport(request: QuorumRequest): Report | undefined {
  const model = request.system === undefined ? undefined : attempt(() => modelOf(request));
  if (model?.ok !== false || model.failure.code !== 'quorum/infeasible' || model.failure.path !== 'settings')
    return undefined;
  const { message, expected: formula = '', nextStep } = model.failure;
  const nodes = nodesOfRequest(request)?.length ?? DEFAULT_NODE_COUNT;
  const isDefault = Object.keys(request.settings ?? {}).length === 0 && request.replication_factor === undefined;
  const outcome = `For ${request.system}${isDefault ? ' with the default settings' : ''}, ${message}. Replication: ${formula}.`;
  return {
    ...violated({ outcome, remedy: nextStep, basis: 'proof', exercised: { nodes } }),
    ...fieldsWithoutQuorums(request),
    node_count: nodes,
    formula,
    draw: drawCluster(() => 'requests fail even with every node up'),
    checks: { available_now: false },
    failure_tolerance: 0,
    premises: replicationPremises(request.system),
  };
}

export function fieldsWithoutQuorums(request: QuorumRequest): Omit<Report, keyof Verdict> {
  return {
    checks: {},
    node_count: nodesOfRequest(request)?.length ?? request.replication_factor ?? DEFAULT_NODE_COUNT,
    formula: 'not modeled',
    evidence: [],
    references: [],
    draw: drawCluster(() => 'nothing was computed'),
  };
}
