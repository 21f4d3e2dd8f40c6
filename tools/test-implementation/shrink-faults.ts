/**
 * Looks for the fewest faults, and then the fewest cut links, with which the program still breaks the same promise, by
 * trying again with fewer.
 *
 * A program that keeps its own time does not fail in every run, so a smaller schedule is given up only after several
 * tries; one that has failed each time it could is believed at once.
 */
import type { Link, PlannedFault } from '../../src/engines/harness/faults.ts';
import type { TrialPlan } from '../../src/engines/harness/test-plan.ts';
import type { JudgedTrial } from './judge-trial.ts';

const TRIALS_MAX = 40;
const TRIES_EACH = 3;
/** With as many schedules that fail at the first try, a program is taken to fail whenever it can. */
const FAILURES_TO_BELIEVE = 2;

type TryOnce = (plan: TrialPlan, done: number, total: number) => Promise<JudgedTrial>;

export async function shrinkFaults(failing: JudgedTrial, tryOnce: TryOnce, signal: AbortSignal): Promise<JudgedTrial> {
  const broken = new Set(failing.findings.map(({ kind }) => kind));
  let best = failing;
  let trials = 0;
  let failedAtOnce = 0;
  let failedLater = 0;
  const stillFails = async (faults: readonly PlannedFault[]): Promise<boolean> => {
    const tries = failedLater === 0 && failedAtOnce >= FAILURES_TO_BELIEVE ? 1 : TRIES_EACH;
    for (let attempt = 0; attempt < tries && trials < TRIALS_MAX && !signal.aborted; attempt++) {
      // Only a violation matters here, so no time is allowed for extending faults.
      const judged = await tryOnce({ ...failing.plan, faults, deadlineMs: 0 }, trials, TRIALS_MAX);
      trials += 1;
      if (judged.verdict !== 'violated' || !judged.findings.some(({ kind }) => broken.has(kind))) continue;
      if (attempt === 0) failedAtOnce += 1;
      else failedLater += 1;
      best = judged;
      return true;
    }
    return false;
  };
  let faults: readonly PlannedFault[] = failing.record.faults;
  if (faults.length > 0 && (await stillFails([]))) faults = [];
  for (let index = faults.length - 1; index >= 0 && faults.length > 1; index--) {
    const fewer = faults.filter((_, each) => each !== index);
    if (await stillFails(fewer)) faults = fewer;
  }
  for (const fault of faults) {
    const fewer = await fewestPairs(fault, (smaller) =>
      stillFails(faults.map((each) => (each === fault ? smaller : each))),
    );
    faults = faults.map((each) => (each === fault ? fewer : each));
  }
  return best;
}

/** Leaves out halves, quarters, … of the pairs of nodes between which messages are lost. */
async function fewestPairs(
  fault: PlannedFault,
  stillFails: (fault: PlannedFault) => Promise<boolean>,
): Promise<PlannedFault> {
  // Succession cuts other links at other times.
  if (fault.target === undefined || fault.kind === 'succession') return fault;
  const { target } = fault;
  let pairs = pairsOf(target.links);
  for (
    let size = Math.ceil(pairs.length / 2);
    size >= 1 && pairs.length > 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let from = 0; from < pairs.length && pairs.length > 1; ) {
      const fewer = [...pairs.slice(0, from), ...pairs.slice(from + size)];
      const smaller = { ...fault, target: { ...target, links: fewer.flat() } };
      if (fewer.length > 0 && (await stillFails(smaller))) pairs = fewer;
      else from += size;
    }
  }
  return { ...fault, target: { ...target, links: pairs.flat() } };
}

/** Both directions of a link belong together. */
function pairsOf(links: readonly Link[]): (readonly Link[])[] {
  const pairs = new Map<string, Link[]>();
  for (const link of links) {
    const name = [...link].sort((a, b) => a - b).join(' ');
    const pair = pairs.get(name) ?? [];
    pair.push(link);
    pairs.set(name, pair);
  }
  return [...pairs.values()];
}
