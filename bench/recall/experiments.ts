/**
 * Shows harm without quorate: a 5xx response, or totals that no serial order gives. An experiment sends two requests of the
 * recording at once, or cuts one off after each of its commits and retries it.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, requestOptions, type Step, substitute } from '../services/stress-client.ts';
import { differingTotals, readState, restoreState, type State, type Totals, totalsOf } from './database.ts';
import type { Deployment } from './deployment.ts';

const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
const JITTER_MS = 25;

export type Request = Omit<Step, 'save'> & {
  readonly patch?: string;
  readonly save?: Readonly<Record<string, string | { readonly cookie: string }>>;
};

interface Start extends Pick<Client, 'cookies'> {
  readonly state: State;
  /** A request that reads the database, and changes nothing. */
  readonly probe: Request | undefined;
  readonly variables: Record<string, string>;
}

export interface Experiment {
  readonly kind: 'race' | 'kill';
  readonly start: Start;
  readonly requests: readonly Request[];
  /** The positions of the requests in the recording. */
  readonly indexes: readonly number[];
}

/** The totals after each serial order, and after each request alone. */
export interface References {
  readonly all: readonly Totals[];
  readonly alone: readonly Totals[];
}

export function lineOf(request: Request): { readonly method: string; readonly path: string } {
  const method = METHODS.find((name) => name in request)!;
  return { method: method.toUpperCase(), path: request[method]! };
}

/** Calls `onRequest` after each request of the recording. */
export async function planExperiments(
  deployment: Deployment,
  recording: readonly Request[],
  onRequest: (index: number) => void,
): Promise<{ readonly experiments: Experiment[]; readonly first: Start }> {
  const starts: Start[] = [
    {
      state: await readState(deployment.stores.db),
      probe: recording.findLast(({ get }) => get),
      cookies: new Map(),
      variables: {},
    },
  ];
  for (const [index, request] of recording.entries()) {
    const { next, statuses } = await sendAll(deployment, starts[index]!, [request]);
    if (!isSuccess(request, statuses[0]!)) throw new Error(`${JSON.stringify(request)} got ${statuses[0]}`);
    starts.push(next);
    onRequest(index);
  }
  const totalsAt = (index: number): Totals => totalsOf(starts[index]!.state);
  const changed = recording.map((_, index) => differingTotals(totalsAt(index), totalsAt(index + 1)).sort());
  const writers = [...recording.keys()].filter((index) => changed[index]!.length > 0 || !recording[index]!.get);
  // Requests to one route are the same operation if they change the same tables and have the same fields.
  const routeOf = (index: number): string => {
    const { json, form, ...request } = recording[index]!;
    const tables = new Set(changed[index]!.map((name) => name.split('.')[0]));
    return JSON.stringify([lineOf(request), Object.keys(json ?? form ?? {}), [...tables]]);
  };
  const userOf = (index: number): string => JSON.stringify(recording[index]!.headers);
  const experiments: Experiment[] = [];
  for (const index of writers.filter((own) => writers.find((each) => routeOf(each) === routeOf(own)) === own)) {
    const [start, request] = [starts[index]!, recording[index]!];
    const race = (other: number, from = start): number =>
      experiments.push({ kind: 'race', start: from, requests: [request, recording[other]!], indexes: [index, other] });
    race(index);
    const copy = writers.find(
      (each) => each > index && JSON.stringify(lineOf(recording[each]!)) === JSON.stringify(lineOf(request)),
    );
    const next = writers.find((each) => each > index && lineOf(recording[each]!).method !== 'GET');
    if (copy !== undefined) {
      const between = recording.filter((_, at) => at > index && at < copy && userOf(at) !== userOf(index));
      race(copy, (await sendAll(deployment, start, between)).next);
    }
    const needsResponse = Object.keys(request.save ?? {}).length > 0;
    if (next !== undefined && next !== copy && !needsResponse && userOf(next) === userOf(index)) race(next);
    experiments.push({ kind: 'kill', start, requests: [request], indexes: [index] });
  }
  return { experiments, first: starts[0]! };
}

export async function replays(deployment: Deployment, start: Start, recording: readonly Request[]): Promise<boolean> {
  const { statuses } = await sendAll(deployment, start, recording);
  return recording.every((request, index) => isSuccess(request, statuses[index]!));
}

export async function serialReferences(deployment: Deployment, { start, requests }: Experiment): Promise<References> {
  const [a, b = a] = requests as [Request, Request?];
  const totals = async (...order: Request[]): Promise<Totals> =>
    totalsOf((await sendAll(deployment, start, order)).next.state);
  const [first, alone] = [await totals(a, b), await totals(a)];
  return a === b
    ? { all: [first], alone: [alone] }
    : { all: [first, await totals(b, a)], alone: [alone, await totals(b)] };
}

/** Returns the 5xx statuses and the differing totals. It stops at the first symptom that is not `known`. */
export async function findSymptoms(
  deployment: Deployment,
  experiment: Experiment,
  { all, alone }: References,
  { rounds, known }: { readonly rounds: number; readonly known?: ReadonlySet<string> },
): Promise<Set<string>> {
  const { kind, start, requests } = experiment;
  const symptoms = new Set<string>();
  for (let round = 0; kind === 'kill' || round < rounds; round++) {
    await reset(deployment, start);
    const statuses = await (kind === 'kill' ? cutAndRetry : race)(deployment, experiment, round);
    if (statuses === undefined) break;
    await deployment.link.quiet();
    const totals = totalsOf(await readState(deployment.stores.db));
    const hasRefusal = statuses.some((status, index) => !isSuccess(requests[index]!, status));
    const references = [...all, ...(hasRefusal || kind === 'kill' ? alone : [])];
    const [closest = []] = references.map((each) => differingTotals(totals, each)).sort((a, b) => a.length - b.length);
    const errors = statuses.flatMap((status) => (status >= 500 && kind === 'race' ? `status ${status}` : []));
    for (const symptom of [...errors, ...closest]) if (!known?.has(symptom)) symptoms.add(symptom);
    if (known !== undefined && symptoms.size > 0) break;
  }
  return symptoms;
}

function race({ replicas }: Deployment, { start, requests }: Experiment, round: number): Promise<number[]> {
  const sending = requests.map(async (request, index) => {
    // Equal requests meet without an offset, and different ones need one.
    await sleep(Math.random() * JITTER_MS * Math.floor(round / 2));
    return send(replicas[index]!, copyOf(start), request);
  });
  return Promise.all(sending);
}

/** Returns undefined once the request has no further commit. */
async function cutAndRetry(
  { link, replicas: [first, second] }: Deployment,
  { start, requests: [request] }: Experiment,
  round: number,
): Promise<number[] | undefined> {
  link.commitsLeft = round + 1;
  await send(first!, copyOf(start), request!);
  const wasCut = link.commitsLeft <= 0;
  link.commitsLeft = Infinity;
  if (!wasCut) return undefined;
  // A pool notices its closed connections only when it uses them.
  if (start.probe) for (const replica of [first!, second!]) await send(replica, copyOf(start), start.probe);
  return [await send(second!, copyOf(start), request!)];
}

async function sendAll(
  deployment: Deployment,
  start: Start,
  requests: readonly Request[],
): Promise<{ readonly next: Start; readonly statuses: readonly number[] }> {
  await reset(deployment, start);
  const [session, statuses] = [copyOf(start), [] as number[]];
  for (const [index, request] of requests.entries())
    statuses.push(await send(deployment.replicas[index % 2]!, session, request));
  await deployment.link.quiet();
  return { next: { ...session, state: await readState(deployment.stores.db) }, statuses };
}

async function reset({ stores }: Deployment, { state }: Start): Promise<void> {
  await stores.reset();
  await restoreState(stores.db, state);
}

function copyOf(start: Start): Start {
  return { ...start, cookies: new Map(start.cookies), variables: { ...start.variables } };
}

function isSuccess({ status: expected }: Request, status: number): boolean {
  return expected === undefined ? status < 400 : status === expected;
}

async function send({ port }: Client['server'], { cookies, variables }: Start, template: Request): Promise<number> {
  const { save = {}, ...request } = substitute(template, variables);
  const { method, path } = lineOf(request);
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, ...requestOptions(request, cookies) });
  const body: unknown = await response.json().catch(() => null);
  for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split('=')[0]!, cookie.split(';')[0]!);
  for (const [name, source] of Object.entries(save))
    variables[name] = String(
      typeof source === 'string'
        ? source.split('.').reduce((value, key) => Object(value)[key], body)
        : cookies.get(source.cookie)?.slice(source.cookie.length + 1),
    );
  return response.status;
}
