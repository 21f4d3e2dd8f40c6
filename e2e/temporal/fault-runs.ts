/**
 * The faults of a crash matrix as runs of the workflow in the same answer: which message they strike, and what has to
 * be stored when all is over.
 */
import type { TransactionReport } from '../../tools/plan-transaction/schema.ts';

export interface FaultRun {
  /** Of the workflow. */
  readonly id: string;
  readonly workflow: string;
  readonly plan: TransactionReport['plan'];
  /** As the matrix says it. */
  readonly title: string;
  readonly mishap: Mishap;
  readonly ending: 'committed' | 'undone' | 'either';
}

/**
 * What `e2e/temporal/sdk/worker.mjs` does to a transaction. Messages are `call` and `answer` with the name of an activity,
 * `:undo` behind it for its compensation.
 */
export interface Mishap {
  readonly fault?: Row['fault'];
  /** When it happens: a message, or `start`. */
  readonly at?: string;
  /** Step whose participant crashes; absent: the coordinator. */
  readonly who?: string;
  /** Calls that a participant misses after its crash. */
  readonly misses?: number;
  /** Activity that is refused. */
  readonly refusing?: string;
}

/** What a participant has stored of an activity; `barred` is one that was undone before it came. */
export interface Entry {
  readonly transaction: string;
  readonly name: string;
  readonly status: 'done' | 'undone' | 'barred';
}

type Row = TransactionReport['crash_matrix'][number];

/** `misses` is more than the attempts of any step. */
export function faultRuns(
  workflow: string,
  { plan, crash_matrix: rows }: TransactionReport,
  misses: number,
): FaultRun[] {
  // Orders in which a participant hears its calls are no runs of a transaction.
  const cases = rows.filter(({ fault }) => fault !== 'reordering').flatMap((row) => row.at.map((at) => ({ row, at })));
  return cases.map(({ row, at }, index) => {
    const mishap = mishapOf(row, at, plan, misses);
    // Without a log of its tries a coordinator cancels after a crash; a workflow goes on.
    const goesOn = row.who === 'coordinator' && mishap.refusing === undefined;
    return {
      id: `${workflow}-${index}`,
      workflow,
      plan,
      title: [row.fault, row.who, at].join(' '),
      mishap,
      ending: goesOn || row.ends === 'committed' ? 'committed' : 'undone',
    };
  });
}

/** Activities by what the protocols call their messages. */
const ACTIVITIES: readonly (readonly [RegExp, (step: string) => string])[] = [
  [/^(do|done|refused)$/, (step) => step],
  [/^(undo|undone)$/, (step) => `${step}:undo`],
  [/^(try|tried|failed)$/, (step) => `try ${step}`],
  [/^(cancel|cancelled)$/, (step) => `try ${step}:undo`],
  [/^(confirm|confirmed)$/, (step) => `confirm ${step}`],
];
const ON_THE_WAY_BACK = /^(refused|undo|undone|failed|cancel|cancelled)$/;

function mishapOf({ fault, who }: Row, at: string, plan: FaultRun['plan'], misses: number): Mishap {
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
    ...(ON_THE_WAY_BACK.test(verb) && refusing !== undefined ? { refusing } : {}),
  };
}

/** All is done once and in order; or what was done is undone in reverse, except for what nothing undoes. */
export function complaintsOf(run: FaultRun, status: string | undefined, entries: readonly Entry[]): string[] {
  const { id, title, plan, ending } = run;
  const steps = plan.map(({ step }) => step);
  const undoable = plan.filter(({ compensation }) => compensation !== undefined).map(({ step }) => step);
  const done = entries.filter((entry) => entry.status === 'done').map(({ name }) => name);
  const undone = entries.filter((entry) => entry.status !== 'done').map(({ name }) => name);
  const isCommitted = status === 'COMPLETED';
  const seen = { isCommitted, done, undone, left: done.filter((name) => !undone.includes(name)) };
  const expected = {
    isCommitted: ending === 'either' ? isCommitted : ending === 'committed',
    done: isCommitted ? steps : steps.slice(0, done.length),
    undone: isCommitted ? [] : undoable.slice(0, undone.length).reverse(),
    left: isCommitted ? steps : done.filter((name) => !undoable.includes(name)),
  };
  const wanted = JSON.stringify(expected);
  const got = JSON.stringify(seen);
  return wanted === got ? [] : [`${id}, ${title}: expected ${wanted}, but it is ${status} with ${got}`];
}
