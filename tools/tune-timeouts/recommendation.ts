/** Chooses the settings for the fields `recommended` and `config`, and states where they come from. */

import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import { defaultSettings } from '../../src/engines/elections/fitted-settings.ts';
import { type Stalls, toleratedStallMs } from '../../src/engines/elections/stalls.ts';
import {
  longestStallMs,
  type RequestedTimeouts,
  type TunedTimeouts,
  tuneTimeouts,
} from '../../src/engines/elections/tune.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList, formatNumber } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { ROUNDING_MAX } from './ignored.ts';
import {
  type CheckedTimeout,
  comparableMs,
  isRejected,
  judgeRecommendation,
  stepDownSetting,
} from './judge-timeout.ts';

export interface Recommendation {
  readonly timeouts: TunedTimeouts;
  readonly source: 'computed' | 'input';
  /** Names the timeout that the figures describe, if these settings replace it. */
  readonly checkedName?: string;
  /** Relates these settings to the caller's timeout. */
  readonly notes?: Additions;
}

/** Callers copy `config`, so it never has values that the judgment rejects. */
export function recommendationFor(checked: CheckedTimeout, nodes: number): Recommendation {
  const { system, tuned } = checked;
  const recommended = isRejected(checked) ? replacementFor(checked, nodes) : tuned;
  if (recommended === tuned) return { timeouts: tuned, source: 'input' };
  const { values } = recommended.settings;
  const changes = system.settings
    .filter(({ name, defaultValue }) =>
      [defaultValue, tuned.settings.values.get(name)].some((value) => value !== values.get(name)),
    )
    .map(({ name }) => `${name}=${values.get(name)}`);
  const list = changes.length === 0 ? '' : ` (${formatList(changes)})`;
  const isAdjusted = comparableMs(checked, tuned.settings) > checked.requestedMs * (1 + ROUNDING_MAX);
  const given = checked.hasSettings ? 'your settings' : 'your timeout';
  const checkedName = isAdjusted ? 'the closest accepted timeout' : given;
  const timeoutMs = comparableMs(checked, recommended.settings);
  const isKept = timeoutMs === comparableMs(checked, tuned.settings);
  const change = isKept
    ? 'keep the timeout, and correct the other settings'
    : `use ${formatNumber(timeoutMs)} ms instead`;
  return {
    timeouts: recommended,
    source: 'computed',
    checkedName,
    notes: {
      remedy: `The fields recommended and config ${change}${list}. The other figures describe ${checkedName}.`,
      conditions: [judgeRecommendation({ ...checked, tuned: recommended })],
    },
  };
}

/**
 * Prefers the smallest change: one setting, then the caller's timeout with the vendor's ratios if it is the longer one,
 * then the computed settings. If none passes, the longer timeout comes closest, unless the product would reject it.
 */
function replacementFor(checked: CheckedTimeout, nodes: number): TunedTimeouts {
  const { system, tuned, recommended, trips, stalls } = checked;
  const isLonger = tuned.timeoutMinMs > recommended.timeoutMinMs;
  const requests = [...withLongerStepDown(checked), ...(isLonger ? [{ minMs: tuned.timeoutMinMs }] : [])];
  const candidates = requests
    .map((requested) => attempt(() => tuneTimeouts(system, trips, nodes, requested, stalls)))
    .flatMap((result) => (result.ok ? [result.value] : []));
  const passing = [...candidates, recommended].find(
    (each) => judgeRecommendation({ ...checked, tuned: each }) === undefined,
  );
  if (passing !== undefined || !isLonger) return passing ?? recommended;
  return tuned.settings.violatedRules.length === 0 ? tuned : (candidates.at(-1) ?? recommended);
}

function withLongerStepDown(checked: CheckedTimeout): RequestedTimeouts[] {
  const { system, tuned, stalls } = checked;
  const { name, unit = 1 } = stepDownSetting(checked) ?? {};
  if (name === undefined) return [];
  const values = Object.fromEntries(tuned.settings.values);
  const missingMs = longestStallMs(system, stalls) - toleratedStallMs(tuned);
  return [{ values: { ...values, [name]: Math.floor(Number(values[name]) + missingMs / Number(unit)) + 1 } }];
}

/** A vendor's production values can be shorter than its defaults, which is safe only on hosts that do not stall. */
export function belowDefaultNotes(
  system: ElectionSystem,
  { timeouts, source }: Recommendation,
  { pauseMs }: Stalls,
  isNetworkMeasured: boolean,
): string[] {
  const defaultMs = defaultSettings(system).duration(system.timeout);
  const assumed = [...(isNetworkMeasured ? [] : ['a fast network']), ...(pauseMs === undefined ? ['no pauses'] : [])];
  if (source === 'input' || timeouts.timeoutMinMs >= defaultMs || assumed.length === 0) return [];
  return [
    `The recommended timeout is shorter than the default of ${formatNumber(defaultMs)} ms, and assumes ${formatList(assumed)}: do not apply it if false failovers already occur.`,
  ];
}

/** Without any measurement, the result may be the very settings under which the caller's leaders flap. */
export const UNMEASURED_NOTE = text`Nothing was measured, so these settings are not a fix for false failovers: pass the longest stall as ${arg('pause_ms')} to get a timeout that covers it.`;
