/**
 * A TLA+ specification of a job queue with expiring leases, with up to millions of states. Some variants have a bug.
 * The key comes from a breadth-first search of the same transitions, implemented below on states packed into single
 * numbers.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { exploreAll } from './breadth-first.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const queueSpecification: Family = {
  name: 'queue-specification',
  unit: 'jobs',
  sizeMin: 1,
  sizeMax: 5,
  generate,
};

/**
 * The queue accepts results only under the current lease (correct), accepts any result for a leased job (also correct),
 * accepts every result, or re-leases finished jobs when their lease expires.
 */
const QUEUES = ['compares', 'asks whether leased', 'takes all', 'leases again'] as const;

interface QueueSetup {
  readonly queue: (typeof QUEUES)[number];
  readonly jobs: number;
  readonly workers: number;
  readonly leases: number;
  readonly tolerated: number;
}

function generate(size: number, rng: Prng): Instance {
  const leases = 2 + rng.nextInt(2);
  const setup: QueueSetup = {
    queue: pick(QUEUES, rng),
    jobs: size,
    workers: 2 + (size > 3 ? 0 : rng.nextInt(2)),
    leases,
    tolerated: Math.max(1, leases - 1 - rng.nextInt(2)),
  };
  const specification = render(setup);
  const workers = upTo(setup.workers).map((index) => `w${index + 1}`);
  const call = { specification, constants: { Workers: `{${workers.join(', ')}}` }, check_deadlock: false };
  const { states, depth, steps } = exploreAll(
    [0 as number],
    (state) => queueSteps(state, setup),
    (state) => hasTooManyResults(state, setup),
  );
  return {
    question:
      `A specification in TLA+. Workers is a set of ${setup.workers} model values. Is FewResults an invariant? Give verdict, holds or violated; steps, how many steps after the initial state a ` +
      'shortest path to a violation has, or 0 if there is none; states, how many distinct states are reachable if one goes on after violations, without symmetry reduction; and depth, as TLC ' +
      `counts it: how many states, the initial one included, a shortest path to the state that is furthest away has.\n\n${specification}`,
    answer: { verdict: steps === undefined ? 'holds' : 'violated', steps: steps ?? 0, states, depth },
    grading: { verdict: 'verdict' },
    calls: [
      { tool: 'check_specification', input: call, finds: { states: 'states.distinct', depth: 'states.depth' } },
      {
        tool: 'check_specification',
        input: { ...call, invariants: ['FewResults'] },
        finds: { verdict: 'verdict', steps: 'summary | match /violated after (\\d+) step/ | or 0' },
      },
    ],
  };
}

function render({ queue, jobs, leases, tolerated }: QueueSetup): string {
  const guard = {
    compares: ' /\\ phase[job[w]] = "leased" /\\ held[w] = lease[job[w]]',
    'leases again': ' /\\ phase[job[w]] = "leased" /\\ held[w] = lease[job[w]]',
    'asks whether leased': ' /\\ phase[job[w]] = "leased"',
    'takes all': '',
  }[queue];
  return String.raw`---- MODULE Queue ----
EXTENDS Naturals
CONSTANT Workers
VARIABLES phase, lease, results, job, held
vars == <<phase, lease, results, job, held>>
Jobs == 1 .. ${jobs}

Init ==
  /\ phase = [j \in Jobs |-> "waiting"] /\ lease = [j \in Jobs |-> 0] /\ results = [j \in Jobs |-> 0]
  /\ job = [w \in Workers |-> 0] /\ held = [w \in Workers |-> 0]

Take(w, j) ==
  /\ job[w] = 0 /\ phase[j] = "waiting" /\ lease[j] < ${leases}
  /\ phase' = [phase EXCEPT ![j] = "leased"] /\ lease' = [lease EXCEPT ![j] = @ + 1]
  /\ job' = [job EXCEPT ![w] = j] /\ held' = [held EXCEPT ![w] = lease[j] + 1]
  /\ UNCHANGED results

\* The worker does not learn of it.
Expire(j) ==
  /\ phase[j] ${queue === 'leases again' ? '# "waiting"' : '= "leased"'} /\ phase' = [phase EXCEPT ![j] = "waiting"]
  /\ UNCHANGED <<lease, results, job, held>>

Finish(w) ==
  /\ job[w] # 0${guard}
  /\ phase' = [phase EXCEPT ![job[w]] = "done"] /\ results' = [results EXCEPT ![job[w]] = @ + 1]
  /\ job' = [job EXCEPT ![w] = 0] /\ held' = [held EXCEPT ![w] = 0]
  /\ UNCHANGED lease

Crash(w) ==
  /\ job[w] # 0 /\ job' = [job EXCEPT ![w] = 0] /\ held' = [held EXCEPT ![w] = 0]
  /\ UNCHANGED <<phase, lease, results>>

Next ==
  \/ \E w \in Workers : Finish(w) \/ Crash(w) \/ \E j \in Jobs : Take(w, j)
  \/ \E j \in Jobs : Expire(j)
Spec == Init /\ [][Next]_vars
FewResults == \A j \in Jobs : results[j] <= ${tolerated}
====`;
}

const WAITING = 0;
const LEASED = 1;
const DONE = 2;

/** An unpacked state. Jobs are indexed from 0. A worker's `job` is 1-based, with 0 for none. */
interface Fields {
  readonly jobs: readonly (readonly [phase: number, lease: number, results: number])[];
  readonly workers: readonly (readonly [job: number, held: number])[];
}

/** Unpacks a mixed-radix state, least significant digit first. */
function unpack(state: number, { jobs, workers, leases }: QueueSetup): Fields {
  let rest = state;
  const digit = (base: number): number => {
    const value = rest % base;
    rest = (rest - value) / base;
    return value;
  };
  return {
    jobs: upTo(jobs).map(() => [digit(3), digit(leases + 1), digit(leases + 1)]),
    workers: upTo(workers).map(() => [digit(jobs + 1), digit(leases + 1)]),
  };
}

function pack(fields: Fields, { jobs, leases }: QueueSetup): number {
  let state = 0;
  for (const [job, held] of fields.workers.toReversed()) state = (state * (leases + 1) + held) * (jobs + 1) + job;
  for (const [phase, lease, results] of fields.jobs.toReversed())
    state = ((state * (leases + 1) + results) * (leases + 1) + lease) * 3 + phase;
  return state;
}

function hasTooManyResults(state: number, setup: QueueSetup): boolean {
  return unpack(state, setup).jobs.some(([, , results]) => results > setup.tolerated);
}

function queueSteps(state: number, setup: QueueSetup): number[] {
  const { jobs, workers } = unpack(state, setup);
  const next: Fields[] = [];
  for (const [j, [phase, lease, results]] of jobs.entries()) {
    const expires = phase === LEASED || (phase === DONE && setup.queue === 'leases again');
    if (expires) next.push({ workers, jobs: jobs.with(j, [WAITING, lease, results]) });
    if (phase !== WAITING || lease === setup.leases) continue;
    for (const [w, [job]] of workers.entries()) {
      if (job !== 0) continue;
      next.push({ jobs: jobs.with(j, [LEASED, lease + 1, results]), workers: workers.with(w, [j + 1, lease + 1]) });
    }
  }
  for (const [w, [job, held]] of workers.entries()) {
    const [phase, lease, results] = jobs[job - 1] ?? [WAITING, 0, 0];
    if (job === 0) continue;
    const idle = workers.with(w, [0, 0]);
    next.push({ jobs, workers: idle });
    const isLeased = phase === LEASED && (setup.queue === 'asks whether leased' || held === lease);
    if (isLeased || setup.queue === 'takes all')
      next.push({ workers: idle, jobs: jobs.with(job - 1, [DONE, lease, results + 1]) });
  }
  return next.map((each) => pack(each, setup));
}
