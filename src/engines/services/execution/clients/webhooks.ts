/**
 * Delivers the stubs' webhooks. Each delivery is an actor of its own, named after its event. By default they arrive in the
 * order of their emission, after the next response of any actor.
 */
import { type Webhook, webhookSecretVariable } from '../../../../kernel/services/stubs.ts';
import type { HttpResponse } from '../../../../kernel/services/testbed.ts';
import { Counter } from '../../model/counter.ts';
import { readableBody } from '../../model/html.ts';
import { WEBHOOK_REPLICA, webhookActor } from '../../model/service-plan.ts';
import { MINUTE_MS } from '../time/progress.ts';
import type { ClientContext, Point, Sender } from './client.ts';
import type { Routing } from './routing.ts';

/** The start of the retry schedule that the Standard Webhooks specification gives as an example. */
const BACKOFF_MS = [5_000, 5 * MINUTE_MS, 30 * MINUTE_MS, 120 * MINUTE_MS, 300 * MINUTE_MS];
const RESPONSE_LENGTH_MAX = 200;

interface WebhookContext extends ClientContext {
  readonly clients: Map<string, Sender>;
  readonly routing: Routing;
  prefer(actors: readonly string[]): void;
  defer(actor: string): void;
}

export class Webhooks {
  readonly context: WebhookContext;
  /** The deliveries that have not begun. Only the first can, because the search would otherwise try every permutation. */
  readonly queue = new Set<Delivery>();
  private readonly deliveries = new Map<string, Delivery>();
  private readonly counts = new Counter();

  constructor(context: WebhookContext) {
    this.context = context;
  }

  /** Adds the new webhooks, and assigns a replica to each delivery that has not begun. */
  collect(): void {
    for (const webhook of this.context.testbed.takeWebhooks()) this.queue.add(this.add(webhook));
    for (const { actor, service, attempts } of this.deliveries.values())
      if (attempts === 0) this.context.routing.hosts.set(actor, this.idleHost(service));
  }

  preferNext(): void {
    this.collect();
    const [next] = this.queue;
    if (next !== undefined) this.context.prefer([next.actor]);
  }

  /** Later webhooks overtake the delivery. */
  delay(actor: string, ms: number): boolean {
    const delivery = this.deliveries.get(actor);
    if (delivery === undefined) return false;
    this.queue.delete(delivery);
    delivery.readyMs = this.context.nowMs + ms;
    this.preferNext();
    return true;
  }

  /** A clause, if the service accepted no attempt of some webhook. */
  rejection(): string | undefined {
    const all = [...this.deliveries.values()];
    const rejected = all.find(({ rejection }) => rejection !== undefined);
    if (rejected === undefined) return undefined;
    const { stub, type, service = '', path } = rejected.webhook;
    const accepted = all.flatMap(({ webhook, rejection }) => (webhook.stub === stub && !rejection ? webhook.type : []));
    const remedy =
      accepted.length === 0
        ? `check the path, the signature, the secret in ${webhookSecretVariable(stub)} and the types in webhook.events`
        : `correct the handler, or list the subscribed types, as in \`webhook: { to: ${service}${path}, events: [${[...new Set(accepted)].join(', ')}] }\``;
    return `POST ${path} rejected all ${rejected.attempts} attempts of the webhook ${type} (${rejected.rejection}); ${remedy}`;
  }

  add(webhook: Webhook): Delivery {
    const actor = webhookActor(webhook.type, this.counts.add(webhookActor(webhook.type, 0)));
    const delivery = new Delivery(actor, webhook, this);
    this.deliveries.set(actor, delivery);
    this.context.clients.set(actor, delivery);
    this.context.defer(actor);
    return delivery;
  }

  /** A server that handles one request at a time would hide the races of a webhook on a busy replica. */
  private idleHost(service: string | undefined): string {
    const { plan, clients, routing } = this.context;
    const busy = [...clients.values()].flatMap(({ actor, state }) =>
      state === 'waiting' ? routing.processOf(actor, service) : [],
    );
    const hosts = [WEBHOOK_REPLICA, ...plan.actions.map(({ actor }) => actor)];
    return (
      routing.sharing[0] ?? hosts.find((host) => !busy.includes(routing.processOf(host, service))) ?? WEBHOOK_REPLICA
    );
  }
}

class Delivery implements Sender {
  readonly actor: string;
  readonly service: string | undefined;
  readonly problem = undefined;
  state: Sender['state'] = 'sending';
  attempts = 0;
  readyMs = 0;
  /** The last response, if every attempt failed. */
  rejection: string | undefined;
  readonly webhook: Webhook;
  private readonly webhooks: Webhooks;
  private next: Point | undefined;
  private hasTimedOut = false;

  constructor(actor: string, webhook: Webhook, webhooks: Webhooks) {
    this.actor = actor;
    this.service = webhook.service;
    this.webhook = webhook;
    this.webhooks = webhooks;
    this.prepare();
  }

  get canRetry(): boolean {
    return this.state === 'waiting' && !this.hasTimedOut;
  }

  point(): Point | undefined {
    const { queue, context } = this.webhooks;
    const [first] = queue;
    return context.nowMs >= this.readyMs && (first === this || !queue.has(this)) ? this.next : undefined;
  }

  /** The retry is another actor, because it runs concurrently with this attempt. */
  timeOut(): void {
    const { webhooks } = this;
    this.hasTimedOut = true;
    webhooks.context.prefer([webhooks.add(this.webhook).actor]);
  }

  private prepare(): void {
    const { webhook, actor, service } = this;
    const { path, body } = webhook;
    const { queue, context } = this.webhooks;
    this.state = 'sending';
    this.offer('request', `POST ${path}${this.attempts > 0 ? ` (attempt ${this.attempts + 1})` : ''}`, () => {
      queue.delete(this);
      this.state = 'waiting';
      this.attempts += 1;
      context.testbed.send(
        context.processOf(actor, service),
        { method: 'POST', path, headers: webhook.sign(), body },
        (response) => {
          this.state = 'receiving';
          this.offer(
            'response',
            textOf(response),
            (fate) => this.receive(fate === 'deliver' ? response : undefined),
            response?.status ?? 'disconnected',
          );
        },
      );
    });
  }

  private offer(role: 'request' | 'response', text: string, proceed: Point['release'], status?: Point['status']): void {
    const { actor, service, webhook } = this;
    const name = `${role === 'response' ? 'to ' : ''}POST ${webhook.path}`;
    const release: Point['release'] = (fate, onReply) => {
      this.next = undefined;
      proceed(fate, onReply);
    };
    const flags = { status, verb: 'write', isRead: false, canFail: false, isRetry: this.attempts > 0 } as const;
    this.next = { role, actor, service, target: webhook.stub, name, template: name, text, ...flags, release };
  }

  /** Providers follow no redirect, so only a 2xx status is a success. */
  private receive(response: HttpResponse | undefined): void {
    const backoffMs = BACKOFF_MS[this.attempts - 1];
    this.state = 'done';
    if (this.hasTimedOut || (response !== undefined && response.status < 300)) return;
    if (backoffMs === undefined) this.rejection = textOf(response);
    else {
      this.readyMs = this.webhooks.context.nowMs + backoffMs;
      this.prepare();
    }
  }
}

function textOf(response: HttpResponse | undefined): string {
  return response
    ? `${response.status} ${readableBody(response)}`.replaceAll(/\s+/g, ' ').slice(0, RESPONSE_LENGTH_MAX).trim()
    : 'connection error';
}
