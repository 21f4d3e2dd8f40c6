/** Withholds the verdict on survival if it rests on a setting, a release or a size that nobody gave. */

import { DEFAULT_ORIGIN } from '../../catalog/products/likely-values.ts';
import { isBefore, undecidedRemoval } from '../../catalog/products/releases.ts';
import { formatSettings, translateSettings } from '../../catalog/products/settings.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { present } from '../../kernel/answer.ts';
import type { Budget } from '../../kernel/budget.ts';
import { attempt } from '../../kernel/failure.ts';
import { formatList } from '../../kernel/format.ts';
import type { Adjustment } from '../../kernel/input-rules.ts';
import { arg, text } from '../../kernel/text.ts';
import type { VerdictStatus } from '../../kernel/verdict.ts';
import {
  type Case,
  type Choice,
  changedSettings,
  type DecidingSettings,
  decidingSettings,
  describeChoices,
  type Outcome,
  omittedValues,
  settingsOfChoices,
} from '../deciding-settings.ts';
import { changeSettings, statedSettings } from '../deployment.ts';
import { DEFAULT_NODE_COUNT, describedNodes } from '../members.ts';
import { configureProduct } from '../read-product.ts';
import { outcomeOf } from './alternatives.ts';
import { withBudget } from './budgeted-model.ts';
import { modelOf } from './build-model.ts';
import { isFeasible } from './product-model.ts';
import type { ProductModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { domainNames, hasRequirement } from './requirements.ts';
import { assumingVerdict } from './verdict.ts';

type Withheld = Adjustment<object> | undefined;

/** The verdict that `analyze_quorum` gives. Undefined if the product rejects the deployment. */
export function survivalVerdict(request: SurvivalRequest, budget: Budget): VerdictStatus | undefined {
  const verdict = assumingVerdict(request, budget);
  return verdict !== undefined && withholdAssumed(request, budget).length > 0 ? 'unknown' : verdict;
}

/** Each note gives the verdict for each likely value, and a call with that value. */
export function withholdAssumed(request: SurvivalRequest, budget: Budget): Adjustment<object>[] {
  return present([requireRelease, requireSize, requireSettings].map((rule) => rule(request, budget)));
}

/** A setting that a later release removed may be left over from before an upgrade. */
function requireRelease(request: SurvivalRequest, budget: Budget): Withheld {
  const { product } = request;
  if (product === undefined || !hasRequirement(request)) return undefined;
  const settings = { ...statedSettings(product), ...product.otherSettings };
  const release = undecidedRemoval(product, settings)?.release;
  if (release === undefined) return undefined;
  const upgraded = configureProduct({ ...product, release }, product.name, settings);
  const later = assumingVerdict({ ...request, product: upgraded.product }, budget);
  if (later === 'holds' || assumingVerdict(request, budget) !== 'holds') return undefined;
  const names = formatList(upgraded.absent.map(({ name }) => name));
  const earlier = product.versions.filter((each) => isBefore(each, release)).slice(-1);
  return {
    remedy: text`Name the release, as in ${arg('system', `${product.id} ${release}`)}.`,
    undecided: {
      reason: `The verdict depends on the release. ${product.title} ${release} removed ${names}, so the verdict for it is ${later ?? 'unknown'}.`,
      assumption: `the release is older than ${release}`,
    },
    otherReadings: [release, ...earlier].map((version) => ({
      meaning: `${product.title} ${version}`,
      change: {},
      addedSettings: { version },
    })),
  };
}

function requireSize(request: SurvivalRequest, budget: Budget): Withheld {
  const { product, failure_tolerance: failures, replication_factor: factor, membership_change: change } = request;
  const isSized = (failures ?? factor ?? change ?? describedNodes(request)) !== undefined;
  if (product === undefined || isSized || !hasRequirement(request)) return undefined;
  if (Object.keys(translateSettings(product, { replication_factor: 1 })).some((name) => name in product.stated))
    return undefined;
  const smaller = DEFAULT_NODE_COUNT - 1;
  if (
    assumingVerdict(request, budget) !== 'holds' ||
    assumingVerdict({ ...request, node_count: smaller }, budget) !== 'violated'
  )
    return undefined;
  return {
    remedy: text`Add ${arg('node_count')}.`,
    undecided: {
      reason: `The verdict depends on the number of nodes. With ${smaller}, the verdict is violated.`,
      assumption: `there are ${DEFAULT_NODE_COUNT} nodes`,
    },
    otherReadings: [DEFAULT_NODE_COUNT, smaller].map((count) => ({
      meaning: `${count} nodes`,
      change: { node_count: count },
    })),
  };
}

function requireSettings(request: SurvivalRequest, budget: Budget): Withheld {
  const deciding = settingsDecidingSurvival(request, budget);
  if (deciding === undefined) return undefined;
  const { passing, failing, assumed } = deciding;
  const verdictOf = (settings: SettingValues) => assumingVerdict(changeSettings(request, settings), budget);
  const cases = [passing, ...failing].map((each) => ({
    ...each,
    all: settingsOfChoices([...passing.choices, ...each.choices]),
  }));
  const names = Object.keys(settingsOfChoices(passing.choices));
  return {
    remedy: text`Add ${formatList(names)} to ${arg('settings')}.`,
    undecided: {
      reason: [
        `The verdict depends on ${names.length === 1 ? 'a missing setting' : 'missing settings'}.`,
        ...cases.map((each) => describeCase(each, hasRequirement(request) ? verdictOf(each.all) : undefined)),
      ].join(' '),
      assumption: formatSettings(settingsOfChoices(assumed)),
    },
    otherReadings: cases.map(({ choices, all }) => ({
      meaning: describeChoices(choices),
      change: {},
      addedSettings: all,
    })),
  };
}

export function settingsDecidingSurvival(request: SurvivalRequest, budget: Budget): DecidingSettings | undefined {
  const { product, survive = [] } = request;
  if (product === undefined || (product.isTypical && !hasRequirement(request))) return undefined;
  const built = attempt(() => withBudget(modelOf(request), budget));
  const model = built.ok ? built.value.product : undefined;
  if (!built.ok || model === undefined) return undefined;
  // Without a requirement, only a default that does not suit the other settings decides the verdict.
  const isValid = (model.rules.requires ?? []).every(({ isMet }) => isMet);
  if (!hasRequirement(request) && (isValid || Object.keys(model.defaulted).length === 0)) return undefined;
  const { system } = built.value;
  const search = (each: SurvivalRequest) =>
    decidingSettings(omittedValues(product, each, model), evaluator(system, model, each));
  // Without hosts, a request holds for any host only if it does for any zone.
  const lacksHosts = survive.includes('host') && domainNames('host', system, request).includes(undefined);
  const deciding = (lacksHosts ? search({ ...request, survive: [...survive, 'zone'] }) : undefined) ?? search(request);
  // A weakness such as split brain violates the request with every value.
  const best = deciding && assumingVerdict(changeSettings(request, changedSettings(deciding.passing.choices)), budget);
  return best === 'violated' ? undefined : deciding;
}

/** A default that does not suit the other settings fails, because the deployment may still have it. */
function evaluator(system: QuorumSystem, model: ProductModel, request: SurvivalRequest) {
  return (choices: readonly Choice[]): Outcome | undefined => {
    const rulesWith = model.rulesWithSettings(changedSettings(choices));
    const rules = attempt(() => rulesWith([]));
    const outcome = rules.ok ? outcomeOf(system, { ...model, rulesWith }, request) : undefined;
    const isValid = rules.ok && (rules.value.requires ?? []).every(({ isMet }) => isMet);
    if (isValid && isFeasible(rules.value, model.members)) return outcome;
    if (!choices.some(({ origin }) => origin === DEFAULT_ORIGIN)) return undefined;
    return outcome?.passes === false ? outcome : { passes: false, clause: 'the other settings need more replicas' };
  };
}

function describeCase({ choices, clause }: Case, verdict: string | undefined): string {
  const provisos = present(choices.map(({ proviso }) => proviso && `, provided that ${proviso}`)).join('');
  // The tolerance of a passing case depends on further omitted values, so only the rest of the answer states it.
  const result =
    verdict === 'holds'
      ? 'the requirement holds'
      : `${verdict === 'violated' ? 'the requirement is violated: ' : ''}${clause}`;
  return `With ${describeChoices(choices)}, ${result}${provisos}.`;
}
