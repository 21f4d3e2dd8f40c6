/** The arguments of `tune_timeouts` that the system or another argument leaves without effect. */

import { systemNamed } from '../../src/catalog/products/catalogue.ts';
import type { TunedTimeouts } from '../../src/engines/elections/tune.ts';
import { formatNumber } from '../../src/kernel/format.ts';
import type { IgnoredArgument } from '../../src/kernel/ignored-arguments.ts';
import { ignoredWhen } from '../../src/kernel/ignored-when.ts';
import type { TimeoutRequest } from './schema.ts';

export function ignoredTimeoutArguments(request: TimeoutRequest): IgnoredArgument[] {
  const { title, lease, election, heartbeatsBypassDisk } = systemNamed(request.system, 'elections');
  return [
    ...ignoredWhen(request.rtt_samples_ms !== undefined, ['rtt_p99_ms'], 'the percentiles come from rtt_samples_ms'),
    ...ignoredWhen(lease === undefined, ['clock_drift_ppm'], `no leader lease is modeled for ${title}`),
    ...ignoredWhen(
      election === undefined && heartbeatsBypassDisk === true,
      ['fsync_p99_ms'],
      `disk writes are not modeled in a failover of ${title}`,
    ),
  ];
}

/** Rounding to whole ticks or seconds by less than this share is not worth a sentence. */
const ROUNDING_MAX = 0.01;

/** Sentences for given timeouts that were not used as given. */
export function adjustedTimeoutNotes(request: TimeoutRequest, { timeoutMinMs }: TunedTimeouts): string[] {
  const { election_timeout_min_ms: minMs = timeoutMinMs, node_timeouts_ms: each, nodes } = request;
  const notes: string[] = [];
  if (Math.abs(minMs - timeoutMinMs) > ROUNDING_MAX * minMs) {
    notes.push(
      `election_timeout_min_ms ${formatNumber(minMs)} became ${formatNumber(timeoutMinMs)} ms, to fit the system's settings.`,
    );
  }
  if (each !== undefined && each.length !== nodes) {
    notes.push(`node_timeouts_ms lists ${each.length} members, but the figures are for nodes=${nodes}.`);
  }
  return notes;
}
