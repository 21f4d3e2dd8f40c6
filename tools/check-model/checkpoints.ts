/**
 * Checkpoints of long searches: a header with the original call, followed by the search state. Saving, loading and
 * validation are shared by all tools that search.
 */

import { ByteReader, ByteWriter } from '../../src/engines/model-checker/explore/checkpoint-codec.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import type { CheckpointKeeper, CheckpointStore } from '../../src/kernel/call-services.ts';
import { attempt, FailureError, fail, renderReceived } from '../../src/kernel/failure.ts';
import { isNewer, newerFormatFailure } from '../../src/kernel/newer-format.ts';

export interface SaveResult {
  readonly checkpoint?: string;
  /** The reason why an expected checkpoint is missing. */
  readonly note?: string;
}

/** Identifies a tool's checkpoints by their prefix, e.g. "check 1". */
export interface CheckpointKind {
  readonly tool: string;
  readonly name: string;
  /** Increment when the encoding changes. */
  readonly format: number;
}

/** `header` is plain data; `save` writes the search state after it. */
export async function storeCheckpoint(
  store: CheckpointStore,
  { name, format }: CheckpointKind,
  header: unknown,
  save: (into: ByteWriter) => void,
): Promise<SaveResult> {
  const into = new ByteWriter(store.bytesMax);
  into.json([`${name} ${format}`, header]);
  save(into);
  if (into.isFull)
    return {
      note: `There is no checkpoint: it would exceed the limit of ${Math.round(store.bytesMax / 1024 ** 2)} MB.`,
    };
  try {
    return { checkpoint: await store.save(into.written) };
  } catch (error) {
    if (!(error instanceof FailureError)) throw error;
    return { note: `There is no checkpoint: ${error.failure.message}.` };
  }
}

/** Returns the stored header, and a reader positioned after it. */
export async function loadCheckpoint(
  store: CheckpointStore,
  { tool, name, format }: CheckpointKind,
  id: string,
): Promise<{ readonly header: unknown; readonly from: ByteReader }> {
  const from = new ByteReader((await store.load(id)) ?? failUnknown(id));
  const prefix = from.json();
  const [title, header]: readonly unknown[] = Array.isArray(prefix) ? prefix : [];
  const storedFormat = String(title).startsWith(`${name} `) ? Number(String(title).slice(name.length + 1)) : undefined;
  if (isNewer(storedFormat, format)) {
    fail('model/foreign_checkpoint', newerFormatFailure('the checkpoint', 'continue', storedFormat, format));
  }
  if (storedFormat === format) return { header, from };
  return fail('model/foreign_checkpoint', {
    message: `the checkpoint belongs to a tool other than ${tool}, or to another version`,
    path: 'continue',
    received: renderReceived(id),
    expected: `the checkpoint from a recent ${tool} result`,
    nextStep: 'Continue with the tool that created the checkpoint, or start over.',
  });
}

export interface CheckpointContext {
  readonly checkpoints: CheckpointStore;
  readonly checkpointKeeper?: CheckpointKeeper | undefined;
}

/** Lets the same call resume a search that has run out of time, or was canceled. */
export function keepForSameCall({ checkpointKeeper }: CheckpointContext, checkpoint: string | undefined): Additions {
  if (checkpointKeeper === undefined || checkpoint === undefined) return {};
  checkpointKeeper.keep(checkpoint);
  return { conditions: ['The same call continues this search.'] };
}

/** The checkpoint that the same call has kept, unless it has expired. */
export async function keptCheckpoint({
  checkpoints,
  checkpointKeeper,
}: CheckpointContext): Promise<string | undefined> {
  const id = checkpointKeeper?.earlier;
  return id !== undefined && (await checkpoints.load(id)) !== undefined ? id : undefined;
}

/** Resumes a check from a checkpoint, or restarts it if the checkpoint uses an incompatible state encoding. */
export function resumeOrRestart<Check>(
  create: (from?: ByteReader) => Check,
  from: ByteReader | undefined,
  noun: 'check' | 'exploration',
): { readonly check: Check; readonly note?: string } {
  const resumed = attempt(() => create(from));
  if (resumed.ok) return { check: resumed.value };
  if (resumed.failure.code !== 'model/foreign_checkpoint') throw new FailureError(resumed.failure);
  const reason = 'The checkpoint comes from a version with a different state encoding';
  return { check: create(), note: `${reason}, so the ${noun} started again.` };
}

function failUnknown(id: string): never {
  return fail('model/unknown_checkpoint', {
    message: 'no checkpoint with that id: it never existed, has expired, or is corrupted',
    path: 'continue',
    received: renderReceived(id),
    expected: 'the checkpoint from a recent result',
    nextStep: 'Start over: repeat the call that returned the checkpoint.',
  });
}
