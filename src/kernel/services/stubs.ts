/** The types of stubs that do more than return canned responses. `quorate/test` documents those of a stub module. */
import type { Json } from '../canonical-json.ts';
import { urlVariableOf } from './expand-variables.ts';

export interface StubOptions {
  /** Whether an SMTP stub offers AUTH. By default it does, and reports a client that closes its connection in response. */
  readonly auth?: boolean | undefined;
  readonly type: 'http' | 'stripe' | 'smtp';
  readonly hosts: readonly FixedHost[];
  /** The path of the user's module. */
  readonly module?: string | undefined;
  /** The command of the project's mock server. */
  readonly run?: string | readonly string[] | undefined;
  readonly webhook?: WebhookEndpoint | undefined;
  /** The objects that the Stripe account has before the test. */
  readonly objects?: readonly (Readonly<Record<string, Json>> & { readonly id: string })[] | undefined;
  /** The default API version of the Stripe account. */
  readonly apiVersion?: string | undefined;
  /** False if the search tries only the first outcome of each call. */
  readonly outcomes?: boolean | undefined;
}

/** Without a port, the stub answers on every port of the host. */
export interface FixedHost {
  readonly host: string;
  readonly port?: number | undefined;
  /** By default, the port decides. */
  readonly isTls?: boolean | undefined;
}

export interface WebhookEndpoint {
  readonly service?: string | undefined;
  readonly path: string;
  /** The subscribed event types, in which `*` matches any text. By default, all. */
  readonly events?: readonly string[] | undefined;
  /** The API version of Stripe's events. */
  readonly apiVersion?: string | undefined;
  readonly signature: 'stripe' | 'standard' | 'hmac';
  readonly secret?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** The remaining fields describe a plain HMAC. */
  readonly header?: string | undefined;
  readonly prefix?: string | undefined;
  readonly algorithm?: 'sha1' | 'sha256' | 'sha512' | undefined;
  readonly encoding?: 'hex' | 'base64' | undefined;
}

/** An event that a stub has emitted, and to which the service subscribes. */
export interface Webhook extends Pick<WebhookEndpoint, 'service' | 'path'> {
  readonly stub: string;
  readonly type: string;
  readonly body: string;
  /** Returns the headers of an attempt, signed at the current time. */
  sign(): Readonly<Record<string, string>>;
}

export function webhookSecretVariable(stub: string): string {
  return urlVariableOf(stub).replace(/URL$/, 'WEBHOOK_SECRET');
}
