/** Finds the omitted settings that decide the answer, by repeating the analysis with a product's common alternatives. */

import { formatSettings } from '../../catalog/products/settings.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { plural } from '../../kernel/format.ts';
import type { Outcome } from '../deciding-settings.ts';
import { availabilityOfGroups, statesOf } from './current-state.ts';
import { keepsCopy, survivesKind } from './further-losses.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { type DomainKind, domainsOf, requiredFailures, requiredKinds } from './requirements.ts';
import { productKeepsWrites } from './write-loss.ts';

export interface DecidingDefault {
  readonly assumed: SettingValues;
  /** The other values. */
  readonly settings: SettingValues;
  /** A clause with the other values and their outcome. */
  readonly otherwise: string;
  /** True if the request is met with only one of the two sets of values. */
  readonly changesResult: boolean;
}

/** Each site costs one evaluation of all the rules. */
const SITES_MAX = 20;

/** `stated` are the settings for which the answer already gives the outcome of each value. */
export function decidingDefaults(
  model: QuorumModel,
  request: SurvivalRequest,
  stated: readonly string[] = [],
): DecidingDefault[] {
  const { system, product } = model;
  if (product === undefined || product.alternatives.length === 0) return [];
  const actual = outcomeOf(system, product, request);
  const isInvalid = product.rules.requires?.some(({ isMet }) => !isMet) === true;
  return product.alternatives.flatMap(({ settings, proviso }) => {
    if (Object.keys(settings).some((name) => stated.includes(name))) return [];
    const { clause, passes } = outcomeOf(
      system,
      { ...product, rulesWith: product.rulesWithSettings(settings) },
      request,
    );
    // The other settings do not work with the product's default, so the deployment probably overrides it.
    const isNeeded = passes && isInvalid && Object.keys(settings).some((name) => name in product.defaulted);
    if (clause === actual.clause && passes === actual.passes && !isNeeded) return [];
    return {
      assumed: Object.fromEntries(Object.entries(product.settings).filter(([name]) => name in settings)),
      settings,
      otherwise: `with ${formatSettings(settings)}, ${clause}${proviso === undefined ? '' : `, provided that ${proviso}`}`,
      changesResult: passes !== actual.passes,
    };
  });
}

export function outcomeOf(system: QuorumSystem, product: ProductModel, request: SurvivalRequest): Outcome {
  const { clause, passes } = availabilityOutcome(system, product, request);
  const isKept = request.no_write_loss ? productKeepsWrites(request, system, product) : undefined;
  if (isKept === undefined) return { clause, passes };
  return { clause: `${clause}, and ${isKept ? 'no' : 'an'} acknowledged write can be lost`, passes: passes && isKept };
}

function availabilityOutcome(system: QuorumSystem, product: ProductModel, request: SurvivalRequest): Outcome {
  const states = statesOf(system, request);
  const {
    reads,
    writes,
    further_failures: tolerance = 0,
    up_to_date_copy: hasCopy = true,
  } = availabilityOfGroups(product, states);
  if (!reads || !writes)
    return { clause: `${reads ? 'writes' : writes ? 'reads' : 'reads and writes'} can stop`, passes: false };
  if (!hasCopy) return { clause: 'some data can lack an up-to-date copy', passes: false };
  const survives = (each: DomainKind): boolean => survivesKind(each, request, { system, product }) !== false;
  const kinds = requiredKinds(request);
  const [kind] = kinds;
  const failures = requiredFailures(request);
  const passes =
    tolerance >= failures && (failures === 0 || keepsCopy(product, states, failures)) && kinds.every(survives);
  if (states.some((state) => state !== 'up')) {
    const further = passes ? ', also after the required further loss' : ', but not after the required further loss';
    return { clause: `reads and writes continue${failures > 0 || kind !== undefined ? further : ''}`, passes };
  }
  const sites = domainsOf(kind ?? 'zone', system, request);
  const overall = `the cluster survives ${plural(tolerance, 'failure')}`;
  if (sites.length <= 1 || (kind === undefined && sites.length > SITES_MAX)) return { clause: overall, passes };
  const site = kind === undefined || kind === 'zone' ? 'site' : kind;
  const siteClause = survives(kind ?? 'zone') ? ` or the loss of any ${site}` : `, and losing one ${site} can stop it`;
  return { clause: `${overall}${siteClause}`, passes };
}
