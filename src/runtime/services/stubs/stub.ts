/** Answers the calls to one stub from its routes, its modules or its mock server, and replays a repeated `Idempotency-Key`. */
import { isDeepStrictEqual } from 'node:util';
import { expandVariables } from '../../../kernel/services/expand-variables.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { StubOptions, Webhook } from '../../../kernel/services/stubs.ts';
import { type HttpRequest, type StubSpec, Unsupported } from '../../../kernel/services/testbed.ts';
import { errorResponse, parametersOf, parseRequest, render, type StubAnswer, type StubResponse } from './messages.ts';
import type { MockServer } from './mock-server.ts';
import { signatureHeaders } from './signatures.ts';
import type { StubLog } from './stub-log.ts';
import type { StubEvent, StubModule } from './stub-module.ts';

/** Stripe's answer to a key that repeats with other parameters. */
const KEY_REUSED = errorResponse(400, {
  type: 'idempotency_error',
  message: 'this Idempotency-Key was first used with another body',
});
const STRIPE_KEY_LIFETIME_MS = 24 * 3_600_000;
const MAIL_ACCEPTED = { status: 250, body: 'queued as $ID', idempotent: false };

interface Result {
  readonly response: StubResponse;
  /** False if a repeated key executes the call again. */
  readonly idempotent?: boolean | undefined;
  readonly events?: readonly StubEvent[];
  readonly outcomes?: readonly string[];
}

export class Stub {
  readonly name: string;
  readonly options: StubOptions;
  /** The webhooks that the scheduler has not taken yet. */
  readonly outbox: Webhook[] = [];
  module: StubModule | undefined;
  mock: MockServer | undefined;
  /** The calls that the user's module or mock server may have seen. */
  userCodeCalls = 0;
  /** If it returns, the caller gets an error response. */
  onUnsupported: (error: Unsupported) => void = (error) => {
    throw error;
  };
  private readonly routes: StubSpec;
  private readonly log: StubLog;

  constructor(name: string, routes: StubSpec, log: StubLog, options: StubOptions = { type: 'http', hosts: [] }) {
    this.name = name;
    this.routes = routes;
    this.log = log;
    this.options = options;
  }

  /** `savedError` replaces the result that is saved for the call's idempotency key. */
  async answer(call: HttpRequest, actor: string, outcome?: string, savedError?: StubResponse): Promise<StubAnswer> {
    const { name: stub, log, options } = this;
    const request = parseRequest(call);
    const { method, path, query, headers, body } = request;
    const route = Object.keys(this.routes).find((each) =>
      matches(each, each.startsWith('/') ? path : `${method} ${path}`),
    );
    const key = headers['idempotency-key'] ?? null;
    // Stripe's keys belong to the account, not to an endpoint.
    const isStripe = options.type === 'stripe';
    const scope = JSON.stringify([stub, method, isStripe || path, key]);
    const [original, parameters] = [log.savedResult(scope), parametersOf(request)];
    // A mock server applies its own rules to a repeated key.
    const mock = route === undefined ? this.mock : undefined;
    if (options.module ?? mock) this.userCodeCalls += 1;
    if (original && !mock && !isDeepStrictEqual(original.parameters, parameters))
      return { response: KEY_REUSED, isRecorded: false };
    const result: Result = mock
      ? { response: await mock.forward(call) }
      : (original ?? this.execute(call, route, outcome));
    const { response, idempotent = !isStripe || method === 'POST', events = [], outcomes = [] } = result;
    const replayed = original?.response.body === response.body;
    const expiresMs = log.wallMs() + (isStripe ? STRIPE_KEY_LIFETIME_MS : Infinity);
    const isSaved = key !== null && idempotent && !original;
    log.addCall(
      {
        actor,
        stub,
        method,
        path,
        query,
        headers,
        body,
        key,
        replayed,
        route: route ?? ((this.module ?? mock) ? '*' : null),
        status: response.status,
        response: jsonOrText(response.body),
        ...(events.length > 0 && { events: events.map(({ type, json }) => ({ type, json })) }),
      },
      isSaved ? { scope, parameters, response: savedError ?? response, expiresMs } : undefined,
    );
    return {
      response:
        replayed && isStripe
          ? { ...response, headers: { ...response.headers, 'idempotent-replayed': 'true' } }
          : response,
      isRecorded: true,
      isSaved,
      ...(this.publish(events) && { sendsWebhook: true }),
      ...(outcomes.length > 0 && options.outcomes !== false && { outcomes: [...new Set(outcomes)] }),
    };
  }

  fireTimers(): void {
    const nowMs = this.log.wallMs();
    while (this.module && this.module.nextTimerMs <= nowMs) {
      const { events, unsupported } = this.module.run({ nowMs });
      if (unsupported) this.onUnsupported(new Unsupported(unsupported.missing, unsupported.remedy));
      this.publish(events);
    }
  }

  private execute(call: HttpRequest, route: string | undefined, outcome: string | undefined): Result {
    const { name, log, module } = this;
    if (route !== undefined || module === undefined) {
      const canned = this.options.type === 'smtp' ? MAIL_ACCEPTED : this.routes[route ?? ''];
      const response = render({ json: { id: '$ID' }, ...canned });
      const body = expandVariables(response.body, (each) =>
        each === 'ID' ? `${name}_${log.entries.length + 1}` : undefined,
      );
      return { response: { ...response, body }, idempotent: canned?.idempotent };
    }
    const request = parseRequest(call);
    const calls = log.entries.flatMap(({ row }) => (row.stub === name ? row : []));
    const { response, unsupported, ...effects } = module.run({
      nowMs: log.wallMs(),
      call: { request, calls, outcome },
    });
    if (response !== undefined) return { response: render(response), idempotent: response.idempotent, ...effects };
    const {
      missing = `The stub ${name} has no response to ${request.method} ${request.path}`,
      remedy = 'return one from its module, or add it to its `routes`',
    } = unsupported ?? {};
    this.onUnsupported(new Unsupported(missing, remedy));
    // A client does not retry this status.
    return { response: errorResponse(400, { message: missing }), idempotent: false };
  }

  /** Returns whether the service subscribes to any of the events. */
  private publish(events: readonly StubEvent[]): boolean {
    const {
      name: stub,
      log,
      outbox,
      options: { webhook: endpoint },
    } = this;
    const { length } = outbox;
    for (const { type, json, headers } of events) {
      const id = `msg_quorate${log.addEvent({ stub, type, body: json })}`;
      if (endpoint === undefined || endpoint.events?.some((pattern) => matches(pattern, type)) === false) continue;
      const body = JSON.stringify(json);
      const sign: Webhook['sign'] = () => ({
        'content-type': 'application/json',
        ...endpoint.headers,
        ...headers,
        ...signatureHeaders(endpoint, { id, body }, log.wallMs()),
      });
      outbox.push({ stub, type, service: endpoint.service, path: endpoint.path, body, sign });
    }
    return outbox.length > length;
  }
}

function matches(pattern: string, text: string): boolean {
  return new RegExp(`^${pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`).test(text);
}
