/** Turns a scope into the files of a fetch, and finds the manifests of saved fetches among a call's files. */

import * as z from 'zod';
import type { LogContext } from '../../src/engines/logs/input/log-call.ts';
import { fileNameOf } from '../../src/engines/logs/input/log-origins.ts';
import { parseObject } from '../../src/engines/logs/syntax/fields.ts';
import { HAS_LEVEL, rankMetric, STRATA } from '../../src/engines/logs/syntax/strata.ts';
import { readClock } from '../../src/kernel/budget.ts';
import { formatTimestamp } from '../../src/kernel/calendar.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { TIME_LIMIT_MS_DEFAULT } from '../../src/kernel/limits.ts';
import { type FetchManifest, type FetchPeriod, MANIFEST_FILE, type Scope } from '../../src/kernel/telemetry.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { ToolContext } from '../../src/runtime/registry/define-tool.ts';
import { fetchPeriodOf, findKept, isAskedAlike, requireAround } from './fetch-period.ts';
import type { LogRequest } from './schema.ts';

export interface FetchedInput {
  readonly request: LogRequest;
  readonly files: TextFiles;
  readonly fetches: readonly FetchManifest[];
}

/** The rest of the time limit is for the analysis. */
const FETCH_SHARE = 0.6;

export async function fetchScope(request: LogRequest, scope: Scope, context: ToolContext): Promise<FetchedInput> {
  const { sources, signal, progress, budget } = context;
  const other = (['paths', 'logs'] as const).find((name) => request[name] !== undefined);
  if (other !== undefined)
    fail('input/conflict', {
      message: `scope and ${other} are both given`,
      path: other,
      expected: 'one of them',
      nextStep:
        'To combine them, save the fetch with `quorate logs --save FOLDER`, and pass that folder with the files.',
    });
  if (sources === undefined)
    return fail('source/not_configured', {
      message: 'no telemetry store is configured',
      path: 'scope',
      expected: 'a sources file, which --sources or QUORATE_SOURCES names',
      nextStep: text`Pass exported files in ${arg('paths')}, or ask the operator for that file: docs/operate/sources.md.`,
    });
  const nowMs = sources.nowMs();
  const { since, until, query } = request;
  const asked = defined({ since, until });
  const { manifest, paths, files } = await sources.open(
    scope,
    (kept) =>
      findKept(kept, request, nowMs) ?? {
        scope,
        asked,
        period: fetchPeriodOf(asked, nowMs),
        strata: STRATA,
        hasLevel: HAS_LEVEL,
        rankMetric,
      },
    { limitMs: FETCH_SHARE * (budget.time?.limitMs ?? TIME_LIMIT_MS_DEFAULT), signal, progress },
  );
  readClock(budget);
  requireAround(manifest, query?.around);
  const period = timesOf(isAskedAlike(manifest, asked) ? manifest.period : fetchPeriodOf(asked, nowMs));
  // A query without a period also reads the baseline.
  const selected =
    query === undefined ? period : defined({ since: since && period.since, until: until && period.until });
  const filesOf = (path: string): TextFiles => (paths.includes(path) ? files : context.files);
  return {
    request: { ...request, ...selected, paths: [...paths] },
    files: {
      list: (path) => filesOf(path).list(path),
      read: (path, use) => filesOf(path).read(path, use),
      unpack: async (path, options) => filesOf(path).unpack?.(path, options),
    },
    fetches: [manifest],
  };
}

function timesOf({ sinceMs, untilMs }: FetchPeriod): { since: string; until: string } {
  return { since: formatTimestamp(sinceMs), until: formatTimestamp(untilMs) };
}

const sentences = z.array(z.string().max(1000)).max(100);
const time = z.int().min(0).max(4e12);
const manifestSchema = z.object({
  version: z.literal(1),
  scope: z.object({ namespace: z.string().optional(), services: z.array(z.string()).optional() }),
  period: z.object({ fromMs: time, sinceMs: time, untilMs: time }),
  asked: z.object({ since: z.string().optional(), until: z.string().optional() }),
  fetchedMs: time,
  stores: z.array(
    z.object({
      name: z.string().max(40),
      kind: z.string().max(40),
      fetched: z.string().max(200),
      bytes: z.number(),
      requests: z.number(),
      gaps: sentences,
      sample: z.string().max(1000).optional(),
      notes: sentences,
    }),
  ),
});

/** A saved fetch gives the same report as the call that made it, with the same gaps. */
export function findSavedFetches(request: LogRequest, { files }: LogContext): FetchedInput {
  const isManifest = (path: string): boolean => fileNameOf(path) === MANIFEST_FILE;
  const names = new Set((request.paths ?? []).flatMap((path) => files.list(path)).filter(isManifest));
  const fetches = [...names].map((name) => readManifest(name, files));
  const [only, second] = fetches;
  if (only === undefined) return { request, files, fetches };
  const hasPeriod = second !== undefined || (request.query ?? request.since ?? request.until) !== undefined;
  return {
    request: hasPeriod ? request : { ...request, ...timesOf(only.period) },
    files: { ...files, list: (path) => files.list(path).filter((name) => !isManifest(name)) },
    fetches,
  };
}

function readManifest(path: string, files: TextFiles): FetchManifest {
  const content = files.read(path, ({ chunks }) => [...chunks].join(''));
  return (
    manifestSchema.safeParse(parseObject(content.trim())).data ??
    fail('file/unreadable', {
      message: 'the manifest of a saved fetch is damaged, or is from a later version',
      received: path,
      nextStep: 'Update quorate. Without this file, the exports are read as if they were complete.',
    })
  );
}
