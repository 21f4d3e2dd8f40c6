/**
 * Finds the settings whose origin is not "given", and whose value decides a question. No tool says `holds` while there
 * is one. The search evaluates every combination of the guessed settings, of which a product has at most two. It then
 * tries the open settings on the combination that passes.
 */

import type {
  Alternative,
  AssumedDefault,
  Member,
  OpenSetting,
  ProductRules,
} from '../catalog/products/replication.ts';
import { dataHolders } from '../catalog/products/voting.ts';
import type { NodeState } from '../engines/audit/cluster.ts';
import type { AssumedSetting, LikelyValue } from '../engines/audit/status/status-format.ts';
import { findSetting, type SettingValues } from '../engines/protocols/settings.ts';
import { formatList } from '../kernel/format.ts';
import type { DeployedProduct, Layout } from './deployment.ts';
import { minimize } from './minimize.ts';

export interface Outcome {
  readonly clause: string;
  /** True if the deployment meets what the question asks. */
  readonly passes: boolean;
}

/** The values that a deployment may have. */
export interface OmittedValues {
  /** The values of each setting for which a verdict of either kind would be a guess. */
  readonly guesses: readonly (readonly Choice[])[];
  /** The assumed and the other value of each setting that only `holds` needs, given the guessed ones. */
  readonly openWith: (settings: SettingValues) => readonly (readonly [Choice, Choice])[];
}

/** One value of an omitted setting, or of settings that change together. */
export interface Choice {
  readonly settings: SettingValues;
  readonly origin?: string | undefined;
  readonly designed?: SettingValues | undefined;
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

/** Undefined for values that the cluster cannot have. */
type Evaluate = (choices: readonly Choice[]) => Outcome | undefined;

/** Returns undefined if the result is the same for all likely values. */
export function decidingSettings(
  { guesses, openWith }: OmittedValues,
  evaluate: Evaluate,
): DecidingSettings | undefined {
  const combinations = guesses
    .reduce<Choice[][]>((all, values) => all.flatMap((each) => values.map((value) => [...each, value])), [[]])
    .sort((a, b) => changesIn(a).length - changesIn(b).length);
  const outcomes = combinations.map(evaluate);
  const best = outcomes.findIndex((outcome) => outcome?.passes);
  const passing = combinations[best];
  if (passing === undefined) return undefined;
  const open = openWith(changedSettings(passing)).filter(([each]) => !passing.map(nameOf).includes(nameOf(each)));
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

/** The settings in which the choices differ from the model. */
export function changedSettings(choices: readonly Choice[]): SettingValues {
  return settingsOfChoices(changesIn(choices));
}

function changesIn(choices: readonly Choice[]): Choice[] {
  return choices.filter(({ isAssumed }) => isAssumed !== true);
}

function nameOf({ settings }: Choice): string {
  return Object.keys(settings).join();
}

/** The settings with a usual value in the model, and no stated one. */
export function omittedDefaults({ assumedDefaults = [], stated, settings }: DeployedProduct): AssumedDefault[] {
  // A default of 0, "none" or "" stands for an unknown value, and implies no other.
  const isUnknown = (name: string, value: unknown): boolean =>
    /^(?:0|none|)$/.test(String(value)) && value === findSetting(settings, name)?.default;
  const isStated = (name: string): boolean => name in stated && !isUnknown(name, stated[name]?.value);
  return assumedDefaults.filter(({ name, impliedBy = [] }) => ![name, ...impliedBy].some(isStated));
}

export function omittedAlternatives({ alternatives = [], stated }: DeployedProduct): Alternative[] {
  return alternatives.filter(({ settings }) => Object.keys(settings).every((name) => !(name in stated)));
}

interface AssumedModel {
  readonly members: readonly Member[];
  /** The values that the answer assumes. */
  readonly settings: SettingValues;
  readonly rulesWithSettings: (changed: SettingValues) => (states: readonly NodeState[]) => ProductRules;
}

export function omittedValues(
  product: DeployedProduct,
  { nodes }: Layout,
  { members, settings, rulesWithSettings }: AssumedModel,
  isRelevant: (setting: OpenSetting) => boolean = () => true,
): OmittedValues {
  const { stated, isReleaseKnown, release } = product;
  const dataNodes = dataHolders(members).length;
  const ofDefaults = omittedDefaults(product).map(({ name, values }) => {
    const all = dataNodes === 0 ? [] : (values?.(dataNodes, settings, release) ?? []);
    const assumed = all.find(({ value }) => value === settings[name]) ?? all[0];
    return all.map((each) => choiceOf(name, each, each === assumed));
  });
  const ofAlternatives = omittedAlternatives(product)
    .filter(({ isAsLikely }) => isAsLikely)
    .map(({ settings: other, proviso }): Choice[] => [
      { settings: Object.fromEntries(Object.entries(settings).filter(([name]) => name in other)), isAssumed: true },
      { settings: other, proviso },
    ]);
  const hasRacks = nodes?.every(({ rack }) => rack !== undefined) === true;
  const isOpen = ({ name, isSetByRelease, isSetByRacks }: OpenSetting): boolean =>
    (stated[name]?.origin ?? 'release') === 'release' &&
    !(isSetByRelease && isReleaseKnown) &&
    !(isSetByRacks && hasRacks);
  return {
    guesses: [...ofDefaults, ...ofAlternatives].filter(({ length }) => length > 0),
    openWith: (changed) =>
      (rulesWithSettings(changed)([]).openSettings ?? []).filter(isOpen).filter(isRelevant).map(choicesOf),
  };
}

export function choicesOf({ name, assumed, other }: AssumedSetting): readonly [Choice, Choice] {
  return [choiceOf(name, assumed, true), choiceOf(name, other, false)];
}

/** E.g. "acks=1 (the default of some clients)". */
export function describeChoices(choices: readonly Choice[]): string {
  return formatList(
    choices.flatMap(({ settings, origin }) =>
      Object.entries(settings).map(([name, value]) => `${name}=${value}${origin === undefined ? '' : ` (${origin})`}`),
    ),
  );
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

function choiceOf(name: string, { value, ...notes }: LikelyValue, isAssumed: boolean): Choice {
  return { settings: { [name]: value }, ...notes, isAssumed };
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
