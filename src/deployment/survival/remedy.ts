/**
 * Finds the remedies for an outage or an unmet requirement. A remedy is a changed request, and is suggested only if its
 * analysis holds. The search tries settings (placement before more replicas), then roles, then other sites, and adds
 * nodes last.
 */

import { USUAL_FACTOR } from '../../catalog/products/placement.ts';
import { isModeled, readProductSettings, translateSettings } from '../../catalog/products/settings.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import { intersections } from '../../engines/quorum/intersections/intersection.ts';
import { stepBudget } from '../../kernel/budget.ts';
import { attempt } from '../../kernel/failure.ts';
import { changeSettings, type DeployedProduct } from '../deployment.ts';
import { minimize } from '../minimize.ts';
import { outcomeOf } from './alternatives.ts';
import { modelOf } from './build-model.ts';
import { statesOf } from './current-state.ts';
import { type OutageFindings, survivesEach } from './further-losses.ts';
import { additions, type ChangedLayout, onePerSite, roleChanges, spreadLayout } from './layout-changes.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { hasOutage, impliesFailure, requiredKinds, topicsOf } from './requirements.ts';

/** `request` is the caller's, with the change and the settings applied. */
export interface Remedy extends ChangedLayout {
  readonly settings: SettingValues;
}

export interface Remedies {
  /** Ends the outage: the names in `down` of which any one, or else all, must return. */
  readonly recovery?: { readonly names: readonly string[]; readonly isAnyEnough: boolean } | undefined;
  /** Meets the requirements, in the same outage. */
  readonly prevention?: Remedy | undefined;
  /** Survives the loss of any site. */
  readonly placement?: Remedy | undefined;
}

/** Returns true if the tool's verdict on the request is `holds`. */
type Holds = (request: SurvivalRequest) => boolean;

/** Each candidate costs one evaluation of all the rules. */
const NODES_MAX = 30;
const FACTORS = [3, 4, 5, 7];
/** Settings that must grow with the replication factor. */
const COPY_COUNT = /replication.factor$|^ensemble_size$/;
const INTERSECTION_STEPS = 100_000;

export function findRemedies(request: SurvivalRequest, findings: OutageFindings, holds: Holds): Remedies {
  const { model } = findings;
  // A search designs its own quorums, and would run again for each candidate.
  if (model.membership !== undefined || request.search) return {};
  const isSmall = model.system.nodes.length <= NODES_MAX;
  return {
    recovery: isSmall ? recoveryOf(request, findings, holds) : undefined,
    prevention: isSmall ? preventionOf(request, findings, holds) : undefined,
    placement: placementOf(request, findings, holds),
  };
}

function recoveryOf(request: SurvivalRequest, { model, now }: OutageFindings, holds: Holds): Remedies['recovery'] {
  if (now === undefined || (now.reads && now.writes)) return undefined;
  const { down = [] } = request;
  const after = (restored: readonly string[]): SurvivalRequest => ({
    ...request,
    ...(model.isSizeAssumed === true && { node_count: model.system.nodes.length }),
    down: down.filter((id) => !restored.includes(id)),
  });
  const resumes = (restored: readonly string[]): boolean =>
    survivesEach(model, statesOf(model.system, after(restored)), [[]]);
  // Fewer nodes may end the outage only under an assumed setting, or leave a requirement unmet.
  const meetsRequest = (restored: readonly string[]): boolean => resumes(restored) && holds(after(restored));
  // If the healthy cluster fails the request too, only the prevention can meet it.
  const suffices = [meetsRequest, resumes].find((test) => test(down));
  if (suffices === undefined) return undefined;
  const sufficient = down.filter((id) => suffices([id]));
  return { names: sufficient.length > 0 ? sufficient : minimize(down, suffices), isAnyEnough: sufficient.length > 0 };
}

/** Returns undefined if the cluster survives the loss of any site already. */
export function placementOf(
  given: SurvivalRequest,
  { model, structure }: OutageFindings,
  holds: Holds,
): Remedy | undefined {
  if (structure.resilience.zones !== 0) return undefined;
  const survive = [...new Set([...(given.survive ?? []), 'zone' as const])];
  const request = { ...withFixedSize(given, model), down: undefined, behind: undefined, survive };
  const passes = (candidate: SurvivalRequest): boolean => passesRules(candidate, false) && holds(candidate);
  const { siteRemedy, siteLoss } = model.product?.rules ?? {};
  if (siteRemedy === undefined) {
    const layout = spreadLayout(request, model);
    if (layout !== undefined) return withRecommended(layout, passes);
    const settings = placementSettings(request);
    const changed = changeSettings(request, settings);
    const isEnough = Object.keys(settings).length > 0 && passes(changed);
    return isEnough ? { request: changed, change: { kind: 'none' }, settings } : undefined;
  }
  const changed = changeSettings(request, siteRemedy.settings);
  const remedy =
    siteLoss === undefined ? withRecommended({ request: changed, change: { kind: 'none' } }, passes) : undefined;
  return remedy && { ...remedy, settings: { ...siteRemedy.settings, ...remedy.settings } };
}

/** Returns undefined if the request needs no change, or if none is found. */
function preventionOf(given: SurvivalRequest, findings: OutageFindings, holds: Holds): Remedy | undefined {
  const { model } = findings;
  // An invalid configuration has its own remedy, unless a default may be its cause.
  const { rules, defaulted = {} } = model.product ?? {};
  if (rules?.requires?.some(({ isMet }) => !isMet) && Object.keys(defaulted).length === 0) return undefined;
  const explicit = withFixedSize(given, model);
  const tolerant = { ...explicit, failure_tolerance: given.failure_tolerance ?? Number(!hasOutage(given)) };
  // A cluster without a failover can keep its writes, although no change makes it survive a failure.
  return (
    changeFor(tolerant, findings, holds) ?? (impliesFailure(given) ? changeFor(explicit, findings, holds) : undefined)
  );
}

function changeFor(request: SurvivalRequest, { model, now }: OutageFindings, holds: Holds): Remedy | undefined {
  const needsIntersection = !hasOutage(request) || intersects(model);
  const isMet =
    model.product === undefined
      ? (now === undefined || (now.reads && now.writes)) && model.missingNodes === undefined
      : passesRules(request, needsIntersection);
  if (isMet) return undefined;
  const passes = (candidate: SurvivalRequest): boolean => passesRules(candidate, needsIntersection) && holds(candidate);
  for (const layout of layoutsOf(request, model, (each) => withRecommended(each, passes) !== undefined)) {
    const remedy = withRecommended(layout, passes);
    if (remedy !== undefined) return remedy;
  }
  return undefined;
}

/** Yields the smallest change first. */
function* layoutsOf(
  request: SurvivalRequest,
  model: QuorumModel,
  works: (layout: ChangedLayout) => boolean,
): Generator<ChangedLayout> {
  const { product } = request;
  if (product !== undefined) {
    yield { request, change: { kind: 'none' } };
    yield* roleChanges(request, model, works);
  }
  const spread =
    hasOutage(request) || requiredKinds(request).includes('region') ? spreadLayout(request, model) : undefined;
  if (spread !== undefined) yield spread;
  const thinned = hasOutage(request) ? undefined : onePerSite(request, model);
  if (thinned !== undefined) yield thinned;
  // Settings that the analysis dropped, such as those of autopilot, may have produced the present voters.
  const isSizeUncertain = product?.voterRemoval !== undefined && Object.keys(product.otherSettings).length > 0;
  if (product === undefined ? model.missingNodes !== undefined : !isSizeUncertain) yield* additions(request, model);
}

/** Fixes the size, and a replication factor that would otherwise grow with it. */
function withFixedSize(given: SurvivalRequest, { system, product: modeled }: QuorumModel): SurvivalRequest {
  const { product } = given;
  if (product === undefined) return given;
  const count = system.nodes.length;
  // If the answer assumes the product's default, a remedy must state the factor that it needs.
  const assumed = assumedFactor(product, count);
  const isSet = Object.keys(assumed).some((name) => name in product.stated || modeled?.defaulted[name] !== undefined);
  return { ...changeSettings(given, isSet ? {} : assumed), node_count: count, replication_factor: undefined };
}

/** An unknown replication factor is 0, and would grow with the cluster. Existing data does not gain replicas that way. */
function assumedFactor(product: DeployedProduct, nodeCount: number): SettingValues {
  if (nodeCount >= USUAL_FACTOR) return {};
  const factor = translateSettings(product, { replication_factor: nodeCount });
  const defaults = readProductSettings(product, {});
  return Object.keys(factor).every((name) => defaults[name] === 0) ? factor : {};
}

/** Completes the layout with a minimal set of the product's recommended settings. */
function withRecommended({ request, change }: ChangedLayout, passes: Holds): Remedy | undefined {
  type Entries = readonly (readonly [string, SettingValues[string]])[];
  const apply = (entries: Entries): SurvivalRequest => changeSettings(request, Object.fromEntries(entries));
  const suffices = (entries: Entries): boolean => {
    // The product rejects a value outside its range.
    const changed = attempt(() => apply(entries));
    return changed.ok && passes(changed.value);
  };
  const sets = candidateSettings(request).map((settings): Entries => Object.entries(settings));
  // A single setting can pass where its whole set asks for more nodes than there are.
  const singles = (sets[0] ?? []).map((entry) => [entry]);
  const sufficient = [[], ...singles, ...sets].find(suffices);
  if (sufficient === undefined) return undefined;
  const needed = sufficient.length > 1 ? minimize(sufficient, suffices) : sufficient;
  return { request: apply(needed), change, settings: Object.fromEntries(needed) };
}

/** Empty without sites. */
function placementSettings(request: SurvivalRequest): SettingValues {
  const hasSites = topicsOf(request).includes('placement');
  const placements = request.product?.alternatives?.filter(({ isPlacement }) => isPlacement && hasSites) ?? [];
  return Object.assign({}, ...placements.map(({ settings }) => settings));
}

/** The settings for placement and the recommended ones, then the same with each replication factor that fits the nodes. */
export function candidateSettings(request: SurvivalRequest): SettingValues[] {
  const { product } = request;
  if (product === undefined) return [];
  const nodes = request.node_count ?? 0;
  const recommended = { ...placementSettings(request), ...product.recommended };
  if (!isModeled(product, 'replication_factor')) return [recommended];
  const names = ['replication_factor', ...Object.keys(recommended).filter((name) => COPY_COUNT.test(name))];
  const raised = FACTORS.filter((factor) => factor <= nodes).map((factor) => ({
    ...recommended,
    ...translateSettings(product, Object.fromEntries(names.map((name) => [name, factor]))),
  }));
  return [recommended, ...raised];
}

/** A quick filter before the full analysis. It also keeps a change from giving up intersecting quorums. */
function passesRules(request: SurvivalRequest, needsIntersection: boolean): boolean {
  const result = attempt(() => {
    const model = modelOf(request);
    const { system, product } = model;
    if (product === undefined) return true;
    if (product.rules.allowsSplitBrain || product.rules.requires?.some(({ isMet }) => !isMet)) return false;
    return outcomeOf(system, product, request).passes && (!needsIntersection || intersects(model));
  });
  return result.ok && result.value;
}

function intersects({ isLed, oneGroup, system }: QuorumModel): boolean {
  const options = { byzantineFaults: 0, budget: stepBudget(INTERSECTION_STEPS) };
  return isLed === true || intersections(oneGroup ?? system, options).readWrite.holds === true;
}
