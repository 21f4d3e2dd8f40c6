/** The properties that decide the verdict on a quorum system, and the checks that the result lists. */

import { plural } from '../../kernel/format.ts';
import type { Text } from '../../kernel/text.ts';
import { describeSingleFailure, fatalSites } from './describe-outage.ts';
import { describeTolerance } from './describe-sizes.ts';
import {
  type OutageFindings,
  type RequiredLoss,
  requiredLosses,
  survivesFailures,
  survivesKind,
} from './further-losses.ts';
import { confirmedSurvival } from './placement-requirements.ts';
import { obstacleOf, productChangeOf } from './product-change.ts';
import type { SurvivalRequest } from './request.ts';
import { domainKind, impliesFailure, requiredKinds } from './requirements.ts';

export interface SurvivalFindings extends OutageFindings {
  /** For `no_write_loss`; undefined if not requested or not modeled. */
  readonly keepsWrites: boolean | undefined;
}

export interface Property {
  readonly kind: 'change' | 'intersection' | 'byzantine' | RequiredLoss['kind'] | 'writes' | 'outage' | 'strategy';
  /** A noun phrase, e.g. "quorum intersection". */
  readonly name: string;
  /** Undefined if the budget ran out first. */
  readonly holds: boolean | undefined;
  /** States the result after "The cluster", e.g. "survives 1 failure". Absent if the answer states it in another way. */
  readonly predicate?: Text | undefined;
}

export function propertiesOf(request: SurvivalRequest, findings: SurvivalFindings): Property[] {
  const { now, keepsWrites } = findings;
  const change = productChangeOf(request);
  const properties: readonly (Property | false)[] = [
    change !== undefined && {
      kind: 'change',
      name: 'the change in one step',
      holds: change.isOneStep && obstacleOf(change, now) === undefined,
    },
    ...intersectionProperties(request, findings),
    ...requiredLosses(request, findings).map((loss) => ({
      kind: loss.kind,
      name: `tolerance of ${loss.loss}`,
      holds: loss.holds,
      predicate: loss.holds ? describeSurvival(loss, request, findings) : describeUnmetLoss(loss, request, findings),
    })),
    keepsWrites !== undefined && {
      kind: 'writes',
      name: 'durability of acknowledged writes',
      holds: keepsWrites,
      predicate: `${keepsWrites ? 'loses no' : 'can lose an'} acknowledged write${impliesFailure(request) ? ' if one node fails' : ''}`,
    },
    now !== undefined && {
      kind: 'outage',
      name: 'availability with the given nodes down',
      holds: now.reads && now.writes && now.up_to_date_copy !== false,
      predicate: now.up_to_date_copy === false ? 'can lack an up-to-date copy of some data' : undefined,
    },
  ];
  return properties.filter((property) => property !== false);
}

function intersectionProperties(request: SurvivalRequest, { model, structure, now }: SurvivalFindings): Property[] {
  const { read_write: readWrite, byzantine } = structure.intersection;
  const { allowsSplitBrain = false, siteGroups } = model.product?.rules ?? {};
  const asksAboutOutage = now !== undefined || (request.survive ?? []).length > 0 || request.no_write_loss;
  const clients = siteGroups === undefined ? '' : ' for the clients of each site';
  const overlap = readWrite.holds
    ? `has read and write quorums that always intersect${clients}`
    : 'can return stale reads, because its read and write quorums do NOT always intersect';
  const faulty = plural(model.byzantineFaults, 'Byzantine node');
  const properties: readonly (Property | false)[] = [
    // Stale reads are a choice in a product, so they do not decide a question about its outage.
    (model.product === undefined || !asksAboutOutage || readWrite.holds !== false) && {
      kind: 'intersection',
      name: 'quorum intersection',
      holds: !allowsSplitBrain && readWrite.holds,
      predicate: allowsSplitBrain ? 'allows split brain' : model.isLed === true ? undefined : overlap,
    },
    model.byzantineFaults > 0 && {
      kind: 'byzantine',
      name: 'Byzantine quorum intersection',
      holds: byzantine.holds,
      predicate: byzantine.holds
        ? `has quorums that overlap enough for ${faulty}`
        : `has two quorums that share fewer than ${byzantine.required} nodes, too few for ${faulty}`,
    },
  ];
  return properties.filter((property) => property !== false);
}

function describeSurvival(
  { loss, domain }: RequiredLoss,
  request: SurvivalRequest,
  findings: SurvivalFindings,
): string {
  if (domain === undefined || domain === 'zone' || confirmedSurvival(domain, request, findings) === true)
    return `survives ${loss}`;
  return `survives ${loss} if no two ${domain === 'host' ? 'nodes' : `${domainKind(request)}s`} share one`;
}

function describeUnmetLoss(
  { kind, loss, domain, count = 0 }: RequiredLoss,
  request: SurvivalRequest,
  findings: SurvivalFindings,
): string {
  const { failure_tolerance: tolerance = count, resilience } = findings.structure;
  if (findings.now !== undefined) return `does not meet the requirement to survive ${loss}`;
  // A fatal site is also fatal as a part of its region.
  const isAboutSites = kind === 'site' || (domain === 'region' && request.sites !== undefined);
  if (isAboutSites && resilience.zones === 0) return `does not survive the loss of ${fatalSites(request, findings)}`;
  if (tolerance >= count) return `does not survive ${loss}`;
  const isStoppedByOne = tolerance === 0 && findings.model.byzantineFaults === 0;
  return `does not survive ${loss} (${isStoppedByOne ? describeSingleFailure(findings) : `it ${describeTolerance(findings)}`})`;
}

/** Names each property with its own outcome, including those that the caller did not ask for. */
export function checksOf(request: SurvivalRequest, findings: SurvivalFindings): Record<string, boolean> {
  const { model, structure, now } = findings;
  const requested = (now === undefined ? model.requestedTolerance : request.failure_tolerance) ?? 0;
  const checks = {
    quorums_intersect: model.isLed === true ? undefined : structure.intersection.read_write.holds,
    survives_node_loss: survivesFailures(1, request, findings),
    survives_requested_failures: requested === 0 ? undefined : survivesFailures(requested, request, findings),
    [`survives_${domainKind(request)}_loss`]: survivesZoneLoss(request, findings),
    ...Object.fromEntries(
      requiredKinds(request)
        .filter((kind) => kind !== 'zone')
        .map((kind) => [`survives_${kind}_loss`, confirmedSurvival(kind, request, findings)]),
    ),
    safe_in_one_step: model.membership?.one_step_is_safe,
    available_now: now?.reads && now.writes,
    keeps_acknowledged_writes:
      now?.may_lose_writes === true || now?.up_to_date_copy === false ? false : findings.keepsWrites,
  };
  return Object.fromEntries(
    Object.entries(checks).flatMap(([name, holds]) => (holds === undefined ? [] : [[name, holds]])),
  );
}

/** Undefined without zones. Where clients use only their own site, the other sites must keep serving theirs. */
export function survivesZoneLoss(
  request: SurvivalRequest,
  { model, structure, now }: SurvivalFindings,
): boolean | undefined {
  const { zones } = structure.resilience;
  if (zones === undefined) return undefined;
  return (now ?? model.product?.rules.siteLoss) === undefined ? zones > 0 : survivesKind('zone', request, model);
}
