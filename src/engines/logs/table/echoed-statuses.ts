/** Finds the error records that repeat the status of a request, which the service also logs as a request. */

import { severityOf } from '../syntax/level.ts';
import type { LineTemplate } from './message-groups.ts';

type StatusRecord = Readonly<Record<'status' | 'node' | 'position' | 'timeMs', number>> & {
  readonly template: LineTemplate;
  readonly isContinuation: boolean;
};

const SAME_REQUEST_MS = 1000;

/** Returns their positions. Each pairs with one record of a lower level that has the same source and status. */
export function findEchoedStatuses(scan: (visit: (record: StatusRecord) => void) => void): ReadonlySet<number> {
  const echoes = new Set<number>();
  /** The unpaired records of a source and status. All are errors, or none is. */
  const open = new Map<number, { isError: boolean; records: { position: number; timeMs: number }[] }>();
  scan(({ status, node, position, timeMs, template, isContinuation }) => {
    if (status < 400 || isContinuation) return;
    const isError = severityOf(template.levelName) >= 2;
    const own = open.get(1000 * node + status) ?? { isError, records: [] };
    open.set(1000 * node + status, own);
    while (timeMs - (own.records[0]?.timeMs ?? timeMs) > SAME_REQUEST_MS) own.records.shift();
    const other = own.isError === isError ? undefined : own.records.shift();
    if (other !== undefined) return void echoes.add(isError ? position : other.position);
    own.isError = isError;
    own.records.push({ position, timeMs });
  });
  return echoes;
}
