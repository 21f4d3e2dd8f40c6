/** The ways in which a product can acknowledge a write: its designs, and each setting that changes the wait. */
import { productById } from '../../../src/catalog/products/catalog.ts';
import { absentSettings } from '../../../src/catalog/products/releases.ts';
import { formatSettings } from '../../../src/catalog/products/settings.ts';
import { changeSettings, statedSettings } from '../../../src/deployment/deployment.ts';
import type { SettingValues } from '../../../src/engines/protocols/settings.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import { nativeSettingsOf, type ProductProblem } from '../problem.ts';
import { failuresOf, type Goal, goalsOf, verdictOn } from '../product/goals.ts';
import { designFor, type ProductDesign, sizeOf } from '../product/search.ts';
import { acknowledgmentsOf, type SizedProblem } from '../product/write-latency.ts';
import { missedTargets } from './answer.ts';
import { type Candidate, type Choice, choose } from './choice.ts';
import { productDurability, productLatency, withLeaderAt } from './product-figures.ts';
import { hasTargets } from './targets.ts';

export function productChoice(problem: ProductProblem): Choice<ProductDesign> {
  const usual = designFor(problem);
  if (!hasTargets(problem)) return { design: usual, comparison: undefined };
  const variants = (usual.isSearched ? variantsOf(problem, usual) : []).flatMap((variant) => {
    // The product rejects some combinations of settings.
    const option = attempt(() => candidateOf(problem, variant));
    return option.ok ? [option.value] : [];
  });
  const isEligible = ({ design }: Candidate<ProductDesign>): boolean =>
    verdictOn(design.deployment, usual.met, failuresOf(problem)) === 'holds';
  const candidates = variants.filter(isEligible);
  const others = variants
    .filter((each) => !candidates.includes(each))
    .map((each) => ({ ...each, drawback: describeDrawback(each.design.deployment, usual.met, failuresOf(problem)) }));
  const { design, comparison } = choose(problem, [candidateOf(problem, usual), ...candidates], others);
  const { leaderControl } = productById(problem.product.id);
  // The claims and the calls that check the design follow from its goals.
  const goals = withWrites(design.met);
  const isLossless =
    problem.rpo_ms !== undefined && verdictOn(design.deployment, goals, failuresOf(problem)) === 'holds';
  return {
    design: isLossless ? { ...design, met: goals } : design,
    comparison: { ...comparison, problem: design.deployment, leaderControl },
  };
}

/** False also if the product rejects the deployment. */
export function meetsTargets(problem: ProductProblem): boolean {
  if (!hasTargets(problem)) return true;
  const choice = attempt(() => productChoice(problem));
  const { design, comparison } = choice.ok ? choice.value : {};
  return design?.unmet.length === 0 && comparison !== undefined && missedTargets(comparison) === undefined;
}

/** The variants with the fewest changes come first. Each claims the goals of the usual design. */
function variantsOf(problem: ProductProblem, usual: ProductDesign): ProductDesign[] {
  const goals = withWrites(goalsOf(problem));
  const lossless =
    problem.rpo_ms === undefined ? [] : [{ ...designFor(problem, goals), met: usual.met, unmet: usual.unmet }];
  // The lossless design may move nodes. Its settings also limit the loss with the nodes where they are.
  const unmoved = lossless.map(({ deployment }) =>
    changed(problem, usual, statedSettings(deployment.product, ['given'])),
  );
  const seeds = [usual, ...lossless, ...unmoved];
  const all = [...seeds, ...seeds.flatMap((seed) => modesOf(seed).map((mode) => changed(problem, seed, mode)))];
  const keyOf = ({ deployment: { product, sites, nodes } }: ProductDesign): string =>
    JSON.stringify([product.values, sites, nodes]);
  return [...Map.groupBy(all, keyOf).values()].flatMap((same) => same.slice(0, 1)).slice(1);
}

function withWrites(goals: readonly Goal[]): readonly Goal[] {
  return goals.includes('writes') ? goals : [...goals, 'writes'];
}

function changed(problem: ProductProblem, design: ProductDesign, settings: SettingValues): ProductDesign {
  const given = statedSettings(problem.product, ['given', 'implied']);
  const entries = Object.entries({ ...design.changed, ...settings });
  return {
    ...design,
    deployment: changeSettings(design.deployment, settings),
    changed: Object.fromEntries(entries.filter(([name, value]) => String(value) !== String(given[name]))),
  };
}

/** The single settings that change which of the same replicas a write waits for. */
function modesOf({ deployment }: ProductDesign): SettingValues[] {
  const sized = sizedProblem(deployment);
  const { settings, writeQuorumSetting, suggestedValues = {} } = deployment.product;
  const current = acknowledgmentsOf(sized);
  if (current === undefined) return [];
  const counts = Array.from({ length: current.replicas }, (_, index) => index + 1);
  const changes = settings.flatMap((setting): SettingValues[] => {
    const { name } = setting;
    const numbers =
      setting.kind === 'integer' ? [0, ...counts.slice(0, -1)] : name === writeQuorumSetting ? counts : [];
    const values = setting.kind === 'choice' ? setting.options : [...(suggestedValues[name] ?? []), ...numbers];
    return values.map((value) => ({ [name]: value }));
  });
  return changes.filter((change) => {
    if (absentSettings(deployment.product, change).length > 0) return false;
    const result = attempt(() => acknowledgmentsOf(changeSettings(sized, change)));
    const next = result.ok ? result.value : undefined;
    return (
      next?.replicas === current.replicas && (next.count !== current.count || next.areNearest !== current.areNearest)
    );
  });
}

function sizedProblem(problem: ProductProblem): SizedProblem {
  return { ...problem, nodes: sizeOf(problem) };
}

function candidateOf({ product }: ProductProblem, design: ProductDesign): Candidate<ProductDesign> {
  const latency = productLatency(sizedProblem(design.deployment));
  const deployment = withLeaderAt(sizedProblem(design.deployment), latency.leaderSite);
  const changes = formatSettings(product.nativeSettings?.(design.changed) ?? design.changed);
  return {
    design: { ...design, deployment },
    name: Object.keys(design.changed).length === 0 ? product.title : `${product.title} with ${changes}`,
    copies: (acknowledgmentsOf(deployment)?.count ?? -1) + 1,
    settings: nativeSettingsOf(deployment),
    sites: deployment.sites,
    latency,
    durability: productDurability(deployment),
  };
}

const GOAL_NAMES: Readonly<Record<Goal, string>> = {
  failures: 'the failure tolerance',
  sites: 'the requirement to survive the loss of a site',
  writes: 'the consistency requirement',
  fresh_reads: 'the consistency requirement',
  consistency: 'the consistency requirement',
};

function describeDrawback(deployment: ProductProblem, goals: readonly Goal[], failures: number): string {
  const missed = goals.find((_, index) => verdictOn(deployment, goals.slice(0, index + 1), failures) !== 'holds');
  return `It gives up ${missed === undefined ? 'another requirement' : GOAL_NAMES[missed]}.`;
}
