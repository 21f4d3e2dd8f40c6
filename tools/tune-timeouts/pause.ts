/** Decides whether the failure detector or another setting of the product must cover the caller's pause. */

import { TIMEOUT_MS_MAX } from '../../src/deployment/timers.ts';
import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import { defaultSettings } from '../../src/engines/elections/fitted-settings.ts';
import { toleratedStallMs } from '../../src/engines/elections/stalls.ts';
import { timingOf } from '../../src/engines/elections/tune.ts';

interface InterpretedPause {
  /** The pause that the failure detector must tolerate. */
  readonly pauseMs: number | undefined;
  readonly note?: string;
  /** The line that raises the other setting, or an empty string. */
  readonly configLine: string;
}

/** Processing times vary, so the limit leaves a margin above the measured time. */
const PROCESSING_MARGIN = 1.5;

/**
 * With background heartbeats, a pause that the default timeout does not cover is more likely slow processing than a stop
 * of the process, and a timeout that covered it would only delay the detection of crashes.
 */
export function interpretPause(system: ElectionSystem, pauseMs: number | undefined): InterpretedPause {
  const { processingLimit } = system;
  if (pauseMs === undefined || pauseMs === 0) return { pauseMs, configLine: '' };
  if (processingLimit === undefined || pauseMs <= toleratedStallMs(timingOf(system, defaultSettings(system)))) {
    return { pauseMs, configLine: '' };
  }
  const { setting, defaultMs, configText } = processingLimit;
  const limitMs = Math.min(TIMEOUT_MS_MAX, Math.ceil(PROCESSING_MARGIN * pauseMs));
  const isCovered = limitMs <= defaultMs;
  const remedy = isCovered
    ? `the default of ${defaultMs} ms covers it`
    : `raise that setting from ${defaultMs} to ${limitMs} ms, as config does`;
  return {
    pauseMs: undefined,
    note: `The pause is taken as processing time, which must fit into ${setting}: ${remedy}.`,
    configLine: isCovered ? '' : configText.replace('{ms}', String(limitMs)),
  };
}
