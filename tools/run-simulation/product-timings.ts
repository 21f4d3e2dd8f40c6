/** Runs a product with its own timeouts, given or default. */

import { CALIBRATIONS } from '../../src/catalog/products/calibration.ts';
import { findProduct, settingsOf } from '../../src/catalog/products/catalog.ts';
import { failoverRange } from '../../src/catalog/products/leader-outage.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import { settingSections } from '../../src/catalog/products/setting-sections.ts';
import { readProductSettings, splitSettings } from '../../src/catalog/products/settings.ts';
import { type FittedSettings, fitSettings, timeWindow } from '../../src/engines/elections/fitted-settings.ts';
import { timingOf } from '../../src/engines/elections/tune.ts';
import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import { configFrom } from '../../src/engines/protocols/config-from.ts';
import {
  findSetting,
  type Setting,
  type SettingValues,
  stringifySettings,
} from '../../src/engines/protocols/settings.ts';
import { attempt, fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { findNamed } from '../../src/kernel/names.ts';
import { parseDurationMs } from '../../src/kernel/parse-duration.ts';
import { call, text } from '../../src/kernel/text.ts';
import { detectorOf } from '../tune-timeouts/scope.ts';
import { readValue, settingNamed } from '../tune-timeouts/settings.ts';
import { ruleText } from '../tune-timeouts/warnings.ts';
import { DEFAULT_NODES } from './product.ts';
import { type Detector, PROTOCOL_TIMEOUTS } from './protocol-timeouts.ts';
import type { SimulationToolRequest } from './schema.ts';

type Elections = ProductFacet<'elections'>;

/** A caller who sets one of these asks for the textbook failover of primary-backup, instead of the product's. */
const STORE_SETTINGS = ['failover', 'promote', 'fallback_ms', 'operator_ms'];

/** Replaces the product's timeout settings by those of the protocol that models it. */
export function translateTimeouts({
  system = '',
  settings,
  variant,
  faults = [],
}: SimulationToolRequest): Adjustment<SimulationToolRequest> | undefined {
  const product = findProduct(system, 'replication');
  const elections = product && detectorOf(product.id);
  if (product?.simulation === undefined || elections === undefined) return undefined;
  const model = product.simulation(settingsOf(product, splitSettings(product, settings).modeled), DEFAULT_NODES);
  const mapping = PROTOCOL_TIMEOUTS[model.protocol];
  if (mapping === undefined) return undefined;
  const usesStore =
    faults.some(({ command }) => command === 'promote') ||
    (!('manager' in settings) && STORE_SETTINGS.some((name) => name in settings));
  const { mechanisms, options = [] }: Partial<SimulationModel> = usesStore ? {} : model;
  const { given, optionValues, others } = splitTimeouts(elections, model.protocol, options, settings);
  const names = Object.keys({ ...given, ...optionValues });
  // The recorded search for a seeded bug depends on the protocol's default timeouts.
  if (variant !== undefined && names.length === 0) return undefined;
  const defaults = Object.fromEntries(elections.settings.map(({ name, defaultValue }) => [name, defaultValue]));
  const fitted = fitSettings(elections, 1, { ...defaults, ...given });
  const translated = {
    ...mapping.settingsFor(timedDetector(elections, fitted), model.settings),
    ...mechanisms?.({
      ...defaults,
      ...given,
      ...readProductSettings({ id: product.id, title: product.title, settings: options }, optionValues),
    }),
  };
  const read = Object.keys({ ...elections.timeout, ...elections.heartbeat });
  const unread = mechanisms === undefined ? names.filter((name) => !read.includes(name)) : [];
  const overridden = names.length === 0 ? [] : Object.keys(translated).filter((name) => name in settings);
  const violated = fitted.violatedRules.filter(({ isRecommendation }) => !isRecommendation);
  const rules = violated.map((rule) => ruleText(elections, rule)).join('. ');
  const harmlessBecause = 'only the time to detect a failure is simulated';
  return {
    change: {
      settings: withTimeouts(model.protocol, translated, others),
      ...(!Object.keys(translated).some((name) => name in others) && {
        failover: failoverRange(elections, fitted, 0, CALIBRATIONS[product.id]),
      }),
    },
    conditions: overridden.length === 0 ? [] : [`${formatList(overridden)} took priority over ${formatList(names)}.`],
    ignored: unread.length === 0 ? [] : [{ what: `${formatList(unread)} had no effect`, harmlessBecause }],
    ...(violated.length > 0 && {
      remedy: text`Correct the timeouts, or let ${call('tune_timeouts')} choose them.`,
      undecided: {
        reason: text`There is no verdict, because the settings break a rule of ${product.title}. ${rules}.`,
      },
    }),
  };
}

/** Separates the settings of the failure detector from the others, and resolves the names of both. */
function splitTimeouts(
  elections: Elections,
  protocol: string,
  options: readonly Setting[],
  settings: SettingValues,
): { readonly given: Record<string, number>; readonly optionValues: SettingValues; readonly others: SettingValues } {
  const given: Record<string, number> = {};
  const others: Record<string, SettingValues[string]> = {};
  const optionValues: typeof others = {};
  for (const [name, value] of Object.entries(settings)) {
    const setting = settingNamed(elections, name);
    if (setting === undefined) {
      const option = findNamed(name, options, settingSections(elections.id));
      if (option === undefined) others[findSetting(getProtocol(protocol).settings, name)?.name ?? name] = value;
      else optionValues[option.name] = inUnitOf(option, value);
      continue;
    }
    const number = readValue(setting, value);
    if ((given[setting.name] ?? number) !== number) {
      fail('input/conflict', {
        message: `${setting.name} is given twice, with different values`,
        path: `settings.${name}`,
        received: renderReceived(value),
        expected: String(given[setting.name]),
        nextStep: 'Keep the one that is in effect.',
      });
    }
    given[setting.name] = number;
  }
  return { given, optionValues, others };
}

/** Converts a duration such as `30s` to the unit of the option, which is milliseconds unless it has `unitMs`. */
function inUnitOf(option: Setting & { readonly unitMs?: number }, value: SettingValues[string]): SettingValues[string] {
  const ms = parseDurationMs(value);
  return ms === undefined ? value : ms / (option.unitMs ?? 1);
}

function timedDetector(elections: Elections, fitted: FittedSettings): Detector {
  const timing = timingOf(elections, fitted);
  return {
    ...timing,
    values: fitted.values,
    failover: timeWindow(elections.windows[0], fitted, [0, 0], timing.heartbeatMs),
  };
}

/** Timeouts under the protocol's names have priority. If they contradict the product's, they replace all of those. */
function withTimeouts(protocol: string, translated: SettingValues, others: SettingValues): SettingValues {
  const own = Object.entries(others).filter(([name]) => name in translated);
  const settings = stringifySettings({ ...translated, ...Object.fromEntries(own) });
  const isConsistent =
    own.length === 0 || attempt(() => configFrom(getProtocol(protocol), { nodes: DEFAULT_NODES, settings })).ok;
  return isConsistent ? { ...translated, ...others } : others;
}
