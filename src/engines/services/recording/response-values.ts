/** Lists the values of a response that a later request may send back, each with the `save` source that extracts it. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { HttpResponse } from '../../../kernel/services/testbed.ts';
import { readFromResponse } from '../execution/clients/save.ts';
import { maskValues } from '../model/masks.ts';
import type { SaveSource } from '../model/service-plan.ts';

const LIMITS = { members: 200, depth: 10, sources: 100 };
const VALUE_HEADER = /token|auth|etag|session|[cx]srf|nonce|-id$/;
const HIDDEN_FIELD = /<(?:input\b[^<>]*\btype=["']?hidden|meta\b[^<>]*[cx]srf)[^<>]*>/gi;
const LINK = /\b(?:href|action|hx-\w+)="([^"]{1,500})"/g;
const URL_VALUE = /(\/([A-Za-z][\w-]*)\/|\b(\w+)=)(?=([\w%.~-]+))/g;
const LAST_SEGMENT = '/([^/?#]+)/?(?:[?#]|$)';
const SCRIPT_TOKEN = /\b\w{0,20}(?:token|csrf|nonce)\w{0,20}["']? ?[:=] ?["'](?=[\w+/=.-]{16})/gi;

export interface ResponseValue {
  readonly source: SaveSource;
  readonly name: string;
  /** The name of the object or collection that the value belongs to. */
  readonly owner: string;
  readonly text: string;
  readonly isCookie?: true;
}

type Location = Omit<ResponseValue, 'text'>;

export function valuesOf(response: HttpResponse): ResponseValue[] {
  const { body, headers = {}, cookies } = response;
  const json = jsonOrText(body);
  const locations: Location[] = [
    ...cookies.map(cookieLocation),
    ...Object.keys(headers)
      .filter((header) => VALUE_HEADER.test(header))
      .map((header) => ({ source: { header, match: '\\S+$' }, name: header, owner: '' })),
    ...wholeUrlLocations(headers.location ?? '', { header: 'location' }),
    ...(typeof json === 'string' && json === body ? textLocations(body) : []),
  ];
  const distinct = [...new Map(locations.map((each) => [JSON.stringify(each.source), each])).values()];
  const located = distinct.slice(0, LIMITS.sources).flatMap((location) => {
    const text = readFromResponse(location.source, response);
    return typeof text === 'string' && text !== '' ? { ...location, text } : [];
  });
  return [...(json === body ? [] : jsonValues(json, [])), ...located];
}

/** The header has the cookie as the client sends it back, whereas the source `cookie` decodes it. */
function cookieLocation(cookie: string): Location {
  const name = cookie.replace(/=.*/s, '');
  const match = `(?:^|,)${name.replaceAll(/[^\w-]/g, '\\$&')}=([^;,]*)`;
  return { source: { header: 'set-cookie', match }, name, owner: '', isCookie: true };
}

/** The last segment may follow no name, as in a short link. */
function wholeUrlLocations(url: string, source: SaveSource): Location[] {
  const last = new RegExp(LAST_SEGMENT).exec(url)?.[1] ?? '';
  const unnamed = { source: { ...source, match: LAST_SEGMENT }, name: 'id', owner: '' };
  return [...urlLocations(url, source), ...(maskValues(last) === last ? [] : [unnamed])];
}

function urlLocations(url: string, source: SaveSource): Location[] {
  return [...url.matchAll(URL_VALUE)].flatMap(([, prefix, owner = '', name = 'id', value = '']) => {
    const match = `${prefix}(${/^\d+$/.test(value) ? '\\d+' : `[\\w%.~-]{${Math.ceil(value.length / 2)},}`})`;
    return maskValues(value) === value ? [] : { source: { ...source, match }, name, owner };
  });
}

function textLocations(text: string): Location[] {
  if (/^\S+\s*$/.test(text) && !text.includes('<')) return [{ source: { match: '\\S+' }, name: 'id', owner: '' }];
  const fields = (text.match(HIDDEN_FIELD) ?? []).flatMap((tag) => /\sname=["']?([^"'\s>]+)/.exec(tag)?.[1] ?? []);
  return [
    ...fields.map((name) => ({ source: { form: name }, name, owner: '' })),
    ...(text.match(SCRIPT_TOKEN) ?? []).map((start) => ({
      source: { match: `${start}([^"']+)` },
      name: 'token',
      owner: '',
    })),
    ...[...text.matchAll(LINK)].flatMap(([, url = '']) => urlLocations(url, {})),
  ];
}

function jsonValues(json: Json, path: readonly string[]): ResponseValue[] {
  if (json === null || json === '' || typeof json === 'boolean' || path.length > LIMITS.depth) return [];
  if (typeof json === 'object')
    return Object.entries(json)
      .slice(0, LIMITS.members)
      .flatMap(([key, value]) => jsonValues(value, [...path, key]));
  const [name = 'id', owner = ''] = path.filter((key) => !/^(?:\d+|data|results?|nodes?|edges)$/.test(key)).reverse();
  const [source, text] = [{ field: path.join('.') || '.' }, String(json)];
  const inUrl = /^(?:https?:)?\//.test(text) ? wholeUrlLocations(text, source) : [];
  return [
    { source, name, owner, text },
    ...inUrl.map((each) => ({ ...each, text: new RegExp(each.source.match ?? '').exec(text)?.[1] ?? text })),
  ];
}
