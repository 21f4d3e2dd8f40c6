/** Starts the processes of a test file once, sends one request, and records what they did. */

import { FailureError } from '../../../kernel/failure.ts';
import { formatList } from '../../../kernel/format.ts';
import { invariant, itemAt } from '../../../kernel/invariant.ts';
import {
  type Escape,
  Inconclusive,
  type IsolatedTestbeds,
  type Testbed,
  type Usage,
} from '../../../kernel/services/testbed.ts';
import { type Text, text } from '../../../kernel/text.ts';
import {
  awaitStartup,
  type BootOptions,
  logOf,
  runClient,
  runIdlePeriod,
  runSetup,
  TLS_REMEDY,
} from '../execution/deployment/boot.ts';
import { Supervisor } from '../execution/deployment/supervisor.ts';
import { Journal } from '../execution/ledger.ts';
import { Scheduler } from '../execution/scheduling/scheduler.ts';
import { IDLE_JUMPS_MS } from '../execution/time/housekeeping.ts';
import { resourcesOf, unqualified } from '../model/conflicts.ts';
import { readableBody } from '../model/html.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { unconsumedQueues } from '../recording/queues.ts';

const REDIRECTS_MAX = 3;
const BODY_LENGTH_MAX = 500;

/** In the order in which a trial passes them. */
export const STAGES = ['migration', 'startup', 'request', 'stores', 'ready'] as const;

export interface Problem {
  /** A clause. */
  readonly cause: string;
  /** The service's own output or response. */
  readonly output: string;
  readonly remedy: Text;
  /** The `path` of a failure, such as `field service`. */
  readonly field?: string | undefined;
}

export interface Trial extends Usage {
  /** The stage that failed. */
  readonly stage: (typeof STAGES)[number];
  readonly problem?: Problem | undefined;
  readonly refusals: readonly Escape[];
  /** The number of tables in the SQL stores. */
  readonly tables: number;
  /** The test file names the schema of a SQL store. */
  readonly hasMigration?: boolean;
  /** The tables that a failed statement names, and that still do not exist. */
  readonly missingTables?: readonly string[];
  /** The response to the request, such as `GET / returned 200`. */
  readonly response?: string | undefined;
  /** The queues that got jobs, but have no consumer. */
  readonly unconsumed?: readonly string[];
}

/** The first action of the plan is a GET request, which is sent unless the plan has a setup. */
export async function runTrial(
  plan: ServicePlan,
  testbeds: IsolatedTestbeds,
  sleep: BootOptions['sleep'],
): Promise<Trial> {
  let stage: Trial['stage'] = 'migration';
  let testbed: Testbed | undefined;
  let outcome: Pick<Trial, 'problem' | 'response' | 'unconsumed'>;
  const journal = new Journal();
  try {
    testbed = await testbeds.open();
    await testbed.recreate();
    stage = 'startup';
    const supervisor = await awaitStartup(new Supervisor(plan, testbed, journal), { isLazy: false, sleep });
    stage = 'request';
    outcome = await probe(supervisor);
    if (outcome.problem === undefined) {
      const sent = journal.exchanges.filter(({ actor }) => !plan.workers.includes(actor));
      const idle = await runIdlePeriod(supervisor, IDLE_JUMPS_MS);
      outcome = { ...outcome, unconsumed: await unconsumedQueues(testbed, sent, idle) };
      stage = 'stores';
    }
  } catch (error) {
    outcome = { problem: problemOf(error) };
  }
  if (outcome.problem) outcome = { problem: withEvidence(outcome.problem, testbed, journal) };
  const names = await tableNamesOf(testbed);
  const hasMigration = Object.values(plan.testbed.stores).some(({ schema }) => schema !== undefined);
  const schema = { tables: names.length, hasMigration, missingTables: findMissingTables(plan, journal, names) };
  const trial = { ...testbeds.usage(), ...outcome, ...schema, stage, refusals: refusalsOf(testbeds.escapes()) };
  const refusal = findEscapeObstacle(trial.refusals)?.message;
  const problem = refusal ? trial.problem : explain(plan, trial);
  if (refusal === undefined) return problem === undefined ? { ...trial, stage: 'ready' } : { ...trial, problem };
  const cause = `the test blocked an outside access${problem ? ` before this failure: ${problem.cause}` : ''}`;
  return { ...trial, problem: { output: '', ...problem, cause, remedy: refusal } };
}

export function problemOf(error: unknown): Problem {
  if (error instanceof Inconclusive)
    return { cause: 'the service cannot be tested as it is', output: '', remedy: error.message };
  if (!(error instanceof FailureError)) throw error;
  const { message, received = '', nextStep, path } = error.failure;
  return { cause: message, output: received, remedy: nextStep, field: path };
}

/** A timeout has no output of its own, and a service may hide the error that its store returned. */
function withEvidence(problem: Problem, testbed: Testbed | undefined, { exchanges }: Journal): Problem {
  const logs = (problem.output === '' && testbed ? testbed.spec.actors : []).flatMap((actor) => {
    const log = testbed && logOf(testbed, actor);
    return log ? `The output of ${actor}:\n${log}` : [];
  });
  const failed = exchanges.findLast(({ isError, role }) => isError && role === 'round-trip');
  const storeError = failed && `The last error of ${failed.target}: ${failed.reply?.slice(0, BODY_LENGTH_MAX)}`;
  return { ...problem, output: [problem.output, ...logs, storeError].filter(Boolean).join('\n') };
}

/** The start page often only redirects to one that uses the database. */
async function probe(supervisor: Supervisor): Promise<Pick<Trial, 'problem' | 'response'>> {
  const { plan, testbed } = supervisor;
  let session = await runSetup(supervisor);
  if (plan.setup.length > 0) return { response: 'the first requests succeeded' };
  const { actor, requests } = itemAt(plan.actions, 0);
  const [request] = requests;
  invariant(request !== undefined && 'method' in request, 'the action of a trial is an HTTP request');
  for (let path = '/', redirects = 0; ; redirects++) {
    const scheduler = new Scheduler(supervisor);
    const client = await runClient(scheduler, actor, [{ ...request, path }], session);
    const { response } = client;
    const next = response?.headers?.location;
    if (response && next && redirects < REDIRECTS_MAX && URL.canParse(next, response.origin)) {
      const url = new URL(next, new URL(path, response.origin));
      [path, session] = [url.pathname + url.search, client.session];
      if (url.origin === response.origin) continue;
    }
    const result = `GET ${response && next ? '/' : path} ${response ? `returned ${response.status}` : 'got no response'}`;
    if (response !== undefined && isServed(response.status)) return { response: result };
    const body = response && readableBody(response).replaceAll(/\s+/g, ' ').slice(0, BODY_LENGTH_MAX);
    const remedy = testbed.demandsTls()
      ? `It demands TLS: ${TLS_REMEDY}.`
      : 'Fix the error in its output. If only this request fails, name another, as in setup: [{ get: /health }] or [{ post: /items }].';
    const output = [body, logOf(testbed, scheduler.processOf(actor, undefined))].filter(Boolean).join('\n');
    return { problem: { cause: result, output, remedy } };
  }
}

/** A service need not implement GET. One that calls a plain GET malformed usually rejects the host name of every request. */
function isServed(status: number): boolean {
  return status === 501 || (status < 500 && status !== 400);
}

async function tableNamesOf(testbed: Testbed | undefined): Promise<string[]> {
  try {
    return testbed === undefined || (await testbed.isLocked()) ? [] : Object.keys(await testbed.changes());
  } catch (error) {
    if (error instanceof Inconclusive) return [];
    throw error;
  }
}

/** A service may hide such an error behind a successful response. */
function findMissingTables({ testbed }: ServicePlan, { exchanges }: Journal, tables: readonly string[]): string[] {
  const existing = new Set(tables.map(unqualified));
  const failed = exchanges.filter((each) => each.isError && testbed.stores[each.target]?.isSql);
  return [...new Set(failed.flatMap(resourcesOf))].filter((name) => !existing.has(unqualified(name)));
}

/** A lookup is refused too, but the connection that follows it has the port. */
function refusalsOf(escapes: readonly Escape[]): Escape[] {
  return escapes.filter(
    ({ kind, target }) =>
      kind !== 'shared-file' && kind !== 'actor-call' && !escapes.some((each) => each.target.startsWith(`${target}:`)),
  );
}

/** An empty database is the likeliest cause of a failure that follows a connection to it. */
function explain(plan: ServicePlan, trial: Trial): Problem | undefined {
  const { problem, stores, stage } = trial;
  // An embedded store sees no connection if a statement fails while it is prepared.
  const mayBeUsed = Object.entries(plan.testbed.stores).some(
    ([name, { isSql, isEmbedded }]) => isSql && (stores.includes(name) || (isEmbedded && stage === 'request')),
  );
  const unused = storeProblem(plan, trial);
  if (problem === undefined) return unused;
  if (unused === undefined || !mayBeUsed) return problem;
  const lack = trial.tables > 0 ? `lacks ${formatList(trial.missingTables ?? [])}` : 'has no table';
  const remedy = text`If its output is about a missing table: ${unused.remedy} Otherwise: ${problem.remedy}`;
  return { ...problem, cause: `${problem.cause}, and its database ${lack}`, remedy };
}

function storeProblem({ testbed }: ServicePlan, trial: Trial): Problem | undefined {
  const { stores, tables, missingTables = [], databaseFiles } = trial;
  const exposed = Object.entries(testbed.stores).filter(([, { isExposed }]) => isExposed);
  const [name, database] = exposed.find(([, { isSql }]) => isSql) ?? [];
  const problem = (cause: string, remedy: string): Problem => ({ cause, output: '', remedy });
  const onRequest =
    'If only a request or an installer makes it connect, put that under setup, as in setup: [{ get: /items }] or [{ run: COMMAND }].';
  if (exposed.length === 0)
    return problem(
      'the service used no store',
      `${onRequest} A database inside the process, such as H2, cannot be tested: select a server with env.`,
    );
  if (name === undefined || database === undefined) return undefined;
  const migrate = `Name the command, .sql file or folder/ of .sql files that creates its tables, as in ${name}: ${database.path ? `{ path: ${database.path}, schema: COMMAND }` : 'COMMAND'}.`;
  if (tables > 0)
    return missingTables.length === 0 || database.schema !== undefined
      ? undefined
      : problem(`the ${name} database lacks ${formatList(missingTables)}, which the service tried to use`, migrate);
  const files = databaseFiles.length > 0 ? ` It opened the SQLite file ${formatList(databaseFiles)}.` : '';
  const select = `Under env, set the variable with which it selects ${name}; the address is in ${database.urlVariable}.${files}`;
  if (database.schema !== undefined) return problem(`the migration succeeded, but created no table in ${name}`, select);
  return stores.includes(name) || database.path !== undefined
    ? problem(`the ${name} database has no table`, migrate)
    : problem(
        `the service did not connect to ${name}, which has no table`,
        `${migrate} ${onRequest} If it uses another database: ${select}`,
      );
}
