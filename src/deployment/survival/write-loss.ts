/** Decides whether an acknowledged write can be only on the nodes that an outage takes down. */
import type { ProductRules } from '../../catalog/products/replication.ts';
import type { Condition, Effect, NodeState } from '../../engines/audit/cluster.ts';
import { marginOf } from '../../engines/audit/conditions.ts';
import { isSatisfied } from '../../engines/quorum/expressions/expression.ts';
import { beforeOutage, lostNodes, statesOf, withDown } from './current-state.ts';
import type { QuorumStructure } from './describe-structure.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { impliesFailure, requiredDomains, requiredFailures } from './requirements.ts';

/** Covers every outage that the request names. Undefined if the model does not say where a write is stored. */
export function keepsWrites(
  request: SurvivalRequest,
  { system, product }: QuorumModel,
  structure: QuorumStructure,
): boolean | undefined {
  if (product !== undefined) return productKeepsWrites(request, system, product);
  const states = statesOf(system, request);
  const losses = [[...states.keys()].filter((node) => states[node] === 'down'), ...requiredDomains(system, request)];
  return (
    structure.write_quorums.smallest > failuresOf(request) &&
    losses.every((lost) => !isSatisfied(system.writes, (node) => lost.includes(node)))
  );
}

export function productKeepsWrites(
  request: SurvivalRequest,
  system: QuorumModel['system'],
  { rulesWith }: Pick<ProductModel, 'rulesWith'>,
): boolean | undefined {
  const survives = (conditions: readonly Condition[], after: readonly NodeState[], failures = 0): boolean => {
    const lost = lostNodes(after);
    return conditions.every((condition) => marginOf(condition, lost) >= failures);
  };
  const states = statesOf(system, request);
  const current = lossConditions(rulesWith(states));
  const failures = failuresOf(request);
  const healthy = rulesWith([]);
  const isKept =
    survives(lossConditions(rulesWith(beforeOutage(states))), states) &&
    (failures === 0 || survives(current, states, failures)) &&
    requiredDomains(system, request).every((domain) => survives(current, withDown(states, domain)));
  return isKept && !statesCopies(healthy) ? undefined : isKept;
}

function failuresOf(request: SurvivalRequest): number {
  return impliesFailure(request) ? 1 : requiredFailures(request);
}

export function lossConditions({ groups, guaranteedCopies }: ProductRules): Condition[] {
  return [
    ...groups
      .flatMap(({ conditions }) => conditions)
      .filter(({ effects }) => effects.includes('may_lose_writes') || effects.includes('loses_data')),
    ...(guaranteedCopies === undefined ? [] : [guaranteedCopies]),
  ];
}

/** True if every group with data says how many copies an acknowledged write has. */
function statesCopies({ groups, guaranteedCopies }: ProductRules): boolean {
  const has = (conditions: readonly Condition[], effect: Effect): boolean =>
    conditions.some(({ effects }) => effects.includes(effect));
  const stores = groups.filter(({ conditions }) => has(conditions, 'loses_data'));
  return (
    guaranteedCopies !== undefined ||
    (stores.length > 0 && stores.every(({ conditions }) => has(conditions, 'may_lose_writes')))
  );
}
