/**
 * Runs kept as files, one per run, in a directory that several server processes share without locks
 * (`stored-files.ts`).
 *
 * The id is the fingerprint of the canonical JSON, and the file holds exactly that text. So a file proves its own
 * integrity: one that does not hash to its name (cut off by a power failure, or edited) is removed and counts as
 * absent. Two processes that write the same run write the same bytes, so it does not matter which one wins. Files of
 * format 1 do not contain its number, which keeps the ids of released runs; later formats write it as `format`.
 *
 * A reader of one page usually wants the next, so the last run stays in memory as long as its file exists. Its content
 * cannot change, because the id is its hash.
 */
import { readFile, rm } from 'node:fs/promises';
import { canonicalJson } from '../../kernel/canonical-json.ts';
import { fail } from '../../kernel/failure.ts';
import { murmurHash3 } from '../../kernel/fingerprint.ts';
import { isNewer, newerFormat } from '../../kernel/newer-format.ts';
import type { RunContent, RunReader, RunWriter } from '../registry/define-tool.ts';
import { describeRun, failOnMissingRun, pageOf, runReference } from './run-pages.ts';
import { type FileKind, fileOf, freshSize, orAbsent, reportingStore, storeFile } from './stored-files.ts';

const STORE_BYTES_MAX = 256 * 1024 * 1024;
const FORMAT = 1;
export const RUN_AGE_MAX_MS = 7 * 24 * 60 * 60 * 1000;
/** A larger run is read again for every page. */
const KEPT_BYTES_MAX = 32 * 1024 * 1024;

export interface FileRunStoreOptions {
  readonly directory: string;
  /** All runs together; the oldest are removed first. A single larger run is refused. */
  readonly bytesMax?: number;
  readonly ageMaxMs?: number;
  readonly nowMs: () => number;
}

/** The run that was read last. */
interface Kept {
  run?: { readonly id: string; readonly content: RunContent };
}

/** Touches the disk only when the first run is saved. */
export function createFileRunStore(options: FileRunStoreOptions): RunWriter & RunReader {
  const kind: FileKind = { ending: '.json', bytesMax: STORE_BYTES_MAX, ageMaxMs: RUN_AGE_MAX_MS, ...options };
  const { directory } = kind;
  const kept: Kept = {};
  return {
    save: (run) => reportingStore(directory, () => saveRun(kind, run)),
    describe: (runId) => reportingStore(directory, async () => describeRun(runId, await loadRun(kind, kept, runId))),
    readPage: (request) =>
      reportingStore(directory, async () => pageOf(await loadRun(kind, kept, request.runId), request)),
  };
}

async function saveRun(kind: FileKind, run: RunContent): Promise<{ id: string; uri: string }> {
  const bytes = new TextEncoder().encode(canonicalJson(run));
  const id = murmurHash3(bytes);
  if (bytes.length > kind.bytesMax) return failOnSize(kind, bytes.length);
  await storeFile(kind, id, bytes);
  return runReference(id);
}

async function loadRun(kind: FileKind, kept: Kept, runId: string): Promise<RunContent> {
  // The id becomes a file name, so only valid ids are accepted.
  if (!/^[0-9a-f]{32}$/.test(runId)) return failOnMissingRun(runId);
  const file = fileOf(kind, runId);
  const size = await freshSize(kind, file);
  if (size === undefined) return failOnMissingRun(runId);
  if (kept.run?.id === runId) return kept.run.content;
  const content = await readRun(file, runId);
  if (size <= KEPT_BYTES_MAX) kept.run = { id: runId, content };
  return content;
}

async function readRun(file: string, runId: string): Promise<RunContent> {
  const bytes = await orAbsent(readFile(file));
  if (bytes === undefined) return failOnMissingRun(runId);
  if (murmurHash3(bytes) !== runId) {
    await rm(file, { force: true });
    return failOnMissingRun(runId);
  }
  const run = JSON.parse(new TextDecoder().decode(bytes)) as RunContent & { readonly format?: unknown };
  if (isNewer(run.format, FORMAT)) fail('run/store_unavailable', newerFormat('the run', file, run.format, FORMAT));
  return run;
}

function failOnSize({ bytesMax }: FileKind, bytes: number): never {
  return fail('run/store_unavailable', {
    message: 'the result is larger than the whole run store',
    received: `${bytes} bytes`,
    expected: `at most ${bytesMax} bytes`,
    nextStep: 'Ask for less, for example with "response_format":"concise".',
  });
}
