/** Withholds `holds` for the loss of a host, zone or region while the request does not show which nodes share one. */

import { arg, type Text, text } from '../../kernel/text.ts';
import type { Requirement } from '../../kernel/verdict.ts';
import { type OutageFindings, survivesKind } from './further-losses.ts';
import type { SurvivalRequest } from './request.ts';
import { type DomainKind, domainNames, requiredKinds } from './requirements.ts';
import { keepsWrites } from './write-loss.ts';

const REMEDIES: Readonly<Record<DomainKind, Text>> = {
  zone: text`set ${arg('sites')}, or a zone on each node`,
  host: text`set a host on each node, or ${arg('survive', ['node'])} if no two nodes share a host`,
  region: text`name the regions in ${arg('sites')}, or set a region on each node`,
};

export function requirePlacement(request: SurvivalRequest, findings: OutageFindings): Requirement[] {
  return requiredKinds(request).map((kind) => ({
    isMet: isPlaced(kind, request, findings),
    missing: `Surviving a ${kind} cannot be confirmed while a node has no ${kind}`,
    remedy: REMEDIES[kind],
  }));
}

/** Undefined if the cluster survives the known part of each domain, but a domain may be larger. */
export function confirmedSurvival(
  kind: DomainKind,
  request: SurvivalRequest,
  findings: OutageFindings,
): boolean | undefined {
  const survives = survivesKind(kind, request, findings.model);
  return survives === true && !isPlaced(kind, request, findings) ? undefined : survives;
}

function isPlaced(kind: DomainKind, request: SurvivalRequest, { model, structure }: OutageFindings): boolean {
  const hasZones = model.system.nodes.every(({ zone }) => zone !== undefined);
  if (kind === 'zone') return hasZones;
  if (!domainNames(kind, model.system, request).includes(undefined)) return true;
  // A host lies within one zone, so the hosts do not matter to a cluster that survives any zone.
  const forZones: SurvivalRequest = { ...request, survive: ['zone'] };
  return (
    kind === 'host' &&
    hasZones &&
    request.nodes?.some(({ host, zone, rack }) => host !== undefined && (zone ?? rack) === undefined) !== true &&
    survivesKind('zone', request, model) === true &&
    (!request.no_write_loss || keepsWrites(forZones, model, structure) === true)
  );
}
