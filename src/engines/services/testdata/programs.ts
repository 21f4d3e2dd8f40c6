/** Small programs and checks for searches on a `MemoryTestbed`. */
import type { DeviationKind } from '../model/schedule.ts';
import type { SearchRecord } from '../search/search-record.ts';
import type { Program, Routine, State, Step } from './memory-testbed.ts';

export const FAULTS: DeviationKind[] = [
  'lose-response',
  'lose-request',
  'error',
  'error-after-effect',
  'outage','outage-after-effect',
  'late',
  'client-timeout',
  'pause',
  'kill',
];
export const MINUTE = 60_000;

export const steps = (...list: Step[]): Program =>
  function* () {
    for (const step of list) yield step;
  };

export function* succeeds(step: Step): Generator<Step, boolean, number> {
  try {
    yield step;
    return true;
  } catch {
    return false;
  }
}

export const every = (ms: number, body: Program): Program =>
  function* (process) {
    for (;;) {
      try {
        yield* body(process);
      } catch {}
      yield ['sleep', ms];
    }
  };

export function* increment(): Routine {
  yield ['set', 'n', 1 + (yield ['get', 'n'])];
}

export function* relay(): Routine {
  if (yield ['take', 'jobs']) yield ['call', '/send'];
}

export const lostUpdate = ({ data, responses }: State) => (data.n ?? 0) < responses.filter(({ ok }) => ok).length;
export const calledTwice = ({ calls }: State) => calls.length > 1;
export const notCalled = ({ calls }: State) => calls.length === 0;
export const passes = () => false;
export const enqueue = steps(['set', 'jobs', 1]);

/** The deviations of the failure, or else whether the bound was covered. */
export function resultOf({ failure, obstacle, levels, unconfirmed }: SearchRecord): string {
  if (failure)
    return (
      failure.run.schedule.deviations.map(({ kind, actor, at }) => `${kind} ${actor} ${at}`).join('; ') || 'serial'
    );
  const incomplete = levels.find((level) => level.incomplete > 0)?.firstIncomplete;
  if (incomplete) return incomplete.pending ?? 'diverged';
  return (
    obstacle?.message ??
    (unconfirmed.size > 0
      ? 'unconfirmed'
      : levels.at(Math.min(1, levels.length - 1))?.isExhausted
        ? 'holds'
        : 'stopped')
  );
}
