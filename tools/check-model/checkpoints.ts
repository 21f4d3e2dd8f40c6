/**
 * Checkpoints of long searches: a header with the call that began it, then how far it is. The tools that search share
 * how they are kept, found again and refused.
 */

import { ByteReader, ByteWriter } from '../../src/engines/model-checker/explore/saved-bytes.ts';
import type { CheckpointStore } from '../../src/kernel/call-services.ts';
import { attempt, FailureError, fail, renderReceived } from '../../src/kernel/failure.ts';
import { isNewer, newerFormat } from '../../src/kernel/newer-format.ts';

export interface Saved {
  readonly checkpoint?: string;
  /** Why there is none, where one would be expected. */
  readonly note?: string;
}

/** What the checkpoints of a tool begin with, e.g. "check 1". */
export interface CheckpointKind {
  readonly tool: string;
  readonly name: string;
  /** Changes when what is written changes. */
  readonly format: number;
}

/** `header` is plain data; `save` writes what follows it. */
export async function storeCheckpoint(
  store: CheckpointStore,
  { name, format }: CheckpointKind,
  header: unknown,
  save: (into: ByteWriter) => void,
): Promise<Saved> {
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

/** The header as it was given, and the bytes after it. */
export async function loadCheckpoint(
  store: CheckpointStore,
  { tool, name, format }: CheckpointKind,
  id: string,
): Promise<{ readonly header: unknown; readonly from: ByteReader }> {
  const from = new ByteReader((await store.load(id)) ?? failUnknown(id));
  const whole = from.json();
  const [title, header]: readonly unknown[] = Array.isArray(whole) ? whole : [];
  const found = String(title).startsWith(`${name} `) ? Number(String(title).slice(name.length + 1)) : undefined;
  if (isNewer(found, format)) {
    fail('model/foreign_checkpoint', newerFormat('the checkpoint', 'continue', found, format));
  }
  if (found === format) return { header, from };
  return fail('model/foreign_checkpoint', {
    message: `the checkpoint is not one of ${tool}, or of another version`,
    path: 'continue',
    received: renderReceived(id),
    expected: `the checkpoint of a recent answer of ${tool}`,
    nextStep: 'Continue with the tool that gave it, or start again.',
  });
}

/** A check from where the checkpoint is, unless another version wrote it that stores states differently. */
export function restored<Check>(
  begin: (from?: ByteReader) => Check,
  from: ByteReader | undefined,
  what: 'check' | 'exploration',
): { readonly check: Check; readonly note?: string } {
  const begun = attempt(() => begin(from));
  if (begun.ok) return { check: begun.value };
  if (begun.failure.code !== 'model/foreign_checkpoint') throw new FailureError(begun.failure);
  const reason = 'The checkpoint was made by another version, which stored states differently';
  return { check: begin(), note: `${reason}: the ${what} started again.` };
}

function failUnknown(id: string): never {
  return fail('model/unknown_checkpoint', {
    message: 'no checkpoint with that id: it never existed, has expired, or is damaged',
    path: 'continue',
    received: renderReceived(id),
    expected: 'the checkpoint of a recent answer',
    nextStep: 'Start again: repeat the call that gave the checkpoint.',
  });
}
