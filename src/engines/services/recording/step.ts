/** A request of the recording after its replay, with the tables, keys and stubs that it accessed. */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { ChangedFunction } from '../../../kernel/services/code-change.ts';
import { expandVariables } from '../../../kernel/services/expand-variables.ts';
import { maskValues } from '../model/masks.ts';
import { isQuery } from '../model/meaning.ts';
import type { Delta } from '../model/outcome.ts';
import { type Exchange, effectsOf } from '../model/schedule.ts';
import type { ClientRequest } from '../model/service-plan.ts';
import { graphqlField } from '../model/success.ts';
import { type Field, fieldsOf } from './request-fields.ts';

/** A version such as `2.0`, or a word with at most two digits, such as `oauth2` or `v1beta1`. */
const NAME_WITH_DIGITS = /^(?:v?\d{1,2}\.\d{1,2}|(?=.*[a-z]{2})(?:[a-z_.-]*\d){1,2}[a-z_.-]*)$/;
const CREDENTIAL = /sess|sid$|auth|token|jwt|user|api.?key/i;
const NO_CREDENTIAL = /[cx]srf|agent|idempotency|^if-/i;

export interface Step {
  /** The position in the recording, from 1. */
  readonly number: number;
  readonly request: ClientRequest;
  readonly status: number | undefined;
  /** The `Set-Cookie` headers of its response. */
  readonly cookies: readonly string[];
  /** The values of the headers that it sent. */
  readonly headers?: readonly string[];
  /** The fields of its path, query and body, with their variables expanded. */
  readonly parameters?: readonly Field[];
  readonly delta: Delta;
  readonly writesFiles?: boolean;
  /** It did not behave as recorded, so it only prepares later requests. */
  readonly hasFailed?: true;
  /** The changed functions that the request and its jobs ran. */
  readonly calls?: readonly ChangedFunction[] | undefined;
  /** The statements of `work` that the request's process sent after the response, without waiting. */
  readonly trailing?: readonly Exchange[];
  /** The part of `work` that followed those. */
  readonly jobs: readonly Exchange[];
  /** The round trips of the request and of its background jobs, without polling. */
  readonly work: readonly Exchange[];
}

/** The method and path without ids, for example `POST /api/2.0/orders/:id/pay`. */
export function routeOf(request: ClientRequest): string {
  if (!('method' in request)) return 'command' in request ? 'a command' : 'a message';
  const path = expandVariables(request.path.replace(/\?.*/s, ''), () => '?')
    .split('/')
    .map((segment) => (NAME_WITH_DIGITS.test(segment) ? segment : withoutIds(segment)))
    .join('/');
  const field = graphqlField(request);
  return `${request.method} ${request.service ?? ''}${path}${field === undefined ? '' : ` (${field})`}`;
}

/**
 * Masks every number in the routes of an operation or a case, and hashes a selector that is a path. Ids and saved tests
 * identify operations in this form, which does not depend on how a report shows them.
 */
export function identityOf(name: string): string {
  return name
    .replaceAll(/(?<==)\/[^,)\s]*/g, (value) => `#${fingerprint(value).slice(0, 4)}`)
    .replaceAll(/(?<=\b[A-Z]+ [\w-]*)\/\S*/g, (path) => path.split(':id').map(withoutIds).join(':id'));
}

function withoutIds(path: string): string {
  return maskValues(path).replaceAll('?', ':id');
}

export function isWriting(step: Step): boolean {
  return effectsOf(step.work).length > 0 || (step.writesFiles === true && !isGet(step));
}

export function isGet({ request }: Step): boolean {
  return 'method' in request && request.method === 'GET';
}

/** The headers and cookies that identify a client: those that the service looks up, and those with a usual name. */
export function credentialNames(steps: readonly Step[]): Set<string> {
  const names = steps.flatMap(({ request, work }) =>
    fieldsOf(request)
      .filter(({ place, name }) => (place === 'header' || place === 'cookie') && !NO_CREDENTIAL.test(name))
      .flatMap(({ name, value }) =>
        CREDENTIAL.test(name) ||
        (/^\$\{?\w+\}?$/.test(value) && name !== 'origin') ||
        isArgument(value, work.filter(isQuery))
          ? name
          : [],
      ),
  );
  return new Set(names);
}

/** Whether a statement has the value as an argument. */
export function isArgument(value: string, work: readonly Exchange[]): boolean {
  return work.some(
    ({ text, template }) =>
      text.includes(value) && !template.includes(value) && text.split(/, |['"[\]]/).includes(value),
  );
}

export function variablesOf(request: ClientRequest): string[] {
  const names: string[] = [];
  expandVariables(JSON.stringify(request), (name) => String(names.push(name)));
  return names;
}
