/** Decides which further losses a cluster survives, starting from the nodes that are already down or behind. */
import type { NodeState } from '../../engines/audit/cluster.ts';
import { marginOf } from '../../engines/audit/conditions.ts';
import { isSatisfied } from '../../engines/quorum/expressions/expression.ts';
import { plural } from '../../kernel/format.ts';
import type { CurrentState } from '../../runtime/schemas/cluster.ts';
import { availabilityOfGroups, lostNodes, statesOf, withDown } from './current-state.ts';
import type { QuorumStructure } from './describe-structure.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import {
  type Domain,
  type DomainKind,
  domainKind,
  domainsOf,
  requiredFailures,
  requiredKinds,
} from './requirements.ts';

type Cluster = Pick<QuorumModel, 'system' | 'product'>;

export interface OutageFindings {
  readonly model: QuorumModel;
  readonly structure: QuorumStructure;
  /** Present if the request lists nodes that are down or behind. */
  readonly now: CurrentState | undefined;
}

/** `minimum_resilience` constrains only the search, so it is no requirement on an outage. */
export function failuresToSurvive(request: SurvivalRequest, { model, now }: OutageFindings): number {
  return Math.max(now === undefined ? (model.requestedTolerance ?? 0) : 0, requiredFailures(request));
}

export interface RequiredLoss {
  /** A `site` is the domain that `resilience.zones` counts; a `domain` is a host in it, or a region around it. */
  readonly kind: 'failures' | 'site' | 'domain';
  readonly count?: number;
  readonly domain?: DomainKind;
  /** A noun phrase, e.g. "1 more failure". */
  readonly loss: string;
  /** Undefined if the budget ran out. */
  readonly holds: boolean | undefined;
}

/** Lists the losses that `survive` and `failure_tolerance` require, each with its outcome. */
export function requiredLosses(request: SurvivalRequest, findings: OutageFindings): RequiredLoss[] {
  const count = failuresToSurvive(request, findings);
  const [failure, loss] = findings.now === undefined ? ['failure', 'loss'] : ['more failure', 'further loss'];
  const losses: (RequiredLoss | false)[] = [
    count > 0 && {
      kind: 'failures',
      count,
      loss: plural(count, failure),
      holds: survivesFailures(count, request, findings),
    },
    ...requiredKinds(request).map((kind): RequiredLoss | false => {
      const holds = survivesKind(kind, request, findings.model);
      const name = kind === 'zone' ? domainKind(request) : kind;
      const isSite = name === domainKind(request);
      return (
        holds !== undefined && {
          kind: isSite ? 'site' : 'domain',
          domain: kind,
          loss: `the ${loss} of any ${name}`,
          holds,
        }
      );
    }),
  ];
  return losses.filter((each) => each !== false);
}

/** Returns undefined if the budget ran out. */
export function survivesFailures(
  count: number,
  request: SurvivalRequest,
  { model: { system, product }, structure, now }: OutageFindings,
): boolean | undefined {
  // The tolerance with all nodes up includes the Byzantine limit, which further_failures lacks.
  const limits = [structure.failure_tolerance, ...(now === undefined ? [] : [now.further_failures])];
  if (limits.some((limit) => limit !== undefined && limit < count)) return false;
  if (product !== undefined && !keepsCopy(product, statesOf(system, request), count)) return false;
  return limits.includes(undefined) ? undefined : true;
}

/** A replica that is behind can keep a group available after its last up-to-date copy fails. */
export function keepsCopy(
  { rulesWith }: Pick<ProductModel, 'rulesWith'>,
  states: readonly NodeState[],
  failures: number,
): boolean {
  const lost = lostNodes(states);
  return rulesWith(states)
    .groups.flatMap(({ conditions }) => conditions)
    .every((condition) => !condition.effects.includes('loses_data') || marginOf(condition, lost) >= failures);
}

/** The verdict, the checks and the summary ask the same question, which costs one run of the rules per domain. */
const survivalByRules = new WeakMap<object, Map<string, boolean>>();

/** Returns undefined if no node is in a domain of that kind. */
export function survivesKind(kind: DomainKind, request: SurvivalRequest, model: Cluster): boolean | undefined {
  const domains = domainsOf(kind, model.system, request);
  if (domains.length === 0) return undefined;
  const states = statesOf(model.system, request);
  const known = survivalByRules.get(model.product?.rulesWith ?? model.system) ?? new Map<string, boolean>();
  survivalByRules.set(model.product?.rulesWith ?? model.system, known);
  const key = JSON.stringify([states, domains]);
  const survives = known.get(key) ?? survivesEach(model, states, domains);
  known.set(key, survives);
  return survives;
}

/** Takes down one domain at a time, in addition to the outage in `states`. */
export function survivesEach(
  { system, product }: Cluster,
  states: readonly NodeState[],
  domains: readonly Domain[],
): boolean {
  return domains.every((domain) => {
    const after = withDown(states, domain);
    if (product === undefined)
      return [system.reads, system.writes].every((side) => isSatisfied(side, (node) => after[node] === 'up'));
    const { reads, writes, up_to_date_copy: hasCopy = true } = availabilityOfGroups(product, after);
    return reads && writes && hasCopy;
  });
}
