/** Input rules that withhold the verdict if it rests on a value that the model assumes, such as 3 replicas. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import { hasOlderDefaults } from '../../src/catalog/products/settings-version.ts';
import { present } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { describeValue } from '../audit-cluster/wording.ts';
import { formatSettings } from './alternatives.ts';
import { type Case, type Choice, changesIn, decidingSettings, settingsOfChoices } from './deciding-settings.ts';
import { verdictWith } from './readings.ts';
import { hasRequirement, topicsOf } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';
import { unmodeledSettings } from './unmodeled-settings.ts';

/** Keeps what an earlier pass recorded, because an adjusted request has lost its unused settings. */
export function recordSettingsOrigin(request: QuorumRequest): Adjustment<QuorumRequest> {
  const { system = '', settings = {} } = request;
  const product = findProduct(system, 'replication');
  const showsRelease = product !== undefined && hasOlderDefaults(settings, product) !== undefined;
  const change = {
    isTypical: request.isTypical !== false && Object.keys(settings).length === 0,
    isReleaseKnown: request.isReleaseKnown === true || showsRelease,
  };
  return { change };
}

/** Gives the verdict for each likely value, and a call with that value. */
export function requireDecidingSettings(request: QuorumRequest, budget: Budget): Adjustment<QuorumRequest> | undefined {
  // The handler computes nothing for a setting that the model lacks.
  if (unmodeledSettings(request, topicsOf(request)).decisive.length > 0) return undefined;
  const deciding = decidingSettings(request, budget);
  if (deciding === undefined) return undefined;
  const { passing, failing, assumed } = deciding;
  const verdictOf = (choices: readonly Choice[]) =>
    verdictWith(request, { settings: { ...request.settings, ...settingsOfChoices(choices) } }, budget);
  // A weakness such as split brain violates the request with every value.
  if (verdictOf(changesIn(passing.choices)) === 'violated') return undefined;
  const cases = [passing, ...failing].map((each) => ({ ...each, all: [...passing.choices, ...each.choices] }));
  const names = Object.keys(settingsOfChoices(passing.choices));
  return {
    change: { decidingSettings: names },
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
      addedSettings: settingsOfChoices(all),
    })),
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

function describeChoices(choices: readonly Choice[]): string {
  return formatList(
    choices.flatMap(({ settings, origin }) =>
      Object.entries(settings).map(([name, value]) => describeValue(name, { value, ...defined({ origin }) })),
    ),
  );
}
