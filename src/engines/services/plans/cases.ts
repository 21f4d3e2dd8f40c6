/**
 * Derives the test cases of a recording, as ACIDRain (Warszawski and Bailis, 2017) derives candidate races from a log:
 * two requests conflict if one writes a table or key that the other accesses.
 */
import { Counter } from '../counter.ts';
import {
  credentialsOf,
  effectsOf,
  isGet,
  isWriting,
  routeOf,
  type Step,
  shapeOf,
  variablesOf,
} from '../recording/step.ts';
import { affects } from '../search/conflicts.ts';

export interface ScanCase {
  /** The case starts from the state before this request. */
  readonly first: Step;
  /** The request that races with it, which may be the same. Undefined if the case injects faults. */
  readonly second: Step | undefined;
  /** The requests between the two that `second` needs. */
  readonly prelude: readonly Step[];
}

/**
 * Each pass walks the recording forward on the same processes, and the likely bugs are in the first. A request races
 * with the next conflicting request of each route, by the same user and by another. It gets faults if it changes
 * something at one of `faultyStubs`.
 */
export function planCases(steps: readonly Step[], faultyStubs: readonly string[]): ScanCase[] {
  const requests = steps.filter(({ request }) => 'method' in request);
  const incidental = incidentalReads(requests);
  const shapes = new Counter();
  const cases = requests.filter(isWriting).flatMap((first) => {
    const kinds = new Counter();
    const rivals = requests
      .filter((second) => second.number > first.number && !isSameRequest(first, second) && conflicts(first, second))
      .flatMap((second) => {
        const prelude = preludeOf(first, second, steps);
        return prelude !== undefined && kinds.add(kindOf(first, second)) === 1 ? { first, second, prelude } : [];
      });
    const hasOutsideEffect = effectsOf(first.work).some(({ target }) => faultyStubs.includes(target));
    const own = [first, ...(hasOutsideEffect ? [undefined] : [])].map((second) => ({ first, second, prelude: [] }));
    return [...own, ...rivals];
  });
  const passOf = ({ first, second }: ScanCase): number => {
    const route = routeOf(first.request);
    const isRepeated = shapes.add(`${route} ${shapeOf(first)} ${second && kindOf(first, second)}`) > 1;
    if (incidental.has(first) || (second && incidental.has(second))) return 2;
    if (second === undefined || routeOf(second.request) === route) return Number(isRepeated);
    return isWriting(second) && !isRepeated ? 1 : 2;
  };
  return cases
    .map((each) => ({ each, pass: passOf(each) }))
    .sort((a, b) => a.pass - b.pass)
    .map(({ each }) => each);
}

export function describeCase({ first, second }: ScanCase): string {
  const route = routeOf(first.request);
  if (second === undefined) return `${route} with a fault`;
  return second === first ? `${route} twice` : `${route} and ${routeOf(second.request)}`;
}

/** The GET requests that write nothing new, as when each request renews its session. */
function incidentalReads(steps: readonly Step[]): Set<Step> {
  const seen = new Counter();
  const countNewWrites = ({ work }: Step): number => effectsOf(work).filter(({ name }) => seen.add(name) === 1).length;
  return new Set(steps.filter((step) => countNewWrites(step) === 0 && isGet(step) && !step.setsCookie));
}

function isSameRequest(first: Step, second: Step): boolean {
  return JSON.stringify(first.request) === JSON.stringify(second.request);
}

function kindOf(first: Step, second: Step): string {
  return second === first ? 'copy' : `${routeOf(second.request)} ${credentialsOf(first) === credentialsOf(second)}`;
}

function conflicts(first: Step, second: Step): boolean {
  const changes = (writer: Step, other: Step): boolean =>
    effectsOf(writer.work).some((write) => other.work.some((each) => affects(write, each)));
  return changes(first, second) || changes(second, first);
}

/** Returns undefined if `second` needs a value from the response to `first`, so that no client could race them. */
function preludeOf(first: Step, second: Step, steps: readonly Step[]): Step[] | undefined {
  const known = new Set(
    steps.flatMap(({ number, request }) => (number < first.number ? Object.keys(request.save) : [])),
  );
  const needed = new Set(variablesOf(second.request));
  const provides = ({ request }: Step): boolean =>
    Object.keys(request.save).some((name) => needed.has(name) && !known.has(name));
  const user = credentialsOf(second);
  const isOtherUser = user !== credentialsOf(first);
  const prelude: Step[] = [];
  for (const step of steps.filter(({ number }) => number > first.number && number < second.number).reverse()) {
    const isPreparation = isOtherUser
      ? credentialsOf(step) === user
      : variablesOf(step.request).some((name) => needed.has(name) && !known.has(name));
    const isSafe = isGet(step) && !isWriting(step);
    if (!provides(step) && (!isPreparation || isSafe)) continue;
    prelude.unshift(step);
    for (const name of variablesOf(step.request)) needed.add(name);
  }
  return provides(first) ? undefined : prelude;
}
