/** Reads the release and the settings of a design's product as `analyze_quorum` and `run_simulation` do. */
import { findProduct, resolveProduct, settingsOf } from '../../../src/catalog/products/catalog.ts';
import { outageTopics } from '../../../src/catalog/products/decisive-settings.ts';
import { omitSettings } from '../../../src/catalog/products/settings.ts';
import { moveVersionToName } from '../../../src/catalog/products/settings-version.ts';
import type { SettingValues } from '../../../src/engines/protocols/settings.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import type { Adjustment, InputRule } from '../../../src/kernel/input-rules.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import { normalizeProduct } from '../../analyze-quorum/product-rules.ts';
import {
  describeDecisive,
  namesOf,
  suggestOmission,
  suggestSpelling,
  unmodeledSettings,
} from '../../analyze-quorum/unmodeled-settings.ts';
import { unusedSettings } from '../../audit-cluster/wording.ts';
import { detectorOf } from '../../tune-timeouts/scope.ts';
import { settingNamed } from '../../tune-timeouts/settings.ts';

/** `settings` has only those of the product's replication model. A design and its next calls keep the others too. */
export type Deployment = DistributedProblem & {
  readonly timeouts?: SettingValues;
  readonly otherSettings?: SettingValues;
};

export const DEPLOYMENT_RULES: readonly InputRule<Deployment>[] = [moveVersion, normalizeProduct, separateSettings];

function moveVersion(problem: Deployment): Adjustment<Deployment> | undefined {
  const change = moveVersionToName(problem);
  return change && { change };
}

function separateSettings({ system = '', settings: given }: Deployment): Adjustment<Deployment> | undefined {
  const product = findProduct(system, 'replication');
  if (product === undefined || given === undefined) return undefined;
  const detector = detectorOf(product.id);
  const timeoutNames = Object.keys(given).filter((name) => detector && settingNamed(detector, name) !== undefined);
  const others = omitSettings(given, timeoutNames);
  const topics = [...outageTopics(true), 'placement', 'reads', 'timing'] as const;
  const { decisive, unused } = unmodeledSettings({ system, settings: others }, topics);
  const settings = omitSettings(others, [...namesOf(decisive), ...unused]);
  return {
    change: {
      settings,
      timeouts: omitSettings(given, Object.keys(others)),
      otherSettings: omitSettings(others, Object.keys(settings)),
    },
    ignored: decisive.length > 0 ? [] : unusedSettings(unused),
    ...(decisive.length > 0 && {
      remedy: suggestSpelling(decisive) ?? suggestOmission(decisive),
      undecided: { reason: `${describeDecisive(decisive)}, so nothing was computed.` },
    }),
  };
}

/** Undefined if there are none. */
function allSettingsOf({ settings, timeouts, otherSettings }: Deployment): SettingValues | undefined {
  const all = { ...settings, ...timeouts, ...otherSettings };
  return Object.keys(all).length === 0 ? undefined : all;
}

/** As the product's configuration file has them, if the tools read that form as the same settings. */
export function nativeSettingsOf(deployment: Deployment): SettingValues | undefined {
  const { system = '', settings = {} } = deployment;
  const product = resolveProduct(system, 'replication');
  const native = product.nativeSettings?.(settings) ?? settings;
  const isSame = attempt(
    () => JSON.stringify(settingsOf(product, native)) === JSON.stringify(settingsOf(product, settings)),
  );
  return allSettingsOf(isSame.ok && isSame.value ? { ...deployment, settings: native } : deployment);
}

/** The problem as a caller would give it. */
export function asArguments(deployment: Deployment): DistributedProblem {
  const { timeouts: _, otherSettings: __, settings: ___, ...problem } = deployment;
  return { ...problem, ...defined({ settings: allSettingsOf(deployment) }) };
}
