/** Classifies a violation by its cause, so that many schedules and requests yield one finding with a stable id. */
import { fingerprint } from '../../../../../kernel/canonical-json.ts';
import { slugify } from '../../../../../kernel/slugify.ts';
import { checkedResources, findConflict } from '../checks/conflict.ts';
import { maskValues } from '../masks.ts';
import { exchangesOf, type ServiceRun } from '../schedule.ts';
import type { ServicePlan } from '../service-plan.ts';
import { effectsOf, routeOf } from './step.ts';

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

/** The cause is the write that followed a stale read, or else the routes. Undefined if the violation is harmless. */
export function causeOfRace(run: ServiceRun, plan: ServicePlan): Cause | undefined {
  const { rows = [], errors } = run.violation ?? {};
  const tables = [...new Set(rows.flatMap((row) => DIFFERING_TABLE.exec(row)?.[1] ?? []))].sort();
  let kind: FindingKind = tables.length > 0 ? 'race' : 'both-succeed';
  if (errors !== undefined) kind = errors.includes('deadlock') ? 'deadlock' : 'error';
  else if (run.unanswered !== undefined) kind = 'hang';
  if (kind === 'both-succeed' && isIdempotent(run, plan)) return undefined;
  const conflict = findConflict(run, checkedResources(run, []));
  const failed = errors && exchangesOf(run.events).find(({ isError }) => isError);
  const write = failed ?? conflict?.staleRead?.next ?? conflict?.statements[1];
  const resource = (failed ? undefined : conflict?.staleRead?.resource) ?? write?.writes?.[0];
  const routes = [...new Set(plan.actions.flatMap(({ requests }) => requests.map(routeOf)))].sort();
  const details = resource === undefined ? routes : write?.name;
  return createCause(
    kind,
    maskValues(resource ?? tables[0] ?? routes.join()),
    details,
    kind === 'race' ? tables : [kind],
  );
}

/** Two requests that set or delete the same thing may both succeed, since each client gets the state that it asked for. */
function isIdempotent({ events, responses }: ServiceRun, { actions: [first, second] }: ServicePlan): boolean {
  if (responses.some(({ method }) => method === 'GET') && first?.identity !== second?.identity) return true;
  if (responses.every(({ method }) => method === 'DELETE')) return true;
  const writes = effectsOf(exchangesOf(events)).filter(({ isSignificant, isCommit }) => isSignificant && !isCommit);
  const onlyDeletes = writes.length > 0 && writes.every(({ template }) => /^\s*del(?:ete)?\b/i.test(template));
  return first?.identity === second?.identity && (onlyDeletes || responses.every(({ method }) => method === 'PUT'));
}
