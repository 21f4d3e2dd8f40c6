/**
 * Replaces the ids, tokens and cookies of recorded requests by variables that earlier responses save. A token is matched
 * by its value alone. A short id also needs a fitting name, since user 1, order 1 and a quantity of 1 are unrelated.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { variableText } from '../../../kernel/services/expand-variables.ts';
import type { HttpResponse } from '../../../kernel/services/testbed.ts';
import { decodeCookie, parseCookies } from '../execution/clients/cookies.ts';
import { readFromCalls, readFromResponse } from '../execution/clients/save.ts';
import { Counter } from '../model/counter.ts';
import { maskValues } from '../model/masks.ts';
import type { HttpAction, SaveSource } from '../model/service-plan.ts';
import { CookieNames } from './cookie-names.ts';
import { type Field, rewriteFields } from './request-fields.ts';
import { type ResponseValue, valuesOf } from './response-values.ts';
import { identityOf, routeOf } from './step.ts';
import { type Calls, patternsFor, sourceInCalls } from './token-patterns.ts';

const ID_SUFFIX = /(?:(?:^|[_-])(?:ids?|pk|uuid|number|slug)|Ids?|IDs?)$/;
const REFERENCE_NAME =
  /^(?:from|to|parent|owner|author|assignee|source|target|destination|sender|recipient)(?:$|[_A-Z])/;
export const CSRF_NAME = /[cx]srf|authenticity|^_token$/i;
const TOKEN_LENGTH_MIN = 6;
/** A token that is derived from the time can be equal in two runs, and still differ in a later one. */
const STABLE_TOKEN_LENGTH_MIN = 20;
const NO_CALLS: Calls = { recorded: undefined, live: [] };

export type CorrelatedRequest = HttpAction & { readonly save: Record<string, SaveSource> };

interface Origin extends ResponseValue {
  /** The request whose response had the value. It gains a `save` entry at the first use. */
  readonly request: CorrelatedRequest;
  readonly live: HttpResponse;
  readonly calls?: Calls;
  /** The client had sent the value before. */
  readonly isEcho: boolean;
}

export class Correlator {
  /** The values in this replay. */
  readonly variables = new Map<string, Json>();
  private readonly byValue = new Map<string, Origin[]>();
  /** The latest cookies and CSRF tokens by name, for a recording that lacks the response that issued them. */
  private readonly latest = new Map<string, Origin>();
  /** The recorded bodies, the latest first. */
  private readonly pages: (Pick<Origin, 'request' | 'live'> & {
    readonly recorded: HttpResponse;
    readonly calls: Calls;
  })[] = [];
  private readonly sent = new Set<string>();
  private readonly names = new Counter();
  private readonly cookieNames = new CookieNames();

  correlate(action: HttpAction): CorrelatedRequest {
    return { ...rewriteFields(this.cookieNames.apply(action), (field) => this.referenceFor(field)), save: {} };
  }

  learn(request: CorrelatedRequest, original: HttpResponse, live: HttpResponse, calls: Calls = NO_CALLS): void {
    const recorded = this.cookieNames.learn(original, live);
    for (const value of valuesOf(recorded)) {
      const origins = this.byValue.get(value.text) ?? [];
      origins.push({ ...value, request, live, isEcho: this.sent.has(value.text) });
      this.byValue.set(value.text, origins);
      const decoded = decodeCookie(value.text);
      if (value.isCookie && decoded !== value.text)
        this.byValue.set(decoded, [
          { ...value, text: decoded, source: { cookie: value.name }, request, live, isEcho: false },
        ]);
    }
    for (const value of valuesOf(live).filter(({ name, isCookie }) => isCookie ?? CSRF_NAME.test(name)))
      this.latest.set(value.name, { ...value, request, live, isEcho: false });
    this.pages.unshift({ request, live, recorded, calls });
  }

  private referenceFor(field: Field): string | undefined {
    const text = field.value.replaceAll('$$', '$');
    const isNew = !this.sent.has(text);
    this.sent.add(text);
    const origins = this.byValue.get(text) ?? this.byValue.get(decodeCookie(text));
    const latest = field.place === 'cookie' || CSRF_NAME.test(field.name) ? this.latest.get(field.name) : undefined;
    const isUnknown = origins === undefined && isToken(text);
    const fallback =
      (isUnknown && isNew ? this.findInPages(field.name, text) : undefined) ??
      (isUnknown && field.place === 'header' ? this.findEncoded(text) : undefined) ??
      (isUnknown ? latest : undefined) ??
      (origins === undefined && isNew ? this.findInCalls(field, text) : undefined);
    if (fallback !== undefined) this.byValue.set(text, [fallback]);
    const origin = fallback ?? selectOrigin(origins ?? [], field);
    const live = origin && liveValueOf(origin);
    if (origin === undefined || live === undefined) return undefined;
    // A reference takes the type of its value, and `match` makes that a string.
    const source =
      field.type === 'string' && typeof live === 'number' ? { ...origin.source, match: '.+' } : origin.source;
    const { save } = origin.request;
    let name = Object.keys(save).find((each) => JSON.stringify(save[each]) === JSON.stringify(source));
    if (name === undefined) {
      name = this.nameFor(origin);
      save[name] = source;
      this.variables.set(name, source === origin.source ? live : JSON.stringify(live));
    }
    return `\${${name}}`;
  }

  /** A value that stays equal is left alone, since it is usually a part of the page's text. */
  private findInPages(name: string, text: string): Origin | undefined {
    const page = this.pages.find(({ recorded }) => recorded.body.includes(text));
    if (page === undefined || page.live.body.includes(text)) return undefined;
    return patternsFor(text, page.recorded.body)
      .map((match): Origin => ({ ...page, source: { match }, name: name || 'id', owner: '', text, isEcho: false }))
      .find((origin) => readFromResponse(origin.source, page.recorded) === text && liveValueOf(origin) !== undefined);
  }

  /** Finds a token in credentials such as `user:token` or `token:` in Base64. A password after it must not be saved. */
  private findEncoded(text: string): Origin | undefined {
    if (!/^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/.test(text)) return undefined;
    const [, before, token = '', after] = /^([ -~]*:|)([!-9;-~]{6,})(:.?|)$/.exec(atob(text)) ?? [];
    const origin = isToken(token) ? this.byValue.get(token)?.find(({ isEcho }) => !isEcho) : undefined;
    return origin && { ...origin, text, source: { ...origin.source, base64: `${before}{}${after}` } };
  }

  /** Finds a token or code that reached the user through a stub, as in a confirmation mail. */
  private findInCalls(field: Field, text: string): Origin | undefined {
    const isCode = /^\d{4,}$/.test(text);
    if (!(isToken(text) || isCode) || field.place === 'cookie') return undefined;
    for (const page of this.pages) {
      const source = sourceInCalls(text, field, page.calls);
      const origin = source && { ...page, source, name: field.name || 'token', owner: '', text, isEcho: false };
      // An address, a date or an amount in a mail is the same in every run.
      if (origin && (liveValueOf(origin) !== text || text.length >= STABLE_TOKEN_LENGTH_MIN)) return origin;
    }
    return undefined;
  }

  /** A renewed cookie keeps its variable, so that the next request does not seem to depend on this response. */
  private nameFor(origin: Origin): string {
    const { name, isCookie, request, source } = origin;
    const sent = new Map(parseCookies(request.headers.cookie ?? '')).get(name);
    const renewed = isCookie && source.cookie === undefined ? /^\$\{(\w+)\}$/.exec(sent ?? '')?.[1] : undefined;
    const base = (name === 'id' ? `${entityOf(origin)}_id` : name).replaceAll(/\W|^\d/g, '_');
    return renewed ?? `${base}_${this.names.add(base)}`;
  }
}

/** Prefers a fitting name, then the request that created the value, and then the earliest. */
function selectOrigin(origins: readonly Origin[], field: Field): Origin | undefined {
  const stem = stemOf(field.name.replace(ID_SUFFIX, ''));
  const fits = (origin: Origin): boolean =>
    origin.isCookie
      ? origin.name === field.name
      : stem !== '' && ID_SUFFIX.test(origin.name) && isSameEntity(stem, entityOf(origin));
  const isReference = field.place === 'path' || ID_SUFFIX.test(field.name) || REFERENCE_NAME.test(field.name);
  const mayFit = ({ name, text }: Origin): boolean =>
    isToken(text) || name === field.name || name === 'etag' || (isReference && ID_SUFFIX.test(name));
  const scoreOf = (origin: Origin): number => 2 * Number(fits(origin)) + Number(origin.request.method !== 'GET');
  const best = origins
    .filter((origin) => fits(origin) || mayFit(origin))
    .sort((a, b) => (isToken(a.text) ? 0 : scoreOf(b) - scoreOf(a)))
    .find((origin) => liveValueOf(origin) !== undefined);
  if (best === undefined || variableText(liveValueOf(best)) !== best.text) return best;
  // An equal value may still differ in the next run.
  if (isToken(best.text)) return best.isEcho ? undefined : best;
  return fits(best) && (best.isCookie || (best.request.method === 'POST' && best.name === 'id')) ? best : undefined;
}

function liveValueOf({ source, live, calls }: Origin): Json | undefined {
  if (source.stub !== undefined) return readFromCalls(source, calls?.live ?? []);
  if (source.cookie === undefined) return readFromResponse(source, live) ?? undefined;
  const cookie = valuesOf({ ...live, body: '' }).find(({ name, isCookie }) => isCookie && name === source.cookie);
  return cookie && decodeCookie(cookie.text);
}

/** For example `order` for `order_id`, `order.id`, and the `id` of `POST /orders`. */
function entityOf({ name, owner, request }: Origin): string {
  const collection =
    identityOf(routeOf(request))
      .replaceAll(':id', '')
      .match(/[\w-]+/g)
      ?.at(-1) ?? '';
  return stemOf(name.replace(ID_SUFFIX, '') || owner || collection);
}

function isSameEntity(first: string, second: string): boolean {
  return second !== '' && (first.endsWith(second) || second.endsWith(first));
}

function stemOf(name: string): string {
  return name
    .toLowerCase()
    .replace(/ies$/, 'y')
    .replaceAll(/[^a-z]|s$/g, '');
}

function isToken(text: string): boolean {
  const isRandom = maskValues(text) !== text || /[a-z][A-Z].*[A-Z]|^[a-z]{20}/.test(text);
  return text.length >= TOKEN_LENGTH_MIN && !/\s/.test(text) && isRandom;
}
