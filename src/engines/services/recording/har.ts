/** Reads an HTTP Archive (HAR 1.2). Only the path of a URL is kept, so a replay cannot reach a recorded host. */
import * as z from 'zod';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { HttpRequest, HttpResponse } from '../../../kernel/testbed.ts';
import { Recording } from './recording.ts';

const LOCAL_HOST = /^(?:127\.|0\.0\.0\.0$|\[::1\]$)|(?:^|\.)localhost$/;

const text = z.string().catch('');
const pairs = z.array(z.object({ name: z.string(), value: text })).catch([]);
const content = z.object({ mimeType: text, text, params: pairs }).catch({ mimeType: '', text: '', params: [] });
const entrySchema = z.object({
  startedDateTime: z.coerce.date().transform(Number).catch(Number.NaN),
  request: z.object({
    method: z.string().toUpperCase(),
    url: z
      .string()
      .refine((url) => URL.canParse(url))
      .transform((url) => new URL(url.replace(/^ws/, 'http'))),
    headers: pairs,
    cookies: pairs,
    postData: content,
  }),
  response: z.object({ status: z.number(), headers: pairs, cookies: pairs, content, redirectURL: text }),
});

type HarEntry = z.output<typeof entrySchema>;

/** `given` has the service of each origin. By default, the origin with the most writes is `defaultService`. */
export function readHar(
  items: readonly unknown[],
  given: ReadonlyMap<string, string | undefined>,
  defaultService: string | undefined,
): Recording {
  const recording = new Recording();
  const entries = items.flatMap((item, index) => {
    const { data, error } = entrySchema.safeParse(item);
    if (error)
      recording.unused.push(`${index + 1}. The entry has no valid ${error.issues[0]?.path.join('.') || 'request'}`);
    return data === undefined ? [] : { ...data, number: index + 1 };
  });
  const recorded = rankOrigins(entries);
  const origins = given.size > 0 ? given : new Map(recorded.slice(0, 1).map((origin) => [origin, defaultService]));
  for (const origin of origins.keys()) if (!recorded.includes(origin)) failOnOrigin(origin, recorded);
  const sites = [...origins.keys()].map((origin) => siteOf(new URL(origin)));
  for (const entry of entries.sort((a, b) => a.startedDateTime - b.startedDateTime || 0)) {
    const { url, method } = entry.request;
    if (origins.has(url.origin))
      recording.add(entry.number, requestOf(entry), responseOf(entry), origins.get(url.origin));
    else if (given.size === 0 && isUnsafe(entry) && sites.includes(siteOf(url)))
      recording.unused.push(
        `${entry.number}. ${method} to ${url.origin}: the scan took ${recorded[0]} as the service; set scan.origin`,
      );
    else recording.ignore(`requests to ${url.host || 'no host'}`);
  }
  return recording;
}

/** Analytics may send more writes than the application, so local hosts and the site of the first page come first. */
function rankOrigins(entries: readonly HarEntry[]): string[] {
  const web = entries.filter(({ request }) => request.url.protocol.startsWith('http'));
  const page = web.find((entry) => !isUnsafe(entry) && entry.response.content.mimeType.includes('html')) ?? web[0];
  const sites = [page && siteOf(page.request.url), 'localhost'];
  return [...groupBy(web, ({ request }) => request.url.origin)]
    .map(([origin, group]) => ({
      origin,
      site: sites.lastIndexOf(siteOf(new URL(origin))),
      writes: group.filter(isUnsafe).length,
    }))
    .sort((a, b) => b.site - a.site || b.writes - a.writes)
    .map(({ origin }) => origin);
}

function siteOf({ hostname }: URL): string {
  return LOCAL_HOST.test(hostname) ? 'localhost' : hostname.split('.').slice(-2).join('.');
}

function isUnsafe({ request }: HarEntry): boolean {
  return !['GET', 'HEAD', 'OPTIONS'].includes(request.method);
}

function requestOf({ request: { method, url, headers: list, cookies, postData } }: HarEntry): HttpRequest {
  const headers = headersOf(
    list.map(({ name, value }) => ({ name, value: value.replace(url.origin, '$$SERVICE_URL') })),
  );
  if (cookies.length > 0) headers.cookie ??= cookies.map(({ name, value }) => `${name}=${value}`).join('; ');
  if (postData.mimeType !== '') headers['content-type'] ??= postData.mimeType;
  delete headers['content-encoding'];
  const params = postData.mimeType.includes('urlencoded') ? postData.params : [];
  const body =
    postData.text || String(new URLSearchParams(params.map(({ name, value }): [string, string] => [name, value])));
  return { method, path: url.pathname + url.search, headers, body };
}

/** Firefox joins the Set-Cookie headers with newlines. */
function responseOf({ response }: HarEntry): HttpResponse {
  const { status, headers, redirectURL: location } = response;
  const lines = headers.flatMap(({ name, value }) => (/^set-cookie$/i.test(name) ? value.split('\n') : []));
  const cookies = lines.length > 0 ? lines : response.cookies.map(({ name, value }) => `${name}=${value}`);
  const defaults = { 'content-type': response.content.mimeType, location };
  return {
    status,
    body: response.content.text,
    cookies,
    headers: { ...defaults, ...headersOf(headers), 'set-cookie': cookies.join() },
  };
}

function headersOf(list: HarEntry['request']['headers']): Record<string, string> {
  const groups = [...groupBy(list, ({ name }) => name.toLowerCase())];
  return Object.fromEntries(
    groups.map(([name, group]) => [name, group.map(({ value }) => value).join(name === 'cookie' ? '; ' : ', ')]),
  );
}

function failOnOrigin(origin: string, recorded: readonly string[]): never {
  return fail('input/invalid', {
    message: 'the recording has no request to this origin',
    path: 'field scan.origin',
    received: renderReceived(origin),
    expected: `one of ${renderReceived(recorded)}`,
    nextStep: 'For example: scan: { origin: "http://localhost:3000" }',
  });
}
