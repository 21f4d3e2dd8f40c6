/**
 * Turns the rows of a crash matrix into workflow runs: the message that each fault affects, and the expected final
 * state.
 */
import type { TransactionReport } from '../../tools/plan-transaction/schema.ts';

export interface FaultRun {
  /** The workflow id. */
  readonly id: string;
  readonly workflow: string;
  readonly plan: TransactionReport['plan'];
  /** The fault as the matrix describes it. */
  readonly title: string;
  readonly injection: Injection;
  readonly ending: 'committed' | 'undone' | 'either';
}

/**
 * The fault that `e2e/temporal/sdk/worker.mjs` injects into a transaction. A message is `call` or `answer` followed by
 * an activity name, with `:undo` for its compensation.
 */
export interface Injection {
  readonly fault?: Row['fault'];
  /** The message at which the fault occurs, or `start`. */
  readonly at?: string;
  /** The step whose participant crashes. If absent, the coordinator crashes. */
  readonly who?: string;
  /** Calls that a participant misses after its crash. */
  readonly misses?: number;
  /** The activity that rejects the request. */
  readonly refusing?: string;
}

/** A participant's record of an activity. `barred` means that the compensation arrived first. */
export interface Entry {
  readonly transaction: string;
  readonly name: string;
  readonly status: 'done' | 'undone' | 'barred';
}

type Row = TransactionReport['crash_matrix'][number];

/** `misses` must exceed the maximum attempts of every step. */
export function faultRuns(
  workflow: string,
  { plan, crash_matrix: rows }: TransactionReport,
  misses: number,
): FaultRun[] {
  // Reordering rows describe a single participant, not a run of the transaction.
  const cases = rows.filter(({ fault }) => fault !== 'reordering').flatMap((row) => row.at.map((at) => ({ row, at })));
  return cases.map(({ row, at }, index) => {
    const injection = injectionOf(row, at, plan, misses);
    // A TCC coordinator without a log cancels after a crash, but a Temporal workflow resumes.
    const resumes = row.who === 'coordinator' && injection.refusing === undefined;
    return {
      id: `${workflow}-${index}`,
      workflow,
      plan,
      title: [row.fault, row.who, at].join(' '),
      injection,
      ending: resumes || row.ends === 'committed' ? 'committed' : 'undone',
    };
  });
}

/** Maps protocol message names to activity names. */
const ACTIVITIES: readonly (readonly [RegExp, (step: string) => string])[] = [
  [/^(do|done|refused)$/, (step) => step],
  [/^(undo|undone)$/, (step) => `${step}:undo`],
  [/^(try|tried|failed)$/, (step) => `try ${step}`],
  [/^(cancel|cancelled)$/, (step) => `try ${step}:undo`],
  [/^(confirm|confirmed)$/, (step) => `confirm ${step}`],
];
const ROLLBACK_MESSAGES = /^(refused|undo|undone|failed|cancel|cancelled)$/;

function injectionOf({ fault, who }: Row, at: string, plan: FaultRun['plan'], misses: number): Injection {
  const refusable = plan.filter(({ kind }) => kind !== 'retriable').map(({ step }) => step);
  if (fault === 'refusal') return { refusing: refusable.find((step) => step === at || step === `try ${at}`) ?? at };
  const [, name = '', moment = ''] = /^(?:(.*): )?(?:at the |after )?(.*)$/.exec(at) ?? [];
  const [, verb = '', arrow, step = ''] = /^(\w+) ([→←]) (.*)$/.exec(moment) ?? [];
  const activity = ACTIVITIES.find(([verbs]) => verbs.test(verb))?.[1](step);
  const refusing = refusable.at(-1);
  return {
    fault,
    at: activity === undefined ? moment : `${arrow === '→' ? 'call' : 'answer'} ${activity}`,
    ...(who === 'participant' ? { who: name, misses } : {}),
    ...(ROLLBACK_MESSAGES.test(verb) && refusing !== undefined ? { refusing } : {}),
  };
}

/**
 * Either every step ran once and in order, or the completed steps that have a compensation were undone in reverse
 * order.
 */
export function violationsOf(run: FaultRun, status: string | undefined, entries: readonly Entry[]): string[] {
  const { id, title, plan, ending } = run;
  const steps = plan.map(({ step }) => step);
  const undoable = plan.filter(({ compensation }) => compensation !== undefined).map(({ step }) => step);
  const done = entries.filter((entry) => entry.status === 'done').map(({ name }) => name);
  const undone = entries.filter((entry) => entry.status !== 'done').map(({ name }) => name);
  const isCommitted = status === 'COMPLETED';
  const actual = { isCommitted, done, undone, left: done.filter((name) => !undone.includes(name)) };
  const expected = {
    isCommitted: ending === 'either' ? isCommitted : ending === 'committed',
    done: isCommitted ? steps : steps.slice(0, done.length),
    undone: isCommitted ? [] : undoable.slice(0, undone.length).reverse(),
    left: isCommitted ? steps : done.filter((name) => !undoable.includes(name)),
  };
  const expectedJson = JSON.stringify(expected);
  const actualJson = JSON.stringify(actual);
  return expectedJson === actualJson
    ? []
    : [`${id}, ${title}: expected ${expectedJson}, but it is ${status} with ${actualJson}`];
}
