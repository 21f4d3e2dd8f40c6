/** A job may give up on a call, if it records that. Data that only differs from a success is no record: the job may be stuck. */

import type { Json } from '../../../../kernel/canonical-json.ts';
import { maskValues } from '../../model/masks.ts';
import { backgroundWorkOf, type Exchange, type ServiceRun, workOf } from '../../model/schedule.ts';
import { asTimeMs } from '../values.ts';
import { ROUNDING_MS } from '../variation.ts';
import { increaseOf, isEmpty, isSameColumn, overlaps, textOf, type Write, writesOf } from './writes.ts';

/** A time that is an hour or more ahead may be the current time in another zone. */
const BACKOFF_MS_MAX = 3_600_000 - ROUNDING_MS;

/** The writes of a successful job before and after its call. */
interface Stages {
  readonly claim: readonly Write[];
  readonly completion: readonly Write[];
}

/** `success` is a run without a fault. `isLost` recognizes the attempts of the lost call. */
export function hasRecordedFailure(run: ServiceRun, success: ServiceRun, isLost: (call: Exchange) => boolean): boolean {
  const [work, usual] = [backgroundWorkOf(run), backgroundWorkOf(success)];
  if (!usual.some(isLost)) return false;
  // The writes after a later call that failed are about that call.
  const start = work.findLastIndex(isLost) + 1;
  const end = work.findIndex(({ verb, fault }, index) => index >= start && start > 0 && verb === 'call' && fault);
  const reaction = work.slice(start, end < 0 ? undefined : end);
  const [writes, usualWrites] = [writesOf(work), writesOf(workOf(success))];
  const records = lastingWrites(writes).filter(({ commit, to }) => reaction.includes(commit) && !isEmpty(to));
  const stages = stagesOf(usual, isLost);
  const status = records.find((each) => isNewStatus(each, writes, usualWrites) || isNewCode(each, writes, stages));
  if (status !== undefined) {
    const wasRetried = writesOf(work.slice(work.findIndex(isLost), start)).length > 0;
    return wasRetried || !records.some((each) => each.commit === status.commit && schedulesRetry(each, run, stages));
  }

  const attempts = work.filter(isLost).length;
  if (attempts === 0 || stages.completion.length === 0 || looksDone(writes, stages)) return false;
  const own = records.filter((record) => !writesOf(usual).some((each) => isSameColumn(each, record)));
  const isWrittenOnce = (record: Write): boolean => writes.filter((each) => isSameColumn(each, record)).length === 1;
  const hasEnded = own.some((record) => isWrittenOnce(record) && isStamp(record, run));
  if (hasEnded && releasesLease(writesOf(reaction), stages)) return true;
  // A number or a time that every attempt writes only schedules the next one.
  return (
    !looksRunning(writes, stages) &&
    own.some((record) => !isQuantity(record.to) || (attempts > 1 && isWrittenOnce(record)))
  );
}

function stagesOf(work: readonly Exchange[], isCall: (call: Exchange) => boolean): Stages {
  const call = work.findLastIndex(isCall);
  return { claim: writesOf(work.slice(0, call)), completion: writesOf(work.slice(call)) };
}

/** The writes that no later one replaces or deletes. */
function lastingWrites(writes: readonly Write[]): Write[] {
  const replaces = (later: Write, write: Write): boolean =>
    isSameColumn(later, write) || (later.column === undefined && later.to === null && overlaps(later, write));
  return writes.filter((write, index) => !writes.slice(index + 1).some((later) => replaces(later, write)));
}

/** Whether a column went from one word to another that it never has in a success, as from `queued` to `failed`. */
function isNewStatus(record: Write, writes: readonly Write[], usual: readonly Write[]): boolean {
  const isWord = (value: Json): boolean => typeof value === 'string' && value !== '' && maskValues(value) === value;
  const initial = writes.find((each) => isSameColumn(each, record))?.from ?? null;
  const known = usual.flatMap((each) => (isSameColumn(each, record) ? [each.from, each.to] : []));
  return (
    [initial, record.to].every(isWord) &&
    ![initial, ...known].includes(record.to) &&
    usual.some(({ subject }) => subject === record.subject)
  );
}

/** A numeric status, which ends with another value than in a success. A counter would take the same step as there. */
function isNewCode(record: Write, writes: readonly Write[], stages: Stages): boolean {
  const isOwn = (each: Write): boolean => isSameColumn(each, record);
  const usual = [...stages.claim, ...stages.completion].filter(isOwn);
  const done = stages.completion.findLast(isOwn);
  return (
    done !== undefined &&
    [record, ...usual].every(({ from, to }) => isCode(from) && isCode(to)) &&
    usual.every(({ from, to }) => from !== record.to && to !== record.to) &&
    increaseOf(record) !== increaseOf(done) &&
    // The number may be a duration, so no other column may contradict it. Both outcomes may stamp their time.
    !looksDone(
      writes.filter(({ to }) => !isTime(to)),
      stages,
    ) &&
    !looksRunning(writes, stages)
  );
}

/** A time in the near future makes a new status one of waiting, unless a success sets that time too. */
function schedulesRetry(record: Write, run: ServiceRun, { completion }: Stages): boolean {
  const delayMs = delayOf(record, run);
  const isUsual = completion.some((each) => isSameColumn(each, record) && isTime(each.to));
  return !isUsual && delayMs > ROUNDING_MS && delayMs < BACKOFF_MS_MAX;
}

/** A flag or the current time in an empty column, which can stand for a status. */
function isStamp(record: Write, run: ServiceRun): boolean {
  return isEmpty(record.from) && (record.to === true || Math.abs(delayOf(record, run)) <= ROUNDING_MS);
}

/** The distance of a written time from its commit. NaN for other values. */
function delayOf({ to, commit }: Write, { startMs = Number.NaN }: ServiceRun): number {
  return (asTimeMs(textOf(to)) ?? Number.NaN) - startMs - commit.atMs;
}

function releasesLease(reaction: readonly Write[], { claim }: Stages): boolean {
  return reaction.some(
    (write) => write.column !== undefined && write.to === null && claim.some((each) => isSameColumn(each, write)),
  );
}

/** A renewed time marks no stage. */
function looksDone(writes: readonly Write[], { completion }: Stages): boolean {
  return completion.some((each) => !(isTime(each.from) && isTime(each.to)) && hasMark(writes, each));
}

/** A number of the claim is a status if the completion changes it again, and otherwise counts the attempts. */
function looksRunning(writes: readonly Write[], { claim, completion }: Stages): boolean {
  const isStatus = (write: Write): boolean =>
    !isQuantity(write.to) ||
    (write.commit === claim.find(({ subject }) => subject === write.subject)?.commit &&
      completion.some((each) => isSameColumn(each, write) && isCode(each.to) && !isEmpty(each.to)));
  return claim.some((each) => each.column !== undefined && isStatus(each) && hasMark(writes, each));
}

function hasMark(writes: readonly Write[], mark: Write): boolean {
  const isEqual = ({ to }: Write): boolean =>
    mark.column === undefined || isTime(mark.to) ? !isEmpty(to) : textOf(to) === textOf(mark.to);
  return !isEmpty(mark.to) && lastingWrites(writes).some((each) => isSameColumn(each, mark) && isEqual(each));
}

function isCode(value: Json): boolean {
  return /^-?\d+$/.test(textOf(value)) && !isTime(value);
}

function isQuantity(value: Json): boolean {
  return isTime(value) || !Number.isNaN(Number(textOf(value)));
}

function isTime(value: Json): boolean {
  return asTimeMs(textOf(value)) !== undefined;
}
