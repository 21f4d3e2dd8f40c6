/** Runs a product with its own timeouts, given or default. */

import { CALIBRATIONS } from '../../src/catalog/products/calibration.ts';
import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import { settingSections } from '../../src/catalog/products/setting-sections.ts';
import { omitSettings, readProductSettings } from '../../src/catalog/products/settings.ts';
import type { Detector } from '../../src/deployment/deployment.ts';
import { calibrationOf } from '../../src/deployment/detector.ts';
import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { DEFAULT_NODE_COUNT } from '../../src/deployment/members.ts';
import { settingNamed, splitTimers, timerValues } from '../../src/deployment/timers.ts';
import { type FittedSettings, fitSettings, timeWindow } from '../../src/engines/elections/fitted-settings.ts';
import { timingOf } from '../../src/engines/elections/tune.ts';
import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import { configFrom } from '../../src/engines/protocols/config-from.ts';
import { type Setting, type SettingValues, stringifySettings } from '../../src/engines/protocols/settings.ts';
import type { IgnoredInput } from '../../src/kernel/answer.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { findNamed } from '../../src/kernel/names.ts';
import { parseDurationMs } from '../../src/kernel/parse-duration.ts';
import { simulationOf } from './product-model.ts';
import { PROTOCOL_TIMEOUTS, type TimedDetector } from './protocol-timeouts.ts';
import type { SimulationToolRequest } from './schema.ts';

export interface ProductTimeouts {
  /** All settings of the protocol that the request decides. */
  readonly settings: SettingValues;
  /** The product's other settings. */
  readonly unread: SettingValues;
  /** True if the caller also gave timeouts under the protocol's names. */
  readonly isOverridden: boolean;
  readonly notes: Adjustment<object>;
}

/** A caller who sets one of these asks for the textbook failover of primary-backup, instead of the product's. */
const STORE_SETTINGS = ['failover', 'promote', 'fallback_ms', 'operator_ms'];

/** Translates the product's timers into the timeouts of the protocol that models it. Undefined if the runs lack them. */
export function productTimeouts({
  deployment,
  settings,
  variant,
  faults = [],
}: SimulationToolRequest): ProductTimeouts | undefined {
  const { product } = deployment ?? {};
  const model = simulationOf(product);
  const mapping = PROTOCOL_TIMEOUTS[model?.protocol ?? ''];
  if (product?.detector === undefined || model === undefined || mapping === undefined) return undefined;
  const { detector } = product;
  const usesStore =
    faults.some(({ command }) => command === 'promote') ||
    (!('manager' in settings) && STORE_SETTINGS.some((name) => name in settings));
  // The mechanisms of a measured release are not those of one with other timers.
  const isOtherDetector = product.id in CALIBRATIONS && calibrationOf(detector) === undefined;
  const { mechanisms, options = [] }: Partial<SimulationModel> = usesStore || isOtherDetector ? {} : model;
  const { timers, others } = splitTimers(detector, product.otherSettings);
  const optionOf = (name: string): Setting | undefined => findNamed(name, options, settingSections(detector.id));
  const given = Object.entries(others).flatMap(([name, value]) => {
    const option = optionOf(name);
    return option === undefined ? [] : [[option.name, inUnitOf(option, value)] as const];
  });
  const names = [
    ...new Set([
      ...Object.keys(timers).map((name) => settingNamed(detector, name)?.name ?? name),
      ...given.map(([name]) => name),
    ]),
  ];
  // The recorded search for a seeded bug depends on the protocol's default timeouts.
  if (variant !== undefined && names.length === 0) return undefined;
  const values = timerValues(detector, timers);
  const fitted = fitSettings(detector, 1, values);
  const translated = {
    ...mapping.settingsFor(timedDetector(detector, fitted), model.settings),
    ...mechanisms?.({
      ...values,
      ...readProductSettings({ id: product.id, title: product.title, settings: options }, Object.fromEntries(given)),
    }),
  };
  const read = Object.keys({ ...detector.timeout, ...detector.heartbeat });
  const overridden = Object.keys(translated).filter((name) => name in settings);
  return {
    settings: withTimeouts(model.protocol, translated, settings),
    unread: omitSettings(others, Object.keys(others).filter(optionOf)),
    isOverridden: overridden.length > 0,
    notes: {
      conditions:
        overridden.length === 0 || names.length === 0
          ? []
          : [`${formatList(overridden)} took priority over ${formatList(names)}.`],
      ignored: describeUnread(mechanisms === undefined ? names.filter((name) => !read.includes(name)) : []),
      ...flagInvalidTimers(product),
    },
  };
}

function describeUnread(names: readonly string[]): IgnoredInput[] {
  const harmlessBecause = 'only the time to detect a failure is simulated';
  return names.length === 0 ? [] : [{ what: `${formatList(names)} had no effect`, harmlessBecause }];
}

/** Converts a duration such as `30s` to the unit of the option, which is milliseconds unless it has `unitMs`. */
function inUnitOf(option: Setting & { readonly unitMs?: number }, value: SettingValues[string]): SettingValues[string] {
  const ms = parseDurationMs(value);
  return ms === undefined ? value : ms / (option.unitMs ?? 1);
}

function timedDetector(elections: Detector, fitted: FittedSettings): TimedDetector {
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
    own.length === 0 || attempt(() => configFrom(getProtocol(protocol), { nodes: DEFAULT_NODE_COUNT, settings })).ok;
  return isConsistent ? { ...translated, ...others } : others;
}
