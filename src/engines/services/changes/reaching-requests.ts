/** Finds the requests that could run a function in a race or after a fault, through the functions that name it. */
import type { ChangedFunction, NamedFunction, NameGraph, Site } from '../../../kernel/services/code-change.ts';
import type { Step } from '../recording/step.ts';

/** The parameters of a route follow its fixed segments. A pattern may make the rest of it optional. */
const PATTERN = /[^/]*[(|?[*].*/s;
const FIXED_SEGMENT = /^[\w-]+$/;

export interface TracedReplay {
  readonly graph: NameGraph;
  /** The functions that ran before the first request. */
  readonly startup: readonly ChangedFunction[];
  readonly steps: readonly Pick<Step, 'number' | 'request' | 'calls'>[];
}

/** Returns the numbers of the requests, or undefined if a framework could call one of the functions for any request. */
export function requestsReaching(
  targets: readonly ChangedFunction[],
  { graph, startup, steps }: TracedReplay,
): Set<number> | undefined {
  const started = new Set(startup);
  const runsAtStartup = ({ owner }: Site): boolean => owner === undefined || started.has(owner);
  const pending = new Set<NamedFunction | undefined>(targets.map((target) => graph.find(target)));
  const numbers = new Set<number>();
  for (const each of pending) {
    const sites = each && usesOf(each, graph, runsAtStartup);
    if (!sites?.length) return undefined;
    for (const site of sites) {
      const { owner, route } = site;
      // The startup may have registered the function as a handler.
      if (runsAtStartup(site) && route === undefined) return undefined;
      const callers = steps.filter(({ request, calls }) =>
        runsAtStartup(site) ? mayMatch(route ?? '', request) : owner && calls?.includes(owner),
      );
      for (const { number, request } of callers) if (mayHaveMethod(request, site.method)) numbers.add(number);
      if (callers.length === 0 && !runsAtStartup(site)) pending.add(owner);
    }
  }
  return numbers;
}

/** Follows the imports, exports and assignments of the startup. */
function usesOf(subject: NamedFunction, graph: NameGraph, runsAtStartup: (site: Site) => boolean): Site[] {
  const sites = new Set([...subject.sites, ...graph.mentionsOf(subject.name)]);
  const isAlias = (site: Site): boolean => site.alias !== undefined && runsAtStartup(site);
  for (const site of sites) if (isAlias(site)) for (const each of graph.mentionsOf(site.alias ?? '')) sites.add(each);
  return [...sites].filter((site) => !isAlias(site) && site.owner !== subject);
}

/** A form can override POST with another method that writes. */
function mayHaveMethod(request: Step['request'], method: string | undefined): boolean {
  if (method === undefined || !('method' in request)) return true;
  return request.method === method || (request.method === 'POST' && method !== 'GET');
}

/** A router may be mounted under any prefix, so only the fixed segments can rule a request out. */
function mayMatch(route: string, request: Step['request']): boolean {
  if (!('path' in request)) return true;
  const segments = route.replace(PATTERN, '').toLowerCase().split('/');
  const path = request.path.toLowerCase();
  // A saved value may be a whole path.
  return /^\/?\$/.test(path) || segments.every((each) => !FIXED_SEGMENT.test(each) || path.includes(each));
}
