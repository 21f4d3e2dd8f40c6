/** Classifies a violation of a scan by its consequence and its cause. */

import { invariant } from '../../../kernel/invariant.ts';
import { maskValues } from '../model/masks.ts';
import { CALLS, RESPONSES, subjectOf } from '../model/outcome.ts';
import { type Exchange, exchangesOf, labelOf, type ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import {
  type Anomaly,
  type Difference,
  differencesOf,
  errorsOf,
  type RaceError,
  type Violation,
} from '../model/violation.ts';
import { isMinorDifference, isTimestampField, noteOf } from '../oracles/notes.ts';
import { findStoreError } from '../oracles/race-errors.ts';
import { identityOf } from '../recording/step.ts';
import { checkedResources, findConflict } from './conflict.ts';
import { damageOf, dataName, dataOfConflict, findExtraSuccess, isLostCount } from './damage.ts';

/** From the most severe to the least. */
export const FINDING_KINDS = [
  'leak',
  'race',
  'both-succeed',
  'wrong-effect',
  'duplicate-effect',
  'lost-effect',
  'hang',
  'deadlock',
  'error',
  'partial-write',
  'stale-cache',
  'response',
] as const;
export type FindingKind = (typeof FINDING_KINDS)[number];

const KINDS: Readonly<Record<Anomaly['kind'], FindingKind>> = {
  state: 'race',
  refusal: 'race',
  regression: 'race',
  'early-response': 'race',
  acknowledgement: 'both-succeed',
  partial: 'partial-write',
  expiring: 'stale-cache',
  leak: 'leak',
  response: 'response',
  error: 'error',
  hang: 'hang',
  'failed-request': 'error',
  'stale-connection': 'error',
  incompatible: 'error',
};

/** One way in which a case fails. It is plain JSON, and the unit that a user accepts. */
export interface Symptom<Kind extends string = FindingKind> {
  readonly kind: Kind;
  /** The operations of the case. */
  readonly operations: readonly string[];
  /** The differing fields as `table.column`, the tables with other rows, the failing requests, or the failed check. */
  readonly details: readonly string[];
}

export interface Cause {
  readonly symptom: Symptom;
  /** The operations of each action, as the report shows them. */
  readonly operations: Readonly<Record<string, readonly string[]>>;
  /** The table, key, stub or operation that names the finding. */
  readonly subject: string;
  /** The tables, keys and stubs of its damage and of its stale read. */
  readonly data: readonly string[];
  /** Two violations are one finding if they share a key. */
  readonly keys: readonly string[];
  /**
   * Names the stale read and the write that follows it, with their lines if the run has any. The write separates the
   * bugs of routes that only share a helper for loading a row. An error has this key, without the write, only if an
   * embedded store hides its failed statement.
   */
  readonly read: string | undefined;
  /** Lower is more severe. */
  readonly rank: number;
}

export function causeOf(run: ServiceRun, plan: ServicePlan, shown: Cause['operations']): Cause {
  const { violation } = run;
  invariant(violation !== undefined, 'only a violation has a cause');
  const kind = kindOf(violation);
  const names = [...new Set(Object.values(shown).flat().map(identityOf))].sort();
  const operationOf = (actor = ''): string => shown[actor]?.map(identityOf).join() ?? 'a worker';
  const conflict = findConflict(run, checkedResources(run, plan.checks));
  const all = damageOf(run, conflict, differencesOf(violation)).filter(({ source }) => source !== RESPONSES);
  const { unread = [], incidental = [] } = plan.usage ?? {};
  const differences = preferred(
    preferred(all, (each) => !isMinorDifference(each, plan)),
    (each) => !incidental.includes(subjectOf(each)),
  );
  const isImportant = (subject: string): boolean => !unread.includes(subject) && !incidental.includes(subject);
  const subjects = preferred([...new Set(differences.map(subjectOf))], isImportant);
  const related = dataOfConflict(run, conflict);
  const reported = 'damage' in violation ? damageOf(run, conflict) : differences;
  const nearest = preferred(reported.map(subjectOf), (each) => related.includes(dataName(each)));
  const [damaged] = preferred(nearest, isImportant);
  const failures = identifyingErrorsOf(violation).map(({ actor, code }) => `${operationOf(actor)} ${code}`);
  const failed = failures.length > 0 ? failedStatementOf(run) : undefined;
  const details = [
    ...differences.flatMap(fieldNamesOf),
    ...failures,
    checkIdOf(violation, plan) ?? [],
    failed?.writes?.map(maskValues) ?? [],
  ].flat();
  const symptom = { kind, operations: names, details: [...new Set(details)].sort() };

  const { statements: [read, second] = [], staleRead, earlyResponse } = conflict ?? {};
  const resource = staleRead && maskValues(staleRead.resource);
  // A stale read of a session, which every request renews, would merge different bugs.
  const isCause =
    read &&
    resource &&
    read.inSerial !== 'same' &&
    (subjects.includes(resource) || (isImportant(resource) && !subjects.some((each) => incidental.includes(each))));
  const keys: unknown[] =
    failures.length > 0
      ? [[failures.toSorted(), failed?.name]]
      : [
          ...(isCause ? [[resource, labelOf(read), operationOf(read.actor)]] : []),
          ...subjects.map((subject) => [kind, names, operationOf(read?.actor), subject]),
        ];
  if (subjects.length > 0 && subjects.every((each) => incidental.includes(each))) keys.push(subjects);
  const isVisible = findExtraSuccess(run) !== undefined;
  const isSideEffect =
    subjects.length > 0 &&
    !(isVisible && isCause && isImportant(resource)) &&
    (isPageView(plan) || !subjects.some(isImportant));
  const data = [subjects, damaged ?? [], failed?.writes?.map(maskValues) ?? [], isCause ? resource : []].flat();
  return {
    symptom,
    operations: shown,
    subject: maskIds(
      (earlyResponse ? second : failed)?.writes?.[0] ??
        damaged ??
        endpointOf(violation, plan)?.split(' ')[0] ??
        resource ??
        names.join(),
    ),
    data: [...new Set(data)],
    keys: [...keys, symptom].map((key) => JSON.stringify(key)),
    read:
      isCause && (failures.length === 0 || (read.isLocal && !failed))
        ? readKeyOf(resource, failures.length > 0 ? [read] : [read, staleRead.next])
        : undefined,
    rank:
      FINDING_KINDS.indexOf(kind) +
      (isVisible ? 0 : rankOfDamage(differences, resource)) +
      (isSideEffect || noteOf(run, plan) ? FINDING_KINDS.length : 0),
  };
}

function isPageView({ actions }: ServicePlan): boolean {
  return actions.every(({ requests }) => requests.every((each) => 'method' in each && each.method === 'GET'));
}

/** Within a kind, damage to the data of the stale read precedes other damage, and that precedes a lost count. */
function rankOfDamage(differences: readonly Difference[], resource = ''): number {
  const [first] = differences;
  if (first === undefined) return 0;
  if (differences.every(isLostCount)) return 0.75;
  return dataName(subjectOf(first)) === dataName(resource) ? 0.25 : 0.5;
}

function readKeyOf(resource: string, statements: readonly Exchange[]): string {
  return JSON.stringify([resource, ...statements.map((each) => [labelOf(each), each.source])]);
}

/** A table such as `oauth2_tokens` keeps its name. */
function maskIds(subject: string): string {
  return /^[a-z_.]+\d{0,2}[a-z_]*$/i.test(subject) ? subject : maskValues(subject);
}

/** A released id of a deadlock or a 5xx response omits the requests that failed with a lower status. */
function identifyingErrorsOf(violation: Violation | undefined): readonly RaceError[] {
  return preferred(errorsOf(violation), ({ code }) => code === 'deadlock' || code >= 500);
}

/** A released id of a 5xx response names only a statement whose error was visible. */
function failedStatementOf({ events, violation }: ServiceRun): Exchange | undefined {
  const all = exchangesOf(events);
  const refused = identifyingErrorsOf(violation).flatMap(({ actor, code }) => (Number(code) < 500 ? actor : []));
  return all.find(({ isError }) => isError) ?? findStoreError(all.filter(({ actor }) => refused.includes(actor)));
}

/** Released ids hash these texts, which must therefore stay the same even if the names of the checks change. */
export function checkIdOf(violation: Violation, plan: ServicePlan): string | undefined {
  const endpoint = endpointOf(violation, plan);
  if (endpoint === undefined) return violation.check;
  return `${endpoint} ${violation.when === 'never' ? 'is duplicated' : 'is lost although the request succeeded'}`;
}

/** The stub, method and path whose calls the failed check counts. */
function endpointOf(violation: Violation, { checks }: ServicePlan): string | undefined {
  const check = checks.find(({ name }) => name === violation.check);
  return check && 'endpoint' in check ? check.endpoint : undefined;
}

export function kindOf(violation: Violation): FindingKind {
  if (violation.kind === 'check') return violation.when === 'never' ? 'duplicate-effect' : 'lost-effect';
  if (errorsOf(violation).some(({ code }) => code === 'deadlock')) return 'deadlock';
  const hasOtherArguments = ({ source, fields }: Difference): boolean =>
    source === CALLS && fields.length > 0 && fields.every(({ name }) => name !== 'call');
  return violation.kind === 'state' && violation.differences.every(hasOtherArguments)
    ? 'wrong-effect'
    : KINDS[violation.kind];
}

/** Whether a timestamp differs depends on the age of its row, so it is a detail only by itself. */
function fieldNamesOf(difference: Difference): string[] {
  const subject = subjectOf(difference);
  const fields = preferred(difference.fields, (field) => !isTimestampField(field));
  return fields.length === 0 ? [subject] : fields.map(({ name }) => `${subject}.${name.replaceAll(/\.\d+\b/g, '')}`);
}

function preferred<Each>(items: readonly Each[], isPreferred: (item: Each) => boolean): readonly Each[] {
  return items.some(isPreferred) ? items.filter(isPreferred) : items;
}
