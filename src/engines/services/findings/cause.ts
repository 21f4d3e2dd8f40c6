/** Classifies a violation by its cause, so that many schedules and requests yield one finding with a stable id. */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { slugify } from '../../../kernel/slugify.ts';
import { maskValues } from '../masks.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import { routeOf } from '../recording/step.ts';
import { type Exchange, exchangesOf, type ServiceRun } from '../schedule.ts';
import { checkedResources, findConflict } from './conflict.ts';

/** From the most severe to the least. */
export const FINDING_KINDS = [
  'race',
  'duplicate-effect',
  'lost-effect',
  'hang',
  'deadlock',
  'error',
  'both-succeed',
] as const;
export type FindingKind = (typeof FINDING_KINDS)[number];

const SUBJECT_LENGTH_MAX = 40;
const LOGOUT = /(?:log|sign)[_-]?out/i;
const PRECONDITION = /"(?:if-[\w-]+|\w*version)":/i;
const DIFFERING_TABLE = /^only in [^:]+: (?!successful request)(?:removal of )?(\S+)/;

export interface Cause {
  readonly id: string;
  readonly kind: FindingKind;
  /** Two violations of one case are one finding if they share a symptom. */
  readonly symptoms: readonly string[];
}

export function createCause(kind: FindingKind, subject: string, details: unknown, symptoms: readonly string[]): Cause {
  const id = slugify(`${kind} ${subject.slice(0, SUBJECT_LENGTH_MAX)} ${fingerprint(details).slice(0, 6)}`);
  return { id, kind, symptoms };
}

/** The cause is the write that failed or followed a stale read, or else the routes. */
export function causeOfRace(run: ServiceRun, plan: ServicePlan): Cause | string {
  const { rows = [], errors } = run.violation ?? {};
  const tables = [...new Set(rows.flatMap((row) => DIFFERING_TABLE.exec(row)?.[1] ?? []))].sort();
  let kind: FindingKind = tables.length > 0 ? 'race' : 'both-succeed';
  if (errors !== undefined) kind = errors.includes('deadlock') ? 'deadlock' : 'error';
  else if (run.unanswered !== undefined) kind = 'hang';
  const routes = [...new Set(plan.actions.flatMap(({ requests }) => requests.map(routeOf)))].sort();
  if (kind === 'both-succeed' && isIdempotent(plan, routes)) return 'both requests can succeed, which is idempotent';
  const write = culpritOf(run);
  const resource = write?.writes?.[0];
  const subject = maskValues(resource ?? tables[0] ?? routes.join());
  return createCause(kind, subject, resource === undefined ? routes : write?.name, kind === 'race' ? tables : [kind]);
}

/** A conflict on unrelated data, such as a session that every request renews, would merge different bugs. */
function culpritOf(run: ServiceRun): Exchange | undefined {
  if (run.violation?.errors !== undefined) return exchangesOf(run.events).find(({ isError }) => isError);
  const checked = checkedResources(run, []);
  const { resource = '', next } = findConflict(run, checked)?.staleRead ?? {};
  return [resource, ...(next?.writes ?? [])].some((name) => checked.has(name)) ? next : undefined;
}

/** Two requests that set or delete the same thing may both succeed, since each client gets the state that it asked for. */
function isIdempotent({ actions }: ServicePlan, routes: readonly string[]): boolean {
  if (routes.every((route) => route.startsWith('DELETE ') || LOGOUT.test(route))) return true;
  const [first = '', second] = actions.map(({ identity }) => identity);
  return first === second && routes.every((route) => route.startsWith('PUT ')) && !PRECONDITION.test(first);
}
