/** Joins the files of one export, such as a table per minute, so that a pod is one source in all of them. */

import { wholeNameOf } from '../../../kernel/telemetry.ts';
import type { LogContext } from '../input/log-call.ts';
import type { ListedLog } from '../input/open-logs.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { inspectFile } from './inspect-file.ts';

export function isExportName(name: string): boolean {
  return /\.(?:[ct]sv|json|jsonl|ndjson)(?:\.gz)?$/i.test(name);
}

/** Exports belong together if they name their sources in the same field, and the caller gave them no node. */
export function joinExports(
  logs: readonly ListedLog[],
  context: LogContext,
  roles: AssignedRoles | undefined,
): readonly ListedLog[] {
  const isCandidate = ({ name, node }: ListedLog): boolean => node === undefined && isExportName(name);
  if (logs.filter(isCandidate).length < 2) return logs;
  const sampled = new Set(logs.flatMap(({ name }) => (wholeNameOf(name) === name ? [] : [wholeNameOf(name)])));
  const keyOf = (log: ListedLog): string | ListedLog => {
    // The samples of one store may each have other fields.
    if (sampled.has(wholeNameOf(log.name))) return wholeNameOf(log.name);
    const [first] = log.files;
    const inspected = first !== undefined && isCandidate(log) ? inspectFile(first, context, roles) : undefined;
    const { sourceField, sourcePlace, container } =
      inspected !== undefined && 'file' in inspected ? inspected.file.layout : {};
    // A program's own lines may name their host, but the file of another program on that host is a separate log.
    return sourceField === undefined || (sourcePlace !== undefined && container === undefined) ? log : sourceField;
  };
  return [...Map.groupBy(logs, keyOf).values()].map(asOneExport);
}

export function asOneExport(logs: readonly ListedLog[]): ListedLog {
  const last = logs.at(-1) as ListedLog;
  return logs.length === 1 ? last : { ...last, files: logs.flatMap((log) => log.files), mayOverlap: true };
}
