/** Connects the official SDK to a Stripe stub without a socket. Each call is held and released as in a service test. */
import Stripe from 'stripe';
import type { Fate, RoundTrip } from '../../../../../kernel/services/statement.ts';
import type { HttpRequest } from '../../../../../kernel/services/testbed.ts';
import type { Activity } from '../../../host/activity.ts';
import { holdCall, type StubEndpoint } from '../../held-call.ts';
import type { StubResponse } from '../../messages.ts';
import { TEST_SECRET } from '../../signatures.ts';
import { Stub } from '../../stub.ts';
import { StubLog } from '../../stub-log.ts';
import { StubModule } from '../../stub-module.ts';
import type { PinnedVersions } from '../account.ts';
import type { Seed } from '../seeds.ts';
import { createStripe } from '../stripe.ts';

export const DAY_MS = 86_400_000;
export const CHARGE = { amount: 500, currency: 'USD', payment_method: 'pm_card_visa', confirm: true };

export class TestAccount {
  nowMs = Date.UTC(2031, 0, 31);
  outcome: string | undefined;
  /** The other outcomes of the last call. */
  offered: readonly string[] = [];
  /** The fates of the next calls. */
  readonly fates: Fate[] = [];
  readonly held = new Set<RoundTrip>();
  readonly stub = new Stub('stripe', {}, new StubLog(() => this.nowMs), {
    type: 'stripe',
    hosts: [],
    webhook: { path: '/', signature: 'stripe' },
  });
  readonly stripe = new Stripe('sk_test_quorate', {
    telemetry: false,
    maxNetworkRetries: 0,
    httpClient: Stripe.createFetchHttpClient(async (url: string | URL | Request, init?: RequestInit) => {
      const request = new Request(url, init);
      const { pathname, search } = new URL(request.url);
      const [headers, body] = [Object.fromEntries(request.headers), await request.text()];
      const response = await this.send({ method: request.method, path: pathname + search, headers, body });
      return new Response(response.body, response);
    }),
  });

  constructor(seeds: readonly Seed[] = [], versions: PinnedVersions = {}) {
    this.stub.module = new StubModule('stripe', () => [createStripe(seeds, versions)]);
  }

  send(request: HttpRequest): Promise<StubResponse> {
    return new Promise((respond, reject) => {
      const endpoint: StubEndpoint = {
        actor: 'A',
        stub: 'stripe',
        isStripe: true,
        activity: { track: (work: Promise<void>): void => void work.catch(reject) } as Activity,
        held: this.held,
        connectionOf: () => 0,
        answer: (...call) => this.stub.answer(...call),
      };
      holdCall(endpoint, request, { socket: { destroy: () => reject(new Error('closed')) }, respond });
      const onReply = ({ outcomes = [] }: { outcomes?: readonly string[] }): void => {
        this.offered = outcomes;
      };
      [...this.held].at(-1)?.release(this.fates.shift() ?? 'deliver', onReply, 'A', undefined, this.outcome);
    });
  }

  post(path: string, json: object): Promise<StubResponse> {
    return this.send({ method: 'POST', path, headers: { 'content-type': 'application/json' }, body: JSON.stringify(json) });
  }

  async pay(id: unknown, entered = {}): Promise<number> {
    return (await this.post('/test/pay', { id, ...entered })).status;
  }

  /** Returns the date and the status after the step. */
  async renew(id: unknown, entered = {}, path = '/test/renew'): Promise<string> {
    const { status, headers, body } = await this.post(path, { id, ...entered });
    if (status !== 307) return `${new Date(this.nowMs).toISOString().slice(0, 10)} ${JSON.parse(body).status}`;
    this.advance(1_000 * Number(headers['retry-after']));
    return this.renew(id, entered, headers.location);
  }

  advance(ms: number): void {
    this.nowMs += ms;
    this.stub.fireTimers();
  }

  /** Takes all webhooks, verifies them, and returns those whose type has the prefix. */
  takeEvents(prefix = ''): Stripe.Event[] {
    const { stripe, stub, nowMs } = this;
    return stub.outbox
      .splice(0)
      .map((each) =>
        stripe.webhooks.constructEvent(each.body, each.sign()['stripe-signature'] ?? '', TEST_SECRET, 300, undefined, nowMs),
      )
      .filter(({ type }) => type.startsWith(prefix));
  }

  takeTypes(prefix = ''): string[] {
    return this.takeEvents(prefix).map(({ type }) => type);
  }
}
