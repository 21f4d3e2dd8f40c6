/** Sends the requests of a recording in order, and records what each one reads and writes. */

import { expandVariables, variableText } from '../../../kernel/services/expand-variables.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { HttpRequest, HttpResponse, Row } from '../../../kernel/services/testbed.ts';
import { buildRequest, type Session } from '../execution/clients/build-request.ts';
import { withMaxAge } from '../execution/clients/cookies.ts';
import { runBackgroundWork, runClient } from '../execution/deployment/boot.ts';
import type { StartingPoint } from '../execution/deployment/service-deployment.ts';
import type { Supervisor } from '../execution/deployment/supervisor.ts';
import { Scheduler } from '../execution/scheduling/scheduler.ts';
import type { Housekeeping } from '../execution/time/housekeeping.ts';
import { WAIT_MS } from '../execution/time/state-merging.ts';
import { readableBody, visibleText } from '../model/html.ts';
import { maskValues } from '../model/masks.ts';
import { type Delta, type Item, responseShape, type StoredData } from '../model/outcome.ts';
import { type Exchange, effectsOf, workOf } from '../model/schedule.ts';
import type { ClientRequest, HttpAction } from '../model/service-plan.ts';
import { graphqlField, isSuccess } from '../model/success.ts';
import { deltaOf, readStoredData } from '../oracles/read-outcome.ts';
import { Correlator } from './correlator.ts';
import { unconsumedQueues } from './queues.ts';
import { type Field, fieldsOf, toAction } from './request-fields.ts';
import { isWriting, routeOf, type Step } from './step.ts';
import { hasMainEffect, usageOf } from './usage.ts';

const BODY_LENGTH_MAX = 160;
const NO_CHANGE: Delta = { added: [], removed: [] };

/** A request with its recorded response, or one from a list, which has its own variables. */
export type Entry = { readonly number: number } & (
  | { readonly action: HttpAction; readonly response: HttpResponse; readonly calls?: readonly Row[] | undefined }
  | { readonly request: ClientRequest }
);

export interface Replay {
  readonly steps: readonly Step[];
  /** One line for each request that did not behave as recorded. */
  readonly failures: readonly string[];
  /** The writes of a list that changed nothing, although it does not say what they should return. */
  readonly silent: readonly Step[];
}

export interface Sent {
  readonly step: Step;
  readonly response: HttpResponse | undefined;
  readonly problem: string | undefined;
  /** The stub calls of the request and of its background jobs. */
  readonly calls: readonly Row[];
}

export class Player {
  private readonly supervisor: Supervisor;
  private readonly housekeeping: Housekeeping;
  private session: Session;
  private data: StoredData | undefined;

  constructor({ supervisor, session, housekeeping }: StartingPoint) {
    this.supervisor = supervisor;
    this.housekeeping = housekeeping;
    this.session = { ...session, variables: new Map(session.variables) };
  }

  async replay(entries: readonly Entry[]): Promise<Replay> {
    const correlator = new Correlator();
    const all: (Sent & { readonly entry: Entry })[] = [];
    for (const entry of entries)
      all.push({
        entry,
        ...(await ('request' in entry ? this.send(entry.number, entry.request) : this.sendRecorded(entry, correlator))),
      });
    const usage = usageOf(all.map(({ step }) => step));
    const [steps, failures, silent]: [Step[], string[], Step[]] = [[], [], []];
    for (const { entry, step, response, problem: failure } of all) {
      const isIdle = isWriteRequest(step.request) && !hasMainEffect(step, usage) && (step.status ?? 0) < 400;
      const isRefused =
        isIdle && 'response' in entry && response !== undefined && !hasSameBody(entry.response, response);
      const problem =
        failure ??
        (isRefused
          ? `it changed nothing, and got ${describeResponse(response)} instead of the recorded body`
          : undefined);
      if (problem === undefined) steps.push(step);
      else {
        failures.push(`${entry.number}. ${routeOf(step.request)}: ${problem}`);
        // Later requests may depend on its writes.
        if (response && (isWriting(step) || failure === undefined))
          steps.push({ ...step, hasFailed: true, request: { ...step.request, ...(failure && { save: {} }) } });
      }
      if (problem === undefined && isIdle && !isWriting(step) && 'request' in entry && !hasPurpose(step))
        silent.push(step);
    }
    return { steps, failures, silent };
  }

  /** Passes on the request of a client that is being recorded, and that keeps its own cookies. */
  async forward(number: number, request: HttpRequest, service: string | undefined): Promise<Sent> {
    const { plan, testbed } = this.supervisor;
    const startMs = testbed.wallMs();
    const action = toAction({ ...request, headers: { cookie: '', ...request.headers } }, plan.uploads);
    const { response, ...sent } = await this.send(number, { ...action, service, save: {} });
    return {
      ...sent,
      response: response && { ...response, cookies: response.cookies.map((each) => withMaxAge(each, startMs)) },
    };
  }

  /** The tables of the SQL stores, once a request has been sent. */
  tables(): string[] {
    return Object.keys(this.data?.tables ?? {});
  }

  unconsumedQueues(steps: readonly Step[]): Promise<string[]> {
    const jobs = steps.flatMap((step) => step.jobs);
    const own = steps.flatMap(({ work, jobs: later }) => work.filter((each) => !later.includes(each)));
    return unconsumedQueues(this.supervisor.testbed, own, [...jobs, ...this.housekeeping.idle]);
  }

  /** The request of the step expects the response that it got, so that it can be a part of a setup. */
  async send(number: number, request: ClientRequest): Promise<Sent> {
    const { supervisor } = this;
    for (const process of supervisor.exits.keys()) await supervisor.restart(process, 'a process had exited');
    await supervisor.probe();
    this.data ??= await readStoredData(supervisor.testbed);
    const headers = 'method' in request ? Object.values(buildRequest(request, this.session).headers) : [];
    const parameters = parametersOf(request, this.session);
    const earlierCalls = supervisor.testbed.calls().length;
    const fileWrites = supervisor.testbed.fileWrites();
    const scheduler = new Scheduler(supervisor, undefined, this.housekeeping);
    const { session, response, problem } = await runClient(scheduler, 'A', [request], this.session);
    this.session = session;
    const own = workOf(scheduler);
    const responded = scheduler.events.findLastIndex(
      (each) => each.kind === 'exchange' && each.role === 'response' && each.actor === 'A',
    );
    const trailing = workOf({ events: scheduler.events.slice(responded) }).filter(({ actor }) => actor === 'A');
    const writesFiles = supervisor.testbed.fileWrites() > fileWrites;
    const hasEffect = effectsOf(own).length > 0;
    let delta = hasEffect ? await this.readChanges() : NO_CHANGE;
    const isUnchanged = delta !== undefined && delta.added.length + delta.removed.length === 0;

    // An embedded store has a commit only if a statement changed a page.
    const isUncommitted = effectsOf(own).every(({ isLocal, verb }) => isLocal && verb !== 'commit');
    // A proxy must assume that a cursor or a function writes, which would make most pages a case.
    if (isUnchanged && (isUncommitted || ('method' in request && request.method === 'GET')))
      for (const exchange of own) if (exchange.verb !== 'call') Object.assign(exchange, { hasEffect: false });
    const { writes } = scheduler;
    if (effectsOf(own).length > 0 || request.waitMs) await runBackgroundWork(scheduler, request.waitMs ?? WAIT_MS);
    const jobs = workOf(scheduler).filter((each) => !own.includes(each) && !this.isMaintenance(each));
    const waitMs = request.waitMs ?? (effectsOf(jobs).length > 0 ? WAIT_MS : undefined);
    // Heartbeats change data too, and must not count for the next request.
    const later = scheduler.writes > writes ? await this.readChanges() : undefined;
    const isOfJob = ({ resource }: Item): boolean =>
      !this.housekeeping.maintains(resource) || jobs.some(({ writes: names }) => names?.includes(resource));
    if (delta && later && waitMs)
      delta = {
        added: [...delta.added, ...later.added.filter(isOfJob)],
        removed: [...delta.removed, ...later.removed.filter(isOfJob)],
      };
    const isOk = scheduler.responses.some(({ actor, ok }) => actor === 'A' && ok);
    const expectation = !isOk && response && { status: response.status, expect: '' };
    const step = {
      number,
      request: { ...request, waitMs, ...expectation },
      status: response?.status,
      cookies: response?.cookies ?? [],
      headers,
      parameters,
      delta: delta ?? NO_CHANGE,
      writesFiles,
      calls: await supervisor.testbed.changeTracer?.takeCalls(),
      trailing,
      jobs,
      work: [...own, ...jobs],
    };
    const calls = supervisor.testbed.calls().slice(earlierCalls);
    return { step, response, calls, problem: isOk ? problem : `got ${describeResponse(response)}` };
  }

  /**
   * The phase of a timer decides after which request such a statement arrives, so no plan may depend on it. That includes
   * a blocking read, which may have begun before the request whose job it gets.
   */
  private isMaintenance(exchange: Exchange): boolean {
    const { housekeeping } = this;
    const { isRoutine, verb, isPoll, name } = exchange;
    const isWait = housekeeping.idle.some((each) => each.wasBlocked && each.name === name);
    return (isRoutine === true && (isPoll || verb !== 'commit')) || isWait || housekeeping.isStartupWork(exchange);
  }

  /** The changes since the last call, or undefined while a table is locked. */
  private async readChanges(): Promise<Delta | undefined> {
    const {
      data: before,
      supervisor: { testbed },
    } = this;
    if (await testbed.isLocked()) return undefined;
    this.data = await readStoredData(testbed);
    return before && deltaOf(before, this.data);
  }

  private async sendRecorded(entry: Extract<Entry, { action: unknown }>, correlator: Correlator): Promise<Sent> {
    const request = correlator.correlate(entry.action);
    for (const [name, value] of correlator.variables) this.session.variables.set(name, value);
    const sent = await this.send(entry.number, request);
    const [recorded, live] = [entry.response, sent.response];
    if (live === undefined || !isEquivalent(request, recorded, live))
      return { ...sent, problem: `recorded ${recorded.status}, but got ${describeResponse(live)}` };
    if (live.status >= 500)
      return { ...sent, problem: `it failed in the recording too, with ${describeResponse(live)}` };
    correlator.learn(request, recorded, live, { recorded: entry.calls, live: sent.calls });
    return { ...sent, problem: undefined };
  }
}

function parametersOf(request: ClientRequest, { variables }: Session): Field[] {
  return fieldsOf(request)
    .filter(({ place }) => place !== 'header' && place !== 'cookie')
    .map((field) => ({ ...field, value: expandVariables(field.value, (name) => variableText(variables.get(name))) }));
}

/** A browser records the status 0 if it left the page before the response. A redirect may lead to the login instead. */
function isEquivalent(action: HttpAction, recorded: HttpResponse, live: HttpResponse): boolean {
  if (recorded.status <= 0 || recorded.status === 304) return isSuccess(action, live);
  const resultOf = (response: HttpResponse): string => {
    // A server action redirects with a header of its own.
    const redirects = Object.entries(response.headers ?? {}).filter(
      ([name]) => name.endsWith('-redirect') || (name === 'location' && response.status >= 300),
    );
    const location = redirects.find(([, value]) => value !== '')?.[1] ?? '';
    const target = maskValues(location.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/, ''));
    return `${response.status} ${isSuccess(action, response)} ${target}`;
  };
  return resultOf(recorded) === resultOf(live);
}

function isWriteRequest(request: ClientRequest): boolean {
  if (!('method' in request) || request.method === 'GET') return false;
  return graphqlField(request) === undefined || /\bmutation\b/.test(JSON.stringify(request));
}

/** A request without a write may be a login or a search. */
function hasPurpose({ request, cookies }: Step): boolean {
  return (
    cookies.length + Object.keys(request.save).length > 0 ||
    ('method' in request && (request.status ?? request.expect) !== undefined)
  );
}

/** A browser saves no body of a redirect, whose target has already been compared. */
function hasSameBody(recorded: HttpResponse, live: HttpResponse): boolean {
  const shapeOf = ({ body }: HttpResponse): string => {
    const json = jsonOrText(body);
    return typeof json === 'string' ? maskValues(visibleText(json)) : responseShape(null, json);
  };
  return live.status >= 300 || shapeOf(recorded) === shapeOf(live);
}

function describeResponse(response: HttpResponse | undefined): string {
  if (response === undefined) return 'no response';
  const text = response.headers?.location ?? readableBody(response);
  return `${response.status} ${text.replaceAll(/\s+/g, ' ').slice(0, BODY_LENGTH_MAX)}`.trim();
}
