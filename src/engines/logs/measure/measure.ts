/** Counts the records of each service, and compares its requests, traces and sources with their own past. */

import { overlapsPeriod } from '../model/period.ts';
import { DETECTION_MS } from '../model/thresholds.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { Change } from './change.ts';
import type { RecordTotals } from './errors.ts';
import { countRecords } from './errors.ts';
import { type FirstErrors, findFirstErrors } from './first-errors.ts';
import { collectRequests, type Requests } from './request-times.ts';
import { findRequestChanges } from './requests.ts';
import { findSilences, findSourceChanges } from './sources.ts';
import { findTraceChanges } from './trace-steps.ts';

export interface Measurements extends RecordTotals {
  readonly table: RecordTable;
  readonly requests: Requests;
  readonly firstErrors: FirstErrors;
  /** Those in the selected period. */
  readonly changes: readonly Change[];
}

export function measure(table: RecordTable): Measurements {
  const requests = collectRequests(table);
  const firstErrors = findFirstErrors(table);
  const served = findRequestChanges(table, requests, firstErrors);
  // A request that fails or is slow also skips or delays its steps.
  const isExplained = ({ fromMs }: Change): boolean =>
    served.some((other) => other.isSignificant && other.fromMs - DETECTION_MS < fromMs && fromMs < other.untilMs);
  // These rest on lines that are absent, which a partial log does not show.
  const isWhole = table.incident.writers.every((_, node) => !table.isPartial(node));
  const all = [
    ...served,
    ...(isWhole ? findTraceChanges(table) : []).filter((change) => !isExplained(change)),
    ...[...findSourceChanges(table), ...findSilences(table)].filter(
      ({ version, line }) => version !== undefined || !table.isPartial(line.node),
    ),
  ];
  return {
    ...countRecords(table),
    table,
    requests,
    firstErrors,
    changes: all.filter((change) => overlapsPeriod(table.incident.period, change)),
  };
}
