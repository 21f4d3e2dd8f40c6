/**
 * Finds the omitted settings that decide whether a requirement is met. The search evaluates the product's rules for
 * every combination of the guessed settings, of which a product has at most two. It then tries the open settings on the
 * combination that passes.
 */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import { DEFAULT_ORIGIN } from '../../src/catalog/products/likely-values.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { omittedDefaults, splitSettings, translateSettings } from '../../src/catalog/products/settings.ts';
import { dataHolders } from '../../src/catalog/products/voting.ts';
import type { LikelyValue } from '../../src/engines/audit/status/status-format.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { type Outcome, outcomeOf } from './alternatives.ts';
import { withBudget } from './budgeted-model.ts';
import { modelOf } from './build-model.ts';
import { minimize } from './layout-changes.ts';
import { isFeasible, settingsWithFactor } from './product-model.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';
import { domainNames, hasRequirement } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';

/** One value of an omitted setting, or of settings that change together. */
export interface Choice {
  readonly settings: SettingValues;
  readonly origin?: string | undefined;
  /** True for the value that the model has without the setting. */
  readonly isAssumed?: boolean;
  /** A clause that the outcome depends on. */
  readonly proviso?: string | undefined;
}

export interface Case {
  readonly choices: readonly Choice[];
  /** The outcome with these choices. */
  readonly clause: string;
}

export interface DecidingSettings {
  /** Has a choice for each deciding setting. */
  readonly passing: Case;
  /** Each has only the choices in which it differs from `passing`. */
  readonly failing: readonly Case[];
  /** The values that the model has for the deciding settings. */
  readonly assumed: readonly Choice[];
}

interface EvaluatedCase {
  readonly choices: readonly Choice[];
  readonly outcome: Outcome | undefined;
}

type Product = ProductFacet<'replication'>;
/** Undefined for values that the cluster cannot have. */
type Evaluate = (choices: readonly Choice[]) => Outcome | undefined;

/** Returns undefined if the result is the same for all likely values. */
export function decidingSettings(request: QuorumRequest, budget: Budget): DecidingSettings | undefined {
  const product = findProduct(request.system ?? '', 'replication');
  if (product === undefined || !(hasRequirement(request) || request.isTypical === false)) return undefined;
  const built = attempt(() => withBudget(modelOf(request), budget));
  const model = built.ok ? built.value.product : undefined;
  if (!built.ok || model === undefined) return undefined;
  // Without a requirement, only a default that does not suit the other settings decides the verdict.
  const isValid = (model.rules.requires ?? []).every(({ isMet }) => isMet);
  if (!hasRequirement(request) && (isValid || Object.keys(model.defaulted).length === 0)) return undefined;
  const search = (each: QuorumRequest) => searchSettings(product, model, each, evaluator(built.value, model, each));
  // Without hosts, a request holds for any host only if it does for any zone.
  const { survive = [] } = request;
  const lacksHosts = survive.includes('host') && domainNames('host', built.value.system, request).includes(undefined);
  return (lacksHosts ? search({ ...request, survive: [...survive, 'zone'] }) : undefined) ?? search(request);
}

function searchSettings(
  product: Product,
  model: ProductModel,
  request: QuorumRequest,
  evaluate: Evaluate,
): DecidingSettings | undefined {
  const given = splitSettings(product, settingsWithFactor(request, product)).modeled;
  const guesses = guessedSettings(product, model, given, request);
  const combinations = guesses
    .reduce<Choice[][]>((all, values) => all.flatMap((each) => values.map((value) => [...each, value])), [[]])
    .sort((a, b) => changesIn(a).length - changesIn(b).length);
  const outcomes = combinations.map(evaluate);
  const best = outcomes.findIndex((outcome) => outcome?.passes);
  const passing = combinations[best];
  if (passing === undefined) return undefined;
  const open = openSettings(model, passing, Object.keys(translateSettings(product, given)), request);
  const failing = minimalFailures([
    ...combinations.map((each, at) => ({
      choices: each.filter((one) => !passing.includes(one)),
      outcome: outcomes[at],
    })),
    ...openCases(
      open.map(([, other]) => other),
      (choices) => evaluate([...passing, ...choices]),
    ),
  ]);
  if (failing.length === 0) return undefined;
  const names = failing.flatMap(({ choices }) => choices.map(nameOf));
  const deciding = (choices: readonly Choice[]): Choice[] => choices.filter((each) => names.includes(nameOf(each)));
  return {
    passing: { choices: deciding([...passing, ...open.map(([each]) => each)]), clause: outcomes[best]?.clause ?? '' },
    failing,
    assumed: deciding([...guesses, ...open].flat().filter(({ isAssumed }) => isAssumed)),
  };
}

export function settingsOfChoices(choices: readonly Choice[]): SettingValues {
  return Object.assign({}, ...choices.map(({ settings }) => settings));
}

export function changesIn(choices: readonly Choice[]): Choice[] {
  return choices.filter(({ isAssumed }) => isAssumed !== true);
}

function nameOf({ settings }: Choice): string {
  return Object.keys(settings).join();
}

/** A default that does not suit the other settings fails, because the deployment may still have it. */
function evaluator({ system }: QuorumModel, model: ProductModel, request: QuorumRequest): Evaluate {
  return (choices) => {
    const rulesWith = model.rulesWithSettings(settingsOfChoices(changesIn(choices)));
    const rules = attempt(() => rulesWith([]));
    const outcome = rules.ok ? outcomeOf(system, { ...model, rulesWith }, request) : undefined;
    const isValid = rules.ok && (rules.value.requires ?? []).every(({ isMet }) => isMet);
    if (isValid && isFeasible(rules.value, model.members)) return outcome;
    if (!choices.some(({ origin }) => origin === DEFAULT_ORIGIN)) return undefined;
    return outcome?.passes === false ? outcome : { passes: false, clause: 'the other settings need more replicas' };
  };
}

/** The values of each setting for which a verdict of either kind would be a guess. */
function guessedSettings(
  product: Product,
  { members, settings }: ProductModel,
  given: SettingValues,
  { isReleaseKnown }: QuorumRequest,
): Choice[][] {
  const dataNodes = dataHolders(members).length;
  const omitted = omittedDefaults(product, given).filter((each) => !(each.isSetByRelease && isReleaseKnown));
  const ofDefaults = omitted.map(({ name, values }) => {
    const all = dataNodes === 0 ? [] : (values?.(dataNodes, settings) ?? []);
    const assumed = all.find(({ value }) => value === settings[name]) ?? all[0];
    return all.map((each) => choiceOf(name, each, each === assumed));
  });
  const names = Object.keys(translateSettings(product, given));
  const ofAlternatives = (product.alternatives ?? [])
    .filter((each) => each.isAsLikely && Object.keys(each.settings).every((name) => !names.includes(name)))
    .map(({ settings: other, proviso }): Choice[] => [
      { settings: Object.fromEntries(Object.entries(settings).filter(([name]) => name in other)), isAssumed: true },
      { settings: other, proviso },
    ]);
  return [...ofDefaults, ...ofAlternatives].filter(({ length }) => length > 0);
}

/** The assumed and the other value of each setting that only `holds` needs. */
function openSettings(
  model: ProductModel,
  choices: readonly Choice[],
  given: readonly string[],
  { isReleaseKnown, nodes }: QuorumRequest,
): (readonly [Choice, Choice])[] {
  const hasRacks = nodes?.every(({ rack }) => rack !== undefined) === true;
  const { openSettings: all = [] } = model.rulesWithSettings(settingsOfChoices(changesIn(choices)))([]);
  return all
    .filter(({ name }) => !given.includes(name))
    .filter(({ isSetByRelease, isSetByRacks }) => !(isSetByRelease && isReleaseKnown) && !(isSetByRacks && hasRacks))
    .map(({ name, assumed, other }) => [choiceOf(name, assumed, true), choiceOf(name, other, false)]);
}

/** Each value alone, and then those that pass alone, because a missing rack matters only with a higher minimum. */
function openCases(others: readonly Choice[], evaluate: Evaluate): EvaluatedCase[] {
  const alone = others.map((other) => ({ choices: [other], outcome: evaluate([other]) }));
  const rest = others.filter((_, at) => alone[at]?.outcome?.passes);
  const fails = (choices: readonly Choice[]): boolean => evaluate(choices)?.passes === false;
  if (rest.length < 2 || !fails(rest)) return alone;
  const choices = minimize(rest, fails);
  return [...alone, { choices, outcome: evaluate(choices) }];
}

function choiceOf(name: string, { value, origin }: LikelyValue, isAssumed: boolean): Choice {
  return { settings: { [name]: value }, origin, isAssumed };
}

/** Keeps a failure only if no smaller or earlier one changes a subset of its settings. */
function minimalFailures(cases: readonly EvaluatedCase[]): Case[] {
  const kept: Case[] = [];
  for (const { choices, outcome } of cases.toSorted((a, b) => a.choices.length - b.choices.length)) {
    const names = choices.map(nameOf);
    const isCovered = kept.some((each) => each.choices.every((choice) => names.includes(nameOf(choice))));
    if (outcome?.passes === false && !isCovered) kept.push({ choices, clause: outcome.clause });
  }
  return kept;
}
