/** The client of one action. It sends its requests in order, retries them with backoff, and stops at the first that fails. */

import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import { replicaName } from '../../../../kernel/services/service-names.ts';
import type { RoundTrip } from '../../../../kernel/services/statement.ts';
import type { CallRow, HttpResponse, ResponseRow, Testbed } from '../../../../kernel/services/testbed.ts';
import { joinShellWords } from '../../../../kernel/shell-words.ts';
import type { AttemptRow } from '../../model/client-views.ts';
import { readableBody } from '../../model/html.ts';
import type { Message } from '../../model/schedule.ts';
import type { ClientRequest, HttpAction, PublishAction, SaveSource, ServicePlan } from '../../model/service-plan.ts';
import { graphqlField, isSuccess } from '../../model/success.ts';
import { MINUTE_MS } from '../time/progress.ts';
import { buildMessage, buildRequest, fillJson, fillText, type Session } from './build-request.ts';
import { encodeCookie, setCookie, storeCookies } from './cookies.ts';
import { describeSource, readFromCalls, readFromResponse } from './save.ts';

/** The waits before the first retries. Later ones wait for a minute. */
const BACKOFF_MS = [0, 1_000];
const STUB_CALL_WAIT_MS = 20 * MINUTE_MS;

export type Point = Message & Pick<RoundTrip, 'release'>;

/** The client of an action, or the delivery of a webhook. */
export type Sender = Pick<Client, 'actor' | 'service' | 'state' | 'problem' | 'point' | 'canRetry' | 'timeOut'> &
  Partial<Pick<Client, 'redirect'>>;

export interface ClientContext {
  readonly plan: ServicePlan;
  readonly testbed: Testbed;
  readonly nowMs: number;
  readonly hasFault?: boolean;
  /** Replaces the attempts and the backoff of the plan after a failover. */
  readonly steadyRetry?: { readonly attempts: number; readonly intervalMs: number } | undefined;
  /** The rows of `quorate.responses`. */
  readonly responses: ResponseRow[];
  /** The rows of `quorate.attempts`. */
  readonly attempts: AttemptRow[];
  /** The actor whose process receives the HTTP requests of `actor`. */
  processOf(actor: string, service?: string): string;
}

interface Result extends Partial<HttpResponse> {
  readonly text: string;
  readonly isOk: boolean;
  readonly isRetried: boolean;
  /** Why the attempt has no response. */
  readonly error?: string;
}

/** A successful request whose `save` is incomplete. */
interface Unsaved {
  readonly result: Result;
  readonly name: string;
  readonly untilMs: number;
}

const NO_RESPONSE: Result = { text: 'connection error', error: 'connection', isOk: false, isRetried: true };
const TIMEOUT: Result = { ...NO_RESPONSE, error: 'timeout' };

export class Client {
  readonly actor: string;
  readonly session: Session;
  state: 'new' | 'sending' | 'waiting' | 'receiving' | 'done' = 'new';
  /** A clause, present if a response lacked a field of `save`. */
  problem: string | undefined;
  /** The response to the last HTTP attempt. */
  response: HttpResponse | undefined;
  /** Present while a stub makes the current request wait for a date, such as that of a renewal. */
  redirect: { readonly path: string; readonly atMs: number } | undefined;
  private readonly requests: readonly ClientRequest[];
  private readonly context: ClientContext;
  private index = 0;
  private attempts = 0;
  private readyMs = 0;
  private sentMs = 0;
  /** The number of attempts that have ended, which identifies the pending one. */
  private ended = 0;
  private next: Point | undefined;
  private unsaved: Unsaved | undefined;
  /** The number of stub calls before the current request. */
  private earlierCalls = 0;

  constructor(actor: string, requests: readonly ClientRequest[], inherited: Session, context: ClientContext) {
    this.actor = actor;
    this.requests = requests;
    this.context = context;
    const { variables, cookies } = inherited.byActor?.get(actor) ?? inherited;
    this.session = {
      ...inherited,
      variables: new Map(variables).set('ACTOR', actor),
      cookies: new Map(cookies),
    };
    this.prepare();
  }

  point(): Point | undefined {
    if (this.unsaved !== undefined) this.saveAndContinue(this.unsaved);
    return this.context.nowMs >= this.readyMs ? this.next : undefined;
  }

  /** The service of the current request, in a test with several. */
  get service(): string | undefined {
    const request = this.requests[this.index];
    return request && 'service' in request ? request.service : undefined;
  }

  /** Whether an HTTP attempt is pending, and the retry policy allows another. */
  get canRetry(): boolean {
    const isPending = this.state === 'waiting' || this.state === 'receiving';
    return (
      isPending && 'method' in itemAt(this.requests, this.index) && this.attempts < this.context.plan.retry.attempts
    );
  }

  /** Abandons the pending attempt, and offers the next without backoff. The service keeps its connection. */
  timeOut(): void {
    invariant(this.canRetry, 'only a client that can retry times out');
    this.receive(itemAt(this.requests, this.index), TIMEOUT);
    this.readyMs = this.context.nowMs;
  }

  private elapsedMs(): number {
    return Math.round(this.context.testbed.wallMs() - (this.session.epochMs ?? 0));
  }

  private prepare(): void {
    const request = itemAt(this.requests, this.index);
    for (const [name, value] of Object.entries(('method' in request && request.cookies) || {}))
      setCookie(this.session.cookies, name, encodeCookie(fillText(value, this.session)));
    const { method, path, body } = this.describe(request);
    const attempt = this.attempts > 0 && `(attempt ${this.attempts + 1})`;
    this.offer('request', [method, path, body, attempt].filter(Boolean).join(' '), () => {
      this.state = 'waiting';
      if (this.attempts === 0) this.earlierCalls = this.context.testbed.calls().length;
      this.attempts += 1;
      this.sentMs = this.elapsedMs();
      const { ended } = this;
      this.send(request, (result) => {
        if (ended !== this.ended) return;
        this.state = 'receiving';
        const status = result.status ?? (result.error ? 'disconnected' : result.isOk ? 'ok' : 'failed');
        this.offer(
          'response',
          result.text,
          (fate) => this.receive(request, fate === 'deliver' ? result : NO_RESPONSE),
          status,
        );
      });
    });
  }

  private offer(role: 'request' | 'response', text: string, proceed: Point['release'], status?: Point['status']): void {
    const request = itemAt(this.requests, this.index);
    const subject = 'command' in request ? this.describe(request).path : nameOf(request);
    const name = role === 'request' ? subject : `to ${subject}`;
    const release: Point['release'] = (fate, onReply) => {
      this.next = undefined;
      proceed(fate, onReply);
    };
    this.next = {
      role,
      actor: this.actor,
      service: this.service,
      target: 'client',
      name,
      template: name,
      text,
      status,
      ...(role === 'request' &&
        'method' in request && { headers: fingerprint(buildRequest(request, this.session).headers) }),
      verb: 'write',
      isRead: false,
      canFail: false,
      isRetry: this.attempts > 0,
      release,
    };
  }

  private describe(request: ClientRequest): {
    readonly method: string;
    readonly path: string;
    readonly body?: string | undefined;
  } {
    if ('message' in request) {
      const { destination, body } = buildMessage(request, this.session);
      return { method: 'PUBLISH', path: destination, body };
    }
    if (!('command' in request)) return buildRequest(request, this.session);
    const { command } = request;
    return { method: 'RUN', path: typeof command === 'string' ? command : joinShellWords(command) };
  }

  private send(request: ClientRequest, onResult: (result: Result) => void): void {
    const { testbed, plan } = this.context;
    if ('message' in request) {
      testbed.publish(this.actor, buildMessage(request, this.session), (error) => {
        const text = error ?? 'confirmed';
        onResult({ text, body: text, isOk: error === undefined, isRetried: error !== undefined });
      });
      return;
    }
    if ('command' in request) {
      testbed.start(
        replicaName(this.actor, request.service),
        request.command,
        ({ reason, isSuccess: isOk, stdout }) =>
          onResult({ text: `${reason} ${stdout}`, body: stdout, isOk, isRetried: !isOk }),
        Object.fromEntries(this.session.variables),
      );
      return;
    }
    testbed.send(
      this.context.processOf(this.actor, request.service),
      buildRequest({ ...request, path: this.redirect?.path ?? request.path }, this.session, plan.uploads),
      (response) => {
        this.response = response;
        if (response === undefined) return onResult(NO_RESPONSE);
        const { status } = response;
        const isOk = isSuccess(
          { ...request, expect: request.expect && fillJson(request.expect, this.session) },
          response,
        );
        const isRetried =
          !isOk && plan.retry.statuses.some((each) => (each === '5xx' ? status >= 500 : each === status));
        return onResult({ ...response, text: `${status} ${readableBody(response)}`, isOk, isRetried });
      },
    );
  }

  private receive(request: ClientRequest, result: Result): void {
    if (this.followRedirect(request, result)) return;
    const { isOk, isRetried, status, error, body = '', cookies = [] } = result;
    const { plan, nowMs, responses, attempts, steadyRetry } = this.context;
    const { method, path, body: sent = '' } = this.describe(request);
    const row = {
      actor: this.actor,
      method,
      path,
      request: jsonOrText(sent),
      status: status ?? null,
      ok: isOk,
      body: jsonOrText(body),
    };
    attempts.push({
      seq: attempts.length + 1,
      ...row,
      step: this.index + 1,
      attempt: this.attempts,
      error: error ?? null,
      start_ms: this.sentMs,
      end_ms: this.elapsedMs(),
    });
    this.ended += 1;
    this.state = 'sending';
    if (isRetried && this.attempts < (steadyRetry ?? plan.retry).attempts) {
      this.readyMs = nowMs + (steadyRetry?.intervalMs ?? BACKOFF_MS[this.attempts - 1] ?? MINUTE_MS);
      this.prepare();
      return;
    }
    responses.push({ seq: responses.length + 1, ...row, attempts: this.attempts });
    storeCookies(this.session.cookies, cookies, this.context.testbed.wallMs());
    if (!isOk) {
      this.state = 'done';
      return;
    }
    this.unsaved = { result, name: `${method} ${path}`, untilMs: nowMs + STUB_CALL_WAIT_MS };
    this.saveAndContinue(this.unsaved);
  }

  /** Follows a stub's 307 after its `Retry-After` (RFC 9110, section 10.2.3), without counting an attempt. */
  private followRedirect(request: ClientRequest, { status, headers = {} }: Result): boolean {
    const { location: path, 'retry-after': seconds } = headers;
    this.redirect = undefined;
    if (!('stub' in request && request.stub && status === 307 && path && Number(seconds) > 0)) return false;
    this.readyMs = this.context.nowMs + 1_000 * Number(seconds);
    this.redirect = { path, atMs: this.readyMs };
    this.attempts -= 1;
    this.state = 'sending';
    this.prepare();
    return true;
  }

  /** Leaves `unsaved` in place while a worker may still make a stub call that `save` reads. */
  private saveAndContinue({ result, name, untilMs }: Unsaved): void {
    const { session, context } = this;
    for (const [variable, written] of Object.entries(itemAt(this.requests, this.index).save)) {
      const source: SaveSource = typeof written === 'string' ? { field: written } : written;
      const value = source.stub
        ? readFromCalls(source, this.recentCalls(), session)
        : readFromResponse(source, result, session);
      if (value !== undefined) session.variables.set(variable, value);
      else if (source.stub && context.nowMs < untilMs) return;
      // A user whose mail was lost gives up, and the checks decide whether that loss is a bug.
      else if (source.stub && context.hasFault) this.state = 'done';
      else
        this.problem = `${source.stub ? `${name} caused` : `the response to ${name} had`} no ${describeSource(source)} to save`;
    }
    this.unsaved = undefined;
    this.attempts = 0;
    this.index += 1;
    if (this.state !== 'done' && this.problem === undefined && this.index < this.requests.length) this.prepare();
    else this.state = 'done';
  }

  /** The stub calls since the request began. The action's own calls are last, so `save` prefers them. */
  private recentCalls(): CallRow[] {
    const calls = this.context.testbed.calls().slice(this.earlierCalls);
    return calls.toSorted((a, b) => Number(a.actor === this.actor) - Number(b.actor === this.actor));
  }
}

/** All GraphQL requests share one path, so the name includes the field. */
function nameOf(action: HttpAction | PublishAction): string {
  if ('message' in action) return `PUBLISH ${action.message.destination}`;
  const field = graphqlField(action);
  return `${action.method} ${action.path}${field === undefined ? '' : ` (${field})`}`;
}
