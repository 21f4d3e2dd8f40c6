/** The stress test's HTTP client. It sends the steps of a test file, keeps cookies, and retries as quorate does. */
import { setTimeout as sleep } from 'node:timers/promises';

const METHODS = ['get', 'post', 'put', 'delete'] as const;
const ATTEMPT_DELAYS_MS = [0, 0, 10, 600];
const TIMEOUT_MS = 60_000;

export interface Step extends Partial<Record<(typeof METHODS)[number], string>> {
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: unknown;
  readonly form?: Readonly<Record<string, string>>;
  readonly status?: number;
  /** Only in `setup`. */
  readonly save?: Readonly<Record<string, { readonly cookie: string }>>;
}

export interface Client {
  readonly actor: string;
  readonly server: { readonly port: number; readonly listening: (port: number) => Promise<void> };
  readonly cookies: Map<string, string>;
  readonly variables: Readonly<Record<string, string>>;
}

export interface StepResult {
  readonly actor: string;
  readonly path: string;
  readonly ok: boolean;
  readonly body: unknown;
  /** The status of each attempt that got a response. */
  readonly statuses: readonly number[];
}

export async function send({ actor, server, cookies, variables }: Client, template: Step): Promise<StepResult> {
  const step = substitute(template, { ...variables, ACTOR: actor });
  const method = METHODS.find((name) => name in step)!;
  const path = step[method]!;
  const statuses: number[] = [];
  for (const delayMs of ATTEMPT_DELAYS_MS) {
    if (delayMs > 0) await sleep(delayMs);
    try {
      const response = await fetch(`http://127.0.0.1:${server.port}${path}`, {
        method,
        ...requestOptions(step, cookies),
      });
      const body = await response.json().catch(() => null);
      for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split('=')[0]!, cookie.split(';')[0]!);
      const { status } = response;
      statuses.push(status);
      const ok = step.status === undefined ? status < 400 : status === step.status;
      if (status !== 409 && status < 500) return { actor, path, ok, body, statuses };
    } catch {
      await server.listening(server.port);
    }
  }
  return { actor, path, ok: false, body: null, statuses };
}

/** Replaces `$NAME` in every string of a JSON value. */
export function substitute<Value>(value: Value, variables: NodeJS.ProcessEnv): Value {
  return JSON.parse(JSON.stringify(value), (_, each: unknown) =>
    typeof each === 'string' ? each.replace(/\$(\w+)/g, (text, name: string) => variables[name] ?? text) : each,
  ) as Value;
}

export function requestOptions(
  { headers, json, form }: Pick<Step, 'headers' | 'json' | 'form'>,
  cookies: Client['cookies'],
): RequestInit {
  return {
    headers: {
      ...(form === undefined && { 'Content-Type': 'application/json' }),
      ...(cookies.size > 0 && { Cookie: [...cookies.values()].join('; ') }),
      ...headers,
    },
    body: form === undefined ? JSON.stringify(json) : new URLSearchParams(form),
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  };
}
