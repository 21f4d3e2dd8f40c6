/** Describes the cause of a failed recovery, and the limits of a passing search. */
import { isData, isKillPoint } from '../../../kernel/disk-model/crash-state.ts';
import { BLOCK_BYTES, type Change, type FileHistory } from '../../../kernel/disk-model/file-history.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import { abbreviate, describeCall } from './describe-crash.ts';
import type { CrashCause } from './diagnose-crash.ts';
import type { CrashFailure } from './search-states.ts';

/** Sentences that give the class, the sync that helps, and whether a kill is enough. */
export function describeCause(history: FileHistory, failure: CrashFailure<unknown>): string[] {
  const { state, cause } = failure;
  const [firstLost] = state.lost;
  return [
    ...(cause === undefined ? [] : [`Cause (${cause.kind}): ${explainClass(history, cause, firstLost)}`]),
    ...(cause?.isFixedBySync === true && firstLost !== undefined ? syncAdvice(history, cause, firstLost) : []),
    ...describeKills(history, failure),
  ].map((sentence) => `${sentence}.`);
}

function explainClass({ calls }: FileHistory, { kind, lastKept }: CrashCause, firstLost: Change | undefined): string {
  const [lost, kept] = [firstLost, lastKept].map((change) => change && describeCall(itemAt(calls, change.call)));
  switch (kind) {
    case 'not atomic':
      return `the files are invalid after ${kept}, and no sync can prevent that`;
    case 'torn write':
      return `only a part of ${lost} reached the disk, and no sync can prevent that`;
    case 'missing order':
      return `${kept} reached the disk before ${lost}`;
    case 'early acknowledgment':
      return `the program acknowledged a change before ${lost === undefined ? 'it had written it' : `${lost} was durable`}`;
  }
}

function syncAdvice({ calls, model }: FileHistory, { kind, lastKept }: CrashCause, lost: Change): string[] {
  const call = itemAt(calls, lost.call);
  const path = lost.kind === 'entries' ? itemAt(lost.entries, 0).parent.path : call.path;
  const target = path === '.' ? 'the data directory' : `${lost.kind === 'entries' ? 'the directory ' : ''}${path}`;
  const advice = `An fsync of ${target} right after that ${isData(lost) ? 'write' : 'call'} removes this state`;
  const isRenamed = lastKept?.inode === lost.inode && calls[lastKept.call]?.kind === 'rename';
  return kind === 'missing order' && model === 'ext4' && isRenamed
    ? [advice, 'A default ext4 mount (auto_da_alloc) usually hides it, but only if the rename replaces a file']
    : [advice];
}

function describeKills(history: FileHistory, { state, kills }: CrashFailure<unknown>): string[] {
  if (kills === undefined) return [];
  if (state.lost.length === 0 && isKillPoint(history, state.point))
    return ['A killed process is enough; it needs no power loss'];
  if (kills.passed === kills.total) return ['A process that is killed between two calls recovers'];
  return [`A killed process recovered at ${kills.passed} of ${kills.total} points, and the others were not checked`];
}

/** Sentences about the crash states that this recording cannot have. */
export function recordingLimits({ calls, model }: FileHistory): string[] {
  const block = BLOCK_BYTES[model];
  // Tearing is harmless in a temporary file that is renamed afterwards.
  const inPlace = calls.filter(({ kind, path, subject }) => kind === 'write' && path === subject.path);
  const canTear = inPlace.some(({ start, bytes }) => (start % block) + bytes.length > block);
  const mapped = calls.flatMap(({ kind, path }) => (kind === 'store' ? path : []));
  return [
    ...(inPlace.length === 0 || canTear
      ? []
      : [`No append or overwrite was torn, because none crossed a ${block}-byte boundary; test larger values too.`]),
    ...(mapped.length === 0
      ? []
      : [`The mmap stores to ${abbreviate(mapped, 'more file')} were observed only at syncs and at the exit.`]),
  ];
}
