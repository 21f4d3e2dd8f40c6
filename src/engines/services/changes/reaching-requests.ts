/** Finds the requests that could run a function in a race or after a fault, through the functions that name it. */
import {
  asHttpMethod,
  type ChangedFunction,
  type NamedFunction,
  type NameGraph,
  type Site,
} from '../../../kernel/services/code-change.ts';
import type { Step } from '../recording/step.ts';
import type { SharedChange } from './changed-code.ts';

/** The parameters of a route follow its fixed segments. A pattern may make the rest of it optional, or span segments. */
const PATTERN = /[^/]*(?:[(|?[*+]|:path|path:|\{\/).*/s;
const FIXED_SEGMENT = /^[\w-]+$/;

export interface TracedReplay {
  readonly graph: NameGraph;
  /** The functions that ran before the first request. */
  readonly startup: readonly ChangedFunction[];
  readonly steps: readonly Pick<Step, 'number' | 'request' | 'calls'>[];
}

/** Returns the numbers of the requests, unless a framework could call one of the functions for any request. */
export function requestsReaching(
  targets: readonly ChangedFunction[],
  { graph, startup, steps }: TracedReplay,
): Set<number> | SharedChange {
  const started = new Set(startup);
  const runsAtStartup = ({ owner }: Site): boolean => owner === undefined || started.has(owner);
  const pending = new Map(targets.map((target) => [graph.find(target), target]));
  const numbers = new Set<number>();
  for (const [each, target] of pending) {
    const { name, file, from } = each ?? target;
    const shared = { path: target.file, reason: `a framework may call ${name || 'the function'} (${file}:${from})` };
    const sites = each && usesOf(each, graph, runsAtStartup);
    if (!sites?.length) return shared;
    for (const site of sites.filter(({ isStartupCall }) => !isStartupCall)) {
      const { owner, route } = site;
      // The startup may have registered the function as a handler.
      if (runsAtStartup(site) && route === undefined) return shared;
      const callers = steps.filter(({ request, calls }) =>
        route && runsAtStartup(site) ? mayMatch(route, request) : owner && calls?.includes(owner),
      );
      for (const { number, request } of callers) if (mayHaveMethod(request, site.method)) numbers.add(number);
      if (callers.length === 0 && !runsAtStartup(site)) pending.set(owner, target);
    }
  }
  return numbers;
}

/** Follows the imports, exports and assignments of the startup. */
function usesOf(subject: NamedFunction, graph: NameGraph, runsAtStartup: (site: Site) => boolean): Site[] {
  const sites = new Set([...subject.sites, ...graph.mentionsOf(subject.name, subject.file)]);
  const isAlias = (site: Site): boolean => site.alias !== undefined && runsAtStartup(site);
  for (const site of sites)
    if (isAlias(site)) for (const each of graph.mentionsOf(site.alias ?? '', subject.file)) sites.add(each);
  return [...sites].filter((site) => !isAlias(site) && site.owner !== subject);
}

/** A form can override POST with another method that writes. */
function mayHaveMethod(request: Step['request'], method: string | undefined): boolean {
  if (method === undefined || !('method' in request)) return true;
  return request.method === method || (request.method === 'POST' && method !== 'GET');
}

/** A router may be mounted under any prefix. A route for one method must also match the end of the path. */
function mayMatch({ path: route, registrar }: NonNullable<Site['route']>, request: Step['request']): boolean {
  if (!('path' in request)) return true;
  const method = asHttpMethod(registrar.toUpperCase());
  if (!mayHaveMethod(request, method)) return false;
  // A saved value may be a whole path.
  if (/^\/?\$/.test(request.path)) return true;
  const [wanted, given] = [segmentsOf(route.replace(PATTERN, '')), segmentsOf(request.path.replace(/\?.*/s, ''))];
  const offset = given.length - wanted.length;
  const isExact = method !== undefined && !PATTERN.test(route);
  const candidatesAt = (index: number): string[] => (isExact ? [given[offset + index] ?? ''] : given);
  const isMatch = (fixed: string, own: string): boolean => own.includes(fixed) || (isExact && own.includes('$'));
  return wanted.every(
    (each, index) => !FIXED_SEGMENT.test(each) || candidatesAt(index).some((own) => isMatch(each, own)),
  );
}

function segmentsOf(path: string): string[] {
  return path.toLowerCase().split('/').filter(Boolean);
}
