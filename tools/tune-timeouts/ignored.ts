/**
 * Reports the arguments of `tune_timeouts` that have no effect for the chosen product or because of another argument.
 */

import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import { configuredTimeoutMs, type TunedTimeouts } from '../../src/engines/elections/tune.ts';
import { formatNumber } from '../../src/kernel/format.ts';
import { type IgnoredArgument, ignoredWhen } from '../../src/kernel/ignored-arguments.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { TimeoutRequest } from './schema.ts';

export function ignoredTimeoutArguments(request: TimeoutRequest): IgnoredArgument[] {
  const model = request.detector;
  if (model === undefined) {
    const unused = ['settings', 'nodes', 'election_timeout_max_ms', 'node_timeouts_ms', 'clock_drift_ppm', 'charts'];
    return ignoredWhen(true, unused, 'the elections of this system are not modeled');
  }
  const { title, lease, election, heartbeatsBypassDisk } = model;
  return [
    ...ignoredWhen(
      request.rtt_samples_ms !== undefined,
      ['rtt_p99_ms'],
      text`the percentiles come from ${arg('rtt_samples_ms')}`,
    ),
    ...ignoredWhen(lease === undefined, ['clock_drift_ppm'], `no leader lease is modeled for ${title}`),
    ...ignoredWhen(
      election === undefined && heartbeatsBypassDisk === true,
      ['fsync_p99_ms'],
      `disk writes are not modeled in a failover of ${title}`,
    ),
  ];
}

/** Smaller relative changes, from rounding to ticks or seconds, are not reported. */
export const ROUNDING_MAX = 0.01;

/** Notes about requested timeouts that were adjusted. */
export function adjustedTimeoutNotes(system: ElectionSystem, request: TimeoutRequest, tuned: TunedTimeouts): Text[] {
  const { setting_ms: settingMs, election_timeout_min_ms: minMs, node_timeouts_ms: nodeTimeouts, nodes } = request;
  const fittedMs = settingMs === undefined ? tuned.timeoutMinMs : configuredTimeoutMs(system, tuned.settings);
  const requestedMs = settingMs ?? minMs ?? fittedMs;
  const notes: Text[] = [];
  if (Math.abs(requestedMs - fittedMs) > ROUNDING_MAX * requestedMs) {
    notes.push(
      `The timeout of ${formatNumber(requestedMs)} ms became ${formatNumber(fittedMs)} ms, to fit the system's settings.`,
    );
  }
  if (nodeTimeouts !== undefined && nodeTimeouts.length !== nodes) {
    notes.push(
      text`${arg('node_timeouts_ms')} lists ${nodeTimeouts.length} members, but the results are for ${arg('nodes', nodes)}.`,
    );
  }
  return notes;
}
