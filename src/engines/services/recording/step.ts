/** A request of the recording after its replay, with the tables, keys and stubs that it accessed. */
import { expandVariables } from '../../../kernel/expand-variables.ts';
import { maskValues } from '../masks.ts';
import { graphqlField } from '../oracles/success.ts';
import type { ClientRequest } from '../plans/service-plan.ts';
import { type Exchange, labelOf } from '../schedule.ts';

const CREDENTIAL = /sess|sid$|auth|token|jwt|user|api.?key/i;
const CSRF_OR_AGENT = /[cx]srf|agent/i;

export interface Step {
  /** The position in the recording, from 1. */
  readonly number: number;
  readonly request: ClientRequest;
  readonly status: number | undefined;
  readonly setsCookie: boolean;
  /** The round trips of the request and of its background jobs, without polling. */
  readonly work: readonly Exchange[];
}

/** The method and path without ids, for example `POST /orders/:id/pay`. */
export function routeOf(request: ClientRequest): string {
  if (!('method' in request)) return 'command' in request ? 'a command' : 'a message';
  const path = maskValues(expandVariables(request.path.replace(/\?.*/s, ''), () => '?')).replaceAll('?', ':id');
  const field = graphqlField(request);
  return `${request.method} ${request.service ?? ''}${path}${field === undefined ? '' : ` (${field})`}`;
}

export function effectsOf(work: readonly Exchange[]): Exchange[] {
  return work.filter(({ hasEffect, isRead }) => hasEffect && !isRead);
}

export function isWriting({ work }: Step): boolean {
  return effectsOf(work).length > 0;
}

export function isGet({ request }: Step): boolean {
  return 'method' in request && request.method === 'GET';
}

/** Equal for two requests that took the same path through the service. */
export function shapeOf({ status, work }: Step): string {
  return JSON.stringify([status, [...new Set(effectsOf(work).map(labelOf))].sort()]);
}

/** Equal for the requests of one user. */
export function credentialsOf({ request }: Step): string {
  if (!('method' in request)) return '';
  return Object.entries(request.headers)
    .flatMap(([name, value]) => (/^cookie$/i.test(name) ? parseCookies(value) : [[name, value] as const]))
    .filter(([name]) => CREDENTIAL.test(name) && !CSRF_OR_AGENT.test(name))
    .map(String)
    .sort()
    .join();
}

export function parseCookies(header: string): (readonly [name: string, value: string])[] {
  return [...header.matchAll(/(?:^|;)\s*([^\s;=]+)=([^;]*)/g)].map(([, name = '', value = '']) => [name, value]);
}

export function variablesOf(request: ClientRequest): string[] {
  const names: string[] = [];
  expandVariables(JSON.stringify(request), (name) => String(names.push(name)));
  return names;
}
