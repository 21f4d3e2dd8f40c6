/** Sends the requests of a recording in order, and records what each one reads and writes. */
import type { HttpResponse } from '../../../kernel/testbed.ts';
import { runBackgroundWork, runClient } from '../execution/boot.ts';
import type { Session } from '../execution/build-request.ts';
import type { Housekeeping } from '../execution/housekeeping.ts';
import { readableBody } from '../execution/html.ts';
import { Scheduler } from '../execution/scheduler.ts';
import type { Supervisor } from '../execution/supervisor.ts';
import { maskValues } from '../masks.ts';
import { readOutcome } from '../oracles/outcome.ts';
import { isSuccess } from '../oracles/success.ts';
import type { ClientRequest, HttpAction } from '../plans/service-plan.ts';
import { type Exchange, exchangesOf } from '../schedule.ts';
import { Correlator } from './correlator.ts';
import { effectsOf, routeOf, type Step } from './step.ts';

/** The virtual time in which workers can process the jobs of a request. */
const WAIT_MS = 10_000;
const BODY_LENGTH_MAX = 160;

/** A request with its recorded response, or one from a list, which has its own variables. */
export type Entry = { readonly number: number } & (
  | { readonly action: HttpAction; readonly response: HttpResponse }
  | { readonly request: ClientRequest }
);

export interface Replay {
  readonly steps: readonly Step[];
  /** One line for each request that did not behave as recorded. */
  readonly failures: readonly string[];
}

interface Sent {
  readonly step: Step;
  readonly response: HttpResponse | undefined;
  readonly problem: string | undefined;
}

export class Player {
  private readonly supervisor: Supervisor;
  private readonly housekeeping: Housekeeping;
  private session: Session;

  constructor({ supervisor, session }: { supervisor: Supervisor; session: Session }, housekeeping: Housekeeping) {
    this.supervisor = supervisor;
    this.housekeeping = housekeeping;
    this.session = { ...session, variables: new Map(session.variables) };
  }

  async replay(entries: readonly Entry[]): Promise<Replay> {
    const correlator = new Correlator();
    const [steps, failures]: [Step[], string[]] = [[], []];
    for (const entry of entries) {
      const { step, response, problem } =
        'request' in entry ? await this.send(entry.number, entry.request) : await this.sendRecorded(entry, correlator);
      if (problem === undefined) steps.push(step);
      else {
        failures.push(`${entry.number}. ${routeOf(step.request)}: ${problem}`);
        // Later requests may depend on its writes.
        if (response && effectsOf(step.work).length > 0)
          steps.push({ ...step, request: { ...step.request, save: {} } });
      }
    }
    return { steps, failures };
  }

  /** The request of the step expects the response that it got, so that it can be a part of a setup. */
  async send(number: number, request: ClientRequest): Promise<Sent> {
    const { supervisor } = this;
    for (const process of supervisor.exits.keys()) await supervisor.restart(process);
    await supervisor.probe();
    const before = 'method' in request && request.method === 'GET' ? await this.readState() : undefined;
    const scheduler = new Scheduler(supervisor, undefined, this.housekeeping);
    const { session, response, problem } = await runClient(scheduler, 'A', [request], this.session);
    this.session = session;
    const work = (): Exchange[] =>
      exchangesOf(scheduler.events).filter(({ role, isSignificant }) => role === 'round-trip' && isSignificant);
    // A proxy must assume that a cursor or a function writes, which would make most pages a case.
    if (before !== undefined && effectsOf(work()).length > 0 && before === (await this.readState()))
      for (const exchange of work()) Object.assign(exchange, { hasEffect: false });
    const effects = effectsOf(work()).length;
    if (effects > 0 || request.waitMs) await runBackgroundWork(scheduler, request.waitMs ?? WAIT_MS);
    const waitMs = request.waitMs ?? (effectsOf(work()).length > effects ? WAIT_MS : undefined);
    const isOk = scheduler.responses.some(({ actor, ok }) => actor === 'A' && ok);
    const expectation = !isOk && response && { status: response.status, expect: '' };
    const step = {
      number,
      request: { ...request, waitMs, ...expectation },
      status: response?.status,
      setsCookie: (response?.cookies.length ?? 0) > 0,
      work: work(),
    };
    return { step, response, problem: isOk ? problem : `got ${describeResponse(response)}` };
  }

  private async readState(): Promise<string | undefined> {
    const { plan, testbed } = this.supervisor;
    if (await testbed.isLocked()) return undefined;
    const { tables, entries } = await readOutcome(plan, testbed, []);
    return JSON.stringify([tables, entries]);
  }

  private async sendRecorded(entry: Extract<Entry, { action: unknown }>, correlator: Correlator): Promise<Sent> {
    const request = correlator.correlate(entry.action);
    for (const [name, value] of correlator.variables) this.session.variables.set(name, value);
    const sent = await this.send(entry.number, request);
    const [recorded, live] = [entry.response, sent.response];
    if (live === undefined || !isEquivalent(request, recorded, live))
      return { ...sent, problem: `recorded ${recorded.status}, but got ${describeResponse(live)}` };
    correlator.learn(request, recorded, live);
    return { ...sent, problem: undefined };
  }
}

/** A browser records the status 0 if it left the page before the response. A redirect may lead to the login instead. */
function isEquivalent(action: HttpAction, recorded: HttpResponse, live: HttpResponse): boolean {
  if (recorded.status <= 0 || recorded.status === 304) return isSuccess(action, live);
  const resultOf = (response: HttpResponse): string => {
    const location = response.status >= 300 ? (response.headers?.location ?? '') : '';
    const target = maskValues(location.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/, ''));
    return `${response.status} ${isSuccess(action, response)} ${target}`;
  };
  return resultOf(recorded) === resultOf(live);
}

function describeResponse(response: HttpResponse | undefined): string {
  if (response === undefined) return 'no response';
  const text = response.headers?.location ?? readableBody(response);
  return `${response.status} ${text.replaceAll(/\s+/g, ' ').slice(0, BODY_LENGTH_MAX)}`.trim();
}
