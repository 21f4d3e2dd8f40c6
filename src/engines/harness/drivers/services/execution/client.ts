/** The client of one action. It sends its requests in order, retries them with backoff, and stops at the first that fails. */
import type { Json } from '../../../../../kernel/canonical-json.ts';
import { invariant, itemAt } from '../../../../../kernel/invariant.ts';
import { jsonOrText } from '../../../../../kernel/json-or-text.ts';
import { joinShellWords } from '../../../../../kernel/shell-words.ts';
import type { HttpResponse, ResponseRow, RoundTrip, Row, Testbed } from '../../../../../kernel/testbed.ts';
import type { AttemptRow } from '../checks/client-views.ts';
import { graphqlField, isSuccess } from '../checks/success.ts';
import type { Message } from '../schedule.ts';
import type { ClientRequest, HttpAction, ServicePlan } from '../service-plan.ts';
import { buildRequest, fillJson, type Session } from './build-request.ts';
import { MINUTE_MS } from './progress.ts';

/** The waits before the first retries. Later ones wait for a minute. */
const BACKOFF_MS = [0, 1_000];

export type Point = Message & Pick<RoundTrip, 'release'>;

export interface ClientContext {
  readonly plan: ServicePlan;
  readonly testbed: Testbed;
  readonly nowMs: number;
  /** The rows of `quorate.responses`. */
  readonly responses: ResponseRow[];
  /** The rows of `quorate.attempts`. */
  readonly attempts: AttemptRow[];
  /** The actor whose process receives the HTTP requests of `actor`. */
  processOf(actor: string): string;
}

interface Result extends Partial<HttpResponse> {
  readonly text: string;
  readonly isOk: boolean;
  readonly isRetried: boolean;
  /** Why the attempt has no response. */
  readonly error?: string;
}

const NO_RESPONSE: Result = { text: 'connection error', error: 'connection', isOk: false, isRetried: true };
const TIMEOUT: Result = { ...NO_RESPONSE, error: 'timeout' };

export class Client {
  readonly actor: string;
  readonly session: Session;
  state: 'new' | 'sending' | 'waiting' | 'receiving' | 'done' = 'new';
  /** A clause, present if a response lacked a field of `save`. */
  problem: string | undefined;
  private readonly requests: readonly ClientRequest[];
  private readonly context: ClientContext;
  private index = 0;
  private attempts = 0;
  private readyMs = 0;
  private sentMs = 0;
  /** The number of attempts that have ended, which identifies the pending one. */
  private ended = 0;
  private next: Point | undefined;

  constructor(actor: string, requests: readonly ClientRequest[], inherited: Session, context: ClientContext) {
    this.actor = actor;
    this.requests = requests;
    this.context = context;
    this.session = {
      ...inherited,
      variables: new Map(inherited.variables).set('ACTOR', actor),
      cookies: new Map(inherited.cookies),
    };
    this.prepare();
  }

  point(): Point | undefined {
    return this.context.nowMs >= this.readyMs ? this.next : undefined;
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
    const { method, path, body } = this.describe(request);
    const attempt = this.attempts > 0 && `(attempt ${this.attempts + 1})`;
    this.offer('request', [method, path, body, attempt].filter(Boolean).join(' '), () => {
      this.state = 'waiting';
      this.attempts += 1;
      this.sentMs = this.elapsedMs();
      const { ended } = this;
      this.send(request, (result) => {
        if (ended !== this.ended) return;
        this.state = 'receiving';
        this.offer('response', result.text, (fate) => this.receive(request, fate === 'deliver' ? result : NO_RESPONSE));
      });
    });
  }

  private offer(role: 'request' | 'response', text: string, proceed: Point['release']): void {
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
      target: 'client',
      name,
      template: name,
      text,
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
    if (!('command' in request)) return buildRequest(request, this.session);
    const { command } = request;
    return { method: 'RUN', path: typeof command === 'string' ? command : joinShellWords(command) };
  }

  private send(request: ClientRequest, onResult: (result: Result) => void): void {
    const { testbed, plan } = this.context;
    if ('command' in request) {
      testbed.start(
        this.actor,
        request.command,
        ({ reason, isSuccess: isOk, stdout }) =>
          onResult({ text: `${reason} ${stdout}`, body: stdout, isOk, isRetried: !isOk }),
        Object.fromEntries(this.session.variables),
      );
      return;
    }
    testbed.send(this.context.processOf(this.actor), buildRequest(request, this.session), (response) => {
      if (response === undefined) return onResult(NO_RESPONSE);
      const { status, body } = response;
      const isOk = isSuccess(
        { ...request, expect: request.expect && fillJson(request.expect, this.session) },
        response,
      );
      const isRetried = !isOk && plan.retry.statuses.some((each) => (each === '5xx' ? status >= 500 : each === status));
      return onResult({ ...response, text: `${status} ${body}`, isOk, isRetried });
    });
  }

  private receive(request: ClientRequest, { isOk, isRetried, status, error, body = '', cookies = [] }: Result): void {
    const { plan, nowMs, responses, attempts } = this.context;
    const { method, path, body: sent = '' } = this.describe(request);
    const value = jsonOrText(body);
    const row = {
      actor: this.actor,
      method,
      path,
      request: jsonOrText(sent),
      status: status ?? null,
      ok: isOk,
      body: value,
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
    if (isRetried && this.attempts < plan.retry.attempts) {
      this.readyMs = nowMs + (BACKOFF_MS[this.attempts - 1] ?? MINUTE_MS);
      this.prepare();
      return;
    }
    responses.push({ seq: responses.length + 1, ...row, attempts: this.attempts });
    for (const cookie of cookies) this.session.cookies.set(cookie.replace(/=.*/, ''), cookie.replace(/;.*/, ''));
    for (const [name, field] of isOk ? Object.entries(request.save) : []) {
      const saved = valueAt(value, field);
      if (saved === undefined) this.problem = `the response to ${method} ${path} had no field ${field} to save`;
      else this.session.variables.set(name, saved);
    }
    this.attempts = 0;
    this.index += 1;
    if (isOk && this.problem === undefined && this.index < this.requests.length) this.prepare();
    else this.state = 'done';
  }
}

/** All GraphQL requests share one path, so the name includes the field. */
function nameOf(action: HttpAction): string {
  const field = graphqlField(action);
  return `${action.method} ${action.path}${field === undefined ? '' : ` (${field})`}`;
}

/** The path `.` is the whole value. */
function valueAt(value: Json, path: string): Json | undefined {
  return path
    .split('.')
    .filter(Boolean)
    .reduce<Json | undefined>(
      (parent, name) =>
        typeof parent === 'object' && parent !== null && Object.hasOwn(parent, name)
          ? (parent as Row)[name]
          : undefined,
      value,
    );
}
