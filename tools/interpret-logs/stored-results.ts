/** Keeps what is derived from all files of a call, such as its report, until one of them changes. */

import type { LogContext } from '../../src/engines/logs/input/log-call.ts';
import { isRepeatable, readSourcesInThreads } from '../../src/engines/logs/table/log-sources.ts';
import { STORED_BYTES_MIN } from '../../src/engines/logs/table/parse-log.ts';
import { readClock } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { FetchManifest } from '../../src/kernel/telemetry.ts';
import { ANALYSIS_SHARE } from './analyze-sources.ts';
import { handleInterpretLogs } from './handler.ts';
import type { AnsweredLogReport, LogRequest } from './schema.ts';

export interface FileStamps {
  /** Names the files and the way in which they are read. */
  readonly key: string;
  readonly version: string;
}

/**
 * Returns undefined if the files are small, or have just changed. Take the stamps before the read, so that a change during it
 * gives another version.
 */
export function stampFiles(
  { paths = [], nodes, system, roles }: LogRequest,
  { files }: LogContext,
): FileStamps | undefined {
  const stamps = paths
    .flatMap((path) => files.list(path))
    .map((path) => {
      const read = attempt(() =>
        files.read(path, ({ identity, version, bytes }) => ({ path, identity, version, bytes })),
      );
      return read.ok ? read.value : { path, identity: '', version: read.failure.message, bytes: 0 };
    });
  const bytes = stamps.reduce((sum, each) => sum + each.bytes, 0);
  if (bytes < STORED_BYTES_MIN.call || stamps.some(({ version }) => version === undefined)) return undefined;
  return { key: JSON.stringify([paths, stamps[0]?.identity, nodes, system, roles]), version: JSON.stringify(stamps) };
}

/** Returns the stored report of the same call, or else reads the logs. */
export async function reportOf(
  input: LogRequest,
  context: LogContext,
  fetches: readonly FetchManifest[],
): Promise<AnsweredLogReport> {
  const { cache, budget } = context;
  const files = cache && stampFiles(input, context);
  const key = `report ${JSON.stringify([files?.key, input, fetches])}`;
  const [version, stored] = ((files && cache?.read(key)?.value) ?? []) as [string?, AnsweredLogReport?];
  if (stored !== undefined && version === files?.version) return stored;
  const sources = await readSourcesInThreads(input, context);
  const report = handleInterpretLogs(input, context, fetches, sources);
  readClock(budget);
  const isInTime = budget.exhausted === undefined && (budget.time?.share ?? 0) < ANALYSIS_SHARE;
  if (files !== undefined && isRepeatable(sources) && isInTime) cache?.write(key, [files.version, report], []);
  return report;
}
