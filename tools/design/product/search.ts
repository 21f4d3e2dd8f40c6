/**
 * Searches a product's settings and placements for a deployment that meets the goals of a problem. Each candidate is
 * judged as `analyze_quorum` would judge it. The search keeps the caller's placement if settings suffice, and changes
 * the fewest settings. If no candidate meets every goal, it adds the goals one by one and skips the impossible ones.
 */

import { substitutesFor } from '../../../src/catalog/products/catalog.ts';
import { productRemedy } from '../../../src/deployment/consistency-remedy.ts';
import { changeSettings, statedSettings, unconfigured, withSettings } from '../../../src/deployment/deployment.ts';
import { longerTimers } from '../../../src/deployment/failover.ts';
import { replicasOf } from '../../../src/deployment/guarantees.ts';
import { minimize } from '../../../src/deployment/minimize.ts';
import { readProduct } from '../../../src/deployment/read-product.ts';
import { settingsDecidingSurvival } from '../../../src/deployment/survival/assumed-values.ts';
import { modelOf } from '../../../src/deployment/survival/build-model.ts';
import { candidateSettings } from '../../../src/deployment/survival/remedy.ts';
import { withTimers } from '../../../src/deployment/timers.ts';
import type { SettingValues } from '../../../src/engines/protocols/settings.ts';
import { siteTolerantPlacement } from '../../../src/engines/quorum/placement.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { type ProductProblem, requestOf } from '../problem.ts';
import { distancesOf } from '../solution/distances.ts';
import { nodesOf } from '../solution/requirements.ts';
import {
  failuresOf,
  type Goal,
  goalsOf,
  hasUncheckedReads,
  quorumRequirements,
  requiredModel,
  verdictOn,
} from './goals.ts';

export interface ProductDesign {
  /** The problem with the settings and the placement of the design. */
  readonly deployment: ProductProblem;
  /** The settings that differ from the problem's. */
  readonly changed: SettingValues;
  readonly met: readonly Goal[];
  readonly unmet: readonly Goal[];
  /** False if the cluster is too large to search, so that other settings may meet the unmet goals. */
  readonly isSearched: boolean;
  /** True if the members are farther apart than any timeouts of the product allow. */
  readonly isTooDistant?: true;
}

type Candidate = Pick<ProductDesign, 'deployment' | 'changed'>;

/** Each candidate costs one analysis of the quorums. */
export const NODES_MAX = 30;
const ADDED_NODES_MAX = 4;
const SITES_MIN = 3;

export function designFor(problem: ProductProblem, goals: readonly Goal[] = goalsOf(problem)): ProductDesign {
  const design = searchGoals(problem, goals);
  const { deployment, changed } = design;
  // The caller of an outage asks about the cluster as it is.
  const timers = problem.down === undefined ? timersForDistance(deployment) : undefined;
  if (timers === undefined) return design;
  if (Object.keys(timers).length === 0) return { ...design, isTooDistant: true };
  const product = withTimers(deployment.product, timers);
  return { ...design, deployment: { ...deployment, product }, changed: { ...changed, ...timers } };
}

/** As `longerTimers`, for the farthest members. */
export function timersForDistance(problem: ProductProblem): SettingValues | undefined {
  const nodes = sizeOf(problem);
  return nodes < 2
    ? undefined
    : longerTimers(problem.product, 2 * distancesOf(problem).oneWayMs, Math.min(nodes, NODES_MAX));
}

function searchGoals(problem: ProductProblem, goals: readonly Goal[]): ProductDesign {
  const given: Candidate = { deployment: problem, changed: {} };
  if (sizeOf(problem) > NODES_MAX) return { ...given, met: [], unmet: goals, isSearched: false };
  const complete = goals.length === 0 ? given : search(problem, goals);
  if (complete !== undefined) return { ...complete, met: goals, unmet: [], isSearched: true };
  let best = given;
  const met: Goal[] = [];
  for (const goal of goals) {
    const found = met.length + 1 === goals.length ? undefined : search(problem, [...met, goal]);
    if (found !== undefined) met.push(goal);
    best = found ?? best;
  }
  // Settings that may keep every write are better than settings that are known to lose one.
  if (goals.includes('writes') && !met.includes('writes')) {
    const placed = { nodes: sizeOf(problem), ...best.deployment };
    const isLossy = verdictOn(placed, [...met, 'writes'], failuresOf(problem)) === 'violated';
    best = (isLossy ? search(problem, met, { ...placed, product: problem.product }) : undefined) ?? best;
  }
  return { ...best, met, unmet: goals.filter((goal) => !met.includes(goal)), isSearched: true };
}

/** The problem for each product of a similar kind that meets all its goals. */
export function* otherProductsFor(problem: ProductProblem): Generator<ProductProblem> {
  for (const system of substitutesFor(problem.product.id)) {
    const other = { ...problem, product: readProduct({ system }).product, members: undefined };
    if (!hasUncheckedReads(other) && search(other, goalsOf(other)) !== undefined) yield other;
  }
}

export function sizeOf(problem: ProductProblem): number {
  return nodesOf(problem) ?? 2 * failuresOf(problem) + 1;
}

/** With `lossyLayout`, searches only that layout, for settings that also leave the loss of writes undecided. */
function search(
  problem: ProductProblem,
  required: readonly Goal[],
  lossyLayout?: ProductProblem,
): Candidate | undefined {
  const goals: readonly Goal[] = lossyLayout === undefined ? required : [...required, 'writes'];
  const wanted = lossyLayout === undefined ? 'holds' : 'unknown';
  const failures = failuresOf(problem);
  for (const layout of lossyLayout === undefined ? layoutsOf(problem, goals) : [lossyLayout]) {
    const given = statedSettings(layout.product, ['given', 'implied']);
    const apply = (entries: Entries): ProductProblem => changeSettings(layout, Object.fromEntries(entries));
    const passes = (entries: Entries): boolean =>
      verdictOn(apply(entries), goals, failures) === wanted &&
      (wanted === 'holds' || verdictOn(apply(entries), required, failures) === 'holds');
    for (const settings of settingsToTry(layout, goals, failures, wanted)) {
      const entries = Object.entries(settings).filter(([name, value]) => String(value) !== String(given[name]));
      // Without a stated requirement, the caller's settings describe a deployment, and only omitted ones are chosen.
      if ((!hasRequirement(problem) && entries.some(([name]) => name in given)) || !passes(entries)) continue;
      const needed = minimize(entries, passes);
      return { deployment: apply(needed), changed: Object.fromEntries(needed) };
    }
  }
  return undefined;
}

type Entries = readonly (readonly [string, SettingValues[string]])[];

function hasRequirement(problem: ProductProblem): boolean {
  return (
    (problem.failure_tolerance ?? problem.rpo_ms) !== undefined || goalsOf(problem).some((goal) => goal !== 'failures')
  );
}

/** The caller's layout comes first. A given `nodes` is a limit, and the names in `down` fix the placement. */
function* layoutsOf(problem: ProductProblem, goals: readonly Goal[]): Generator<ProductProblem> {
  const { sites, nodes: limit, down } = problem;
  const size = sizeOf(problem);
  yield { ...problem, nodes: size };
  if (down !== undefined || (sites !== undefined && !goals.includes('sites'))) return;
  const larger = limit === undefined ? Array.from({ length: ADDED_NODES_MAX }, (_, index) => size + index + 1) : [];
  if (sites === undefined) {
    for (const nodes of larger) yield { ...problem, nodes };
    return;
  }
  const names = Object.keys(sites).toSorted((a, b) => Number(sites[b]) - Number(sites[a]));
  const count = Math.max(SITES_MIN, names.length);
  const spread = (nodes: number): readonly number[] => siteTolerantPlacement(nodes, count);
  // With one node per site, no site has all the copies of a write.
  const placements = [spread(size), spread(count), ...larger.map(spread)];
  for (const sizes of new Map(placements.map((each) => [each.join(), each])).values()) {
    const nodes = sizes.reduce((sum, each) => sum + each, 0);
    const placed = Object.fromEntries(sizes.map((each, index) => [names[index] ?? newSiteName(names), each]));
    if (nodes === (limit ?? nodes)) yield { ...problem, nodes, sites: placed, members: undefined };
  }
}

function newSiteName(names: readonly string[]): string {
  return ['third-site', 'new-site', 'added-site'].find((name) => !names.includes(name)) ?? '';
}

/** No change, and then each set of recommended settings, completed for reads and for values that decide the verdict. */
function* settingsToTry(
  layout: ProductProblem,
  goals: readonly Goal[],
  failures: number,
  wanted: VerdictStatus,
): Generator<SettingValues> {
  yield {};
  const request = requestOf(layout, quorumRequirements(goals, failures));
  const model = attempt(() => modelOf(request));
  const forSites = model.ok && goals.includes('sites') ? model.value.product?.rules.siteRemedy?.settings : undefined;
  const recommended = candidateSettings(request);
  // More copies cannot help a product that does not keep a write through one failure.
  const usual = changeSettings(layout, recommended[0] ?? {});
  const mayNeedCopies = goals.includes('writes') && verdictOn(usual, ['writes'], 1) === wanted;
  const sets = [
    {},
    ...recommended,
    ...(forSites === undefined ? [] : recommended.map((each) => ({ ...each, ...forSites }))),
    ...(mayNeedCopies ? recommended.flatMap((each) => withMoreCopies(layout, each, failures)) : []),
  ];
  for (const settings of new Map(sets.map((each) => [JSON.stringify(each), each])).values()) {
    const completed = attempt(() => {
      const forReads = {
        ...settings,
        ...readSettings(changeSettings(layout, settings), goals),
      };
      const deciding = settingsDecidingSurvival(changeSettings(request, forReads), stepBudget(Infinity));
      const chosen = (deciding?.passing.choices ?? []).map((each) => each.designed ?? each.settings);
      const all: SettingValues = Object.assign({}, forReads, ...chosen);
      return statedSettings(withSettings(unconfigured(layout.product), all));
    });
    if (completed.ok) yield completed.value;
  }
}

/**
 * The recommended settings keep a write through one failure. A larger loss needs as many standbys, or one more copy, so
 * this raises each smaller count to those values: alone, and together with the recommended counts.
 */
function withMoreCopies(
  { product: { settings }, sites = {} }: ProductProblem,
  base: SettingValues,
  failures: number,
): SettingValues[] {
  // A larger site does not need more: its replicas are spread, or the search moves its nodes.
  const lost = Math.max(failures, Math.min(2, Math.max(0, ...Object.values(sites))));
  return (lost > 1 ? [lost, lost + 1] : []).flatMap((count) => {
    const names = settings
      .filter((each) => each.kind === 'integer' && Number(base[each.name] ?? each.default) < count && count <= each.max)
      .map(({ name }) => name);
    const choices = [names.filter((name) => name in base), ...names.map((name) => [name])];
    return choices.map((raised) => ({ ...base, ...Object.fromEntries(raised.map((name) => [name, count])) }));
  });
}

function readSettings(layout: ProductProblem, goals: readonly Goal[]): SettingValues {
  if (!goals.includes('fresh_reads') && !goals.includes('consistency')) return {};
  const { product } = layout;
  const replicas = replicasOf(product, sizeOf(layout));
  return productRemedy(product, replicas, [requiredModel(layout)])?.settings ?? {};
}
