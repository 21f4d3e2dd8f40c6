/**
 * Derives the test cases of a recording, as ACIDRain (Warszawski and Bailis, 2017) derives candidate races from a log:
 * two requests conflict if one writes a table or key that the other accesses.
 */

import { canonicalJson, fingerprint } from '../../../kernel/canonical-json.ts';
import { variableText } from '../../../kernel/services/expand-variables.ts';
import { affects, isDurable, isOpaque, resourcesOf } from '../model/conflicts.ts';
import { Counter } from '../model/counter.ts';
import { maskValues } from '../model/masks.ts';
import { subjectOf, subjectsOf } from '../model/outcome.ts';
import { type Exchange, effectsOf, labelOf } from '../model/schedule.ts';
import type { ClientRequest, DataUsage } from '../model/service-plan.ts';
import { itemDifference, subtract } from '../oracles/state-difference.ts';
import { asTimeMs } from '../oracles/values.ts';
import { CSRF_NAME } from '../recording/correlator.ts';
import { statementsOf } from '../recording/operations.ts';
import { type Field, fieldsOf, rewriteTexts } from '../recording/request-fields.ts';
import { credentialNames, isGet, isWriting, routeOf, type Step, variablesOf } from '../recording/step.ts';
import { hasMainEffect } from '../recording/usage.ts';
import { changedRows } from './changed-rows.ts';
import { withoutLocks } from './locks.ts';
import { SharedData } from './shared-data.ts';
import type { Variant, Variants } from './variants.ts';

/**
 * The plan puts the likely bugs first, and cases that need a restart or conflict only on bookkeeping `last`. A scan then
 * runs the best schedules of the costly cases, and the rest.
 */
export const PASS = { likely: 0, other: 1, last: 2, costlyBest: 3, rest: 4, costlyRest: 5 };

export interface ScanCase {
  /**
   * - `race`: two requests race, which may be copies.
   * - `limit`: a request is repeated until it is refused, and two copies race for its last success.
   * - `job`: the second request races with the background job of the first.
   * - `effects`: a request gets faults, and its outside calls are counted.
   * - `crash`: a request is killed between its writes.
   */
  readonly kind: 'race' | 'limit' | 'job' | 'effects' | 'crash';
  readonly name: string;
  /** The operations of each action. */
  readonly operations: Readonly<Record<string, readonly string[]>>;
  /** The case starts from the state before this request. */
  readonly first: Step;
  readonly second?: Step;
  /** The requests between the two that `second` needs. */
  readonly prelude: readonly Step[];
  /** How the two copies of one recorded request differ. */
  readonly variant?: 'user' | Variant['kind'];
  /** Two users do the same thing, so a variable of one process could mix them up. */
  readonly hasTwoUsers?: boolean;
  /** The requests differ only in their user or in one value, so one order mirrors the other. */
  readonly isSymmetric?: boolean;
  /** The case applies only if a worker changes the data of `first` later than the replay has waited. */
  readonly isLate?: boolean;
  /** The race also interleaves the first request with the job of the second, which no case of the kind `job` does. */
  readonly racesJobs?: boolean;
  readonly pass: number;
  /** In a scan of a change, all passes of a tier precede the next tier. */
  readonly tier?: number;
}

export interface CaseOptions {
  readonly names: ReadonlyMap<Step, string>;
  readonly usage: DataUsage;
  /** The stubs whose calls get faults. */
  readonly faultyStubs: readonly string[];
  readonly hasWorkers: boolean;
  readonly hasKills: boolean;
  readonly variants?: Variants;
}

/** Within a pass, the cases have the order of the recording. */
export function planCases(steps: readonly Step[], options: CaseOptions): ScanCase[] {
  const copies = new Map(steps.map((step) => [withoutLocks(step), step]));
  const names = new Map([...copies].map(([copy, step]) => [copy, options.names.get(step) ?? routeOf(step.request)]));
  const planner = new CasePlanner([...copies.keys()], { ...options, names });
  const recorded = (copy: Step): Step => copies.get(copy) ?? copy;
  return planner.requests
    .filter(isWriting)
    .flatMap((first) => planner.casesOf(first))
    .map(({ first, second, prelude, ...rest }) => ({
      ...rest,
      first: recorded(first),
      ...(second && { second: recorded(second) }),
      prelude: prelude.map(recorded),
    }))
    .sort((a, b) => a.pass - b.pass);
}

/** The cases of one request or pair, including those that `planCases` omits because an earlier case resembles them. */
export function planCasesOf(steps: readonly Step[], options: CaseOptions, first: Step, second: Step): ScanCase[] {
  return new CasePlanner(steps, options)
    .casesOf(first, [second])
    .filter((each) => (each.second ?? first).number === second.number);
}

/** Equal for two plans with the same cases, whatever their names. */
export function digestOf(cases: readonly ScanCase[]): string {
  return fingerprint(
    cases.map(({ kind, first, second, operations }) => [kind, first.number, second?.number ?? 0, operations]),
  );
}

/** Each request has one such case, which also searches its late background work. */
export function isRaceWithItself({ kind, first, second }: ScanCase): boolean {
  return kind === 'race' && first === second;
}

class CasePlanner {
  readonly requests: readonly Step[];
  private readonly steps: readonly Step[];
  private readonly options: CaseOptions;
  private readonly users: ReadonlyMap<Step, string>;
  private readonly credentials: ReadonlySet<string>;
  private readonly rows: ReadonlyMap<Step, ReadonlySet<string>>;
  private readonly sessions: readonly string[];
  private readonly shared: SharedData;
  private readonly statements: ReadonlyMap<Step, string>;
  private readonly planned = new Counter();

  constructor(steps: readonly Step[], options: CaseOptions) {
    this.steps = steps;
    this.options = options;
    this.requests = steps.filter(({ request, hasFailed }) => 'method' in request && !hasFailed);
    this.rows = changedRows(steps, options.usage.incidental);
    this.sessions = options.usage.sessions ?? [];
    this.shared = new SharedData(steps, this.sessions);
    this.statements = conflictingStatements(steps);
    this.credentials = credentialNames(steps);
    const userOf = ({ request }: Step): string =>
      fieldsOf(request)
        .filter((field) => this.isCredential(field))
        .map(({ value }) => value)
        .sort()
        .join();
    this.users = new Map(steps.map((step) => [step, userOf(step)]));
  }

  casesOf(first: Step, candidates = this.requests): ScanCase[] {
    const { faultyStubs, hasKills, usage } = this.options;
    const name = this.nameOf(first);
    // Data that page views write may be a metered balance, so it only lowers the priority of these cases.
    const isMain = hasMainEffect(first, { ...usage, incidental: this.sessions });
    const isNew = this.planned.add(this.operationOf(first)) === 1;
    const pass = hasMainEffect(first, usage) ? PASS[isNew ? 'likely' : 'other'] : PASS.last;
    const single = { first, prelude: [], operations: { A: [name] } };
    const copies = { ...single, second: first, operations: { A: [name], B: [name] } };
    const operations = { ...copies.operations, C: [name] };
    const cases: ScanCase[] = [{ ...copies, operations, kind: 'race', name: `${name} twice`, pass }];
    const hasCall = effectsOf(first.work).some(({ target }) => faultyStubs.includes(target));
    // A job may call a stub long after the replay has moved on, in a worker or in a timer of the service.
    if (hasCall || (isMain && isNew && faultyStubs.length > 0))
      cases.push({ ...single, kind: 'effects', name: `${name} with a fault`, pass: PASS.other });
    if (isMain && isNew) {
      cases.push(
        { ...copies, kind: 'limit', name: `${name} twice at its limit`, pass: PASS.other },
        ...this.byAnotherUser(first),
        ...this.variantsOf(first),
      );
      if (hasKills && first.work.filter((each) => each.actor === 'A' && isDurable(each)).length > 1)
        cases.push({ ...single, kind: 'crash', name: `${name} with a kill`, pass: PASS.last });
    }
    return [...cases, ...this.pairsOf(first, candidates)];
  }

  /**
   * A request races with the next conflicting request of each operation, by the same user and by another. That one may
   * concern another record, so a later one races too if it shares data with the request that no earlier one covers.
   */
  private pairsOf(first: Step, candidates: readonly Step[]): ScanCase[] {
    const rivals = new Map<string, Set<string>[]>();
    const addRival = (kind: string, second: Step): boolean => {
      const [earlier, shared] = [rivals.get(kind) ?? [], this.shared.of(first, second)];
      if (earlier.some((covered) => shared.every((each) => covered.has(each)))) return false;
      rivals.set(kind, [...earlier, new Set(shared)]);
      return true;
    };
    return candidates
      .filter(({ number }) => number > first.number)
      .flatMap((second) => {
        const isJobRival = effectsOf(first.jobs).length > 0 && conflicts(first.jobs, second.work);
        const isLateRival = this.options.hasWorkers && !isGet(second) && this.changesRowOf(first, second);
        const isRival =
          JSON.stringify(first.request) !== JSON.stringify(second.request) && conflicts(first.work, second.work);
        if (!isJobRival && !isLateRival && !isRival) return [];
        const [a, b] = [this.nameOf(first), this.nameOf(second)];
        const isOtherUser = this.users.get(first) !== this.users.get(second);
        const kind = `${this.operationOf(second)} ${isOtherUser}`;
        const { prelude, needsFirst } = this.preludeOf(first, second, second.request);
        const cases: ScanCase[] = [];
        const job = { kind: 'job', operations: { A: [a, b] }, first, second, prelude, pass: PASS.other } as const;
        // Any other request meets a late commit in its race with the first.
        if (
          needsFirst &&
          !isJobRival &&
          conflicts(effectsOf(first.trailing ?? []), second.work) &&
          addRival(`next ${kind}`, second)
        )
          cases.push({ ...job, name: `${b} right after ${a}` });
        if (isJobRival && addRival(`job ${kind}`, second)) cases.push({ ...job, name: `${b} and the job of ${a}` });
        if (isLateRival && this.planned.add(`late ${this.operationOf(first)} ${kind}`) === 1)
          cases.push({ ...job, name: `${b} and a late job of ${a}`, isLate: true, pass: PASS.last });
        // No client can race a request with the one whose response it needs.
        if (!isRival || needsFirst || !addRival(kind, second)) return cases;
        const pass = this.passOfPair(first, second);
        if (pass === undefined) return cases;
        const operations = { A: [a], B: [b] };
        const users = {
          racesJobs:
            a !== b &&
            effectsOf(second.jobs).length > 0 &&
            conflicts(second.jobs, first.work) &&
            this.planned.add(`job of ${b} and ${a}`) === 1,
          hasTwoUsers: isOtherUser && a === b,
          isSymmetric: this.withoutUser(first) === this.withoutUser(second),
        };
        return [...cases, { kind: 'race', name: `${a} and ${b}`, operations, first, second, prelude, pass, ...users }];
      });
  }

  /** Whether `second` updates or deletes a row in the version that `first` has left. */
  private changesRowOf(first: Step, second: Step): boolean {
    const written = first.delta.added.filter((item) => !this.sessions.includes(subjectOf(item)));
    return subtract(written, second.delta.removed, JSON.stringify).length < written.length;
  }

  /** Returns undefined if an earlier pair has the same conflict. */
  private passOfPair(first: Step, second: Step): number | undefined {
    const { usage } = this.options;
    const isOtherUser = this.users.get(first) !== this.users.get(second);
    const isNew = (...key: unknown[]): boolean => this.planned.add(JSON.stringify([isOtherUser, ...key])) === 1;
    const isMain = (each: Exchange): boolean =>
      isOpaque(each) || resourcesOf(each).some((resource) => !usage.incidental.includes(maskValues(resource)));
    // The conflict on a session is the same in all pairs that send the same statements for it.
    if (!conflicts(first.work.filter(isMain), second.work.filter(isMain))) {
      const statements = [first, second].map(({ work }) => work.filter((each) => !isMain(each)).map(labelOf));
      return isNew('statements', statements, this.shared.rowsOf(first, second).length > 0) ? PASS.last : undefined;
    }
    const changeSameData = subjectsOf(first.delta).some(
      (each) => !this.sessions.includes(each) && subjectsOf(second.delta).includes(each),
    );
    // A second user who repeats the first one's requests repeats their pairs too, also with the roles exchanged.
    const isCopy = !isNew('requests', [first, second].map((step) => this.withoutUser(step)).sort());
    if (isCopy && !changeSameData) return undefined;
    const isFirst = isNew('operations', this.operationOf(first), this.operationOf(second)) && !isCopy;
    if (!isFirst || !hasMainEffect(first, usage)) return PASS.last;
    // The second user may have been refused what the first one got.
    if (isOtherUser && this.nameOf(first) === this.nameOf(second)) return PASS.likely;
    if (!hasMainEffect(second, usage)) return PASS.last;
    return PASS[[...(this.rows.get(first) ?? [])].some((row) => this.rows.get(second)?.has(row)) ? 'likely' : 'other'];
  }

  private withoutUser(step: Step): string {
    const request = rewriteTexts(step.request, (field) => (this.identifiesUser(field) ? '' : undefined));
    return `${this.operationOf(step)} ${canonicalJson({ ...request, save: {} })}`;
  }

  /** The same request with the credentials of another user, preferably of one who also ran its operation. */
  private byAnotherUser(first: Step): ScanCase[] {
    const { users } = this;
    const name = this.nameOf(first);
    const others = this.requests.filter(
      (step) => users.get(first) && users.get(step) && users.get(step) !== users.get(first),
    );
    const donor =
      others.find((step) => this.nameOf(step) === name) ?? others.findLast((step) => !isGet(step)) ?? others.at(-1);
    if (donor === undefined) return [];
    const fields = fieldsOf(donor.request).filter((field) => this.identifiesUser(field));
    const request = rewriteTexts(
      first.request,
      (own) => fields.find(({ place, name: each }) => place === own.place && each === own.name)?.value,
    );
    const isRecorded = [first, donor].some(
      (step) => canonicalJson({ ...step.request, save: {} }) === canonicalJson({ ...request, save: {} }),
    );
    const { prelude, needsFirst } = this.preludeOf(first, donor, request);
    if (isRecorded || needsFirst) return [];
    return [
      {
        kind: 'race',
        variant: 'user',
        name: `${name} by two users`,
        operations: { A: [name], B: [name] },
        first,
        second: { ...first, request },
        prelude,
        pass: PASS.other,
        hasTwoUsers: true,
        isSymmetric: true,
      },
    ];
  }

  private variantsOf(step: Step): ScanCase[] {
    const name = this.nameOf(step);
    return (this.options.variants?.of(step) ?? []).map(({ kind, label, requests: [first, second] }) => ({
      kind: 'race',
      variant: kind,
      name: `${name} ${label}`,
      operations: { A: [name], B: [name] },
      first: { ...step, request: first },
      second: { ...step, request: second },
      prelude: [],
      pass: kind === 'fields' ? PASS.likely : PASS.other,
      isSymmetric: kind === 'value',
    }));
  }

  /** The steps between the two that the user of `second` needs in order to send `request`. */
  private preludeOf(
    first: Step,
    second: Step,
    request: ClientRequest,
  ): { readonly prelude: Step[]; readonly needsFirst: boolean } {
    const { steps, users } = this;
    const known = new Set(steps.flatMap((step) => (step.number < first.number ? Object.keys(step.request.save) : [])));
    const needed = new Set(variablesOf(request));
    const isMissing = (name: string): boolean => needed.has(name) && !known.has(name);
    const provides = (step: Step): boolean => Object.keys(step.request.save).some(isMissing);
    const user = users.get(second);
    const prelude: Step[] = [];
    for (const step of steps.filter(({ number }) => number > first.number && number < second.number).reverse()) {
      const isPreparation =
        user === users.get(first)
          ? variablesOf(step.request).some((name) => isMissing(name) && !(name in first.request.save))
          : users.get(step) === user;
      const isSafe = isGet(step) && !isWriting(step);
      if (!provides(step) && (!isPreparation || isSafe)) continue;
      prelude.unshift(step);
      for (const name of variablesOf(step.request)) needed.add(name);
    }
    return { prelude, needsFirst: provides(first) };
  }

  private isCredential({ place, name }: Field): boolean {
    return (place === 'header' || place === 'cookie') && this.credentials.has(name);
  }

  private identifiesUser(field: Field): boolean {
    return this.isCredential(field) || CSRF_NAME.test(field.name);
  }

  private nameOf(step: Step): string {
    return this.options.names.get(step) ?? routeOf(step.request);
  }

  /** Two requests with one name may still send other statements, or change other columns. */
  private operationOf(step: Step): string {
    const { incidental } = this.options.usage;
    const changes = itemDifference(step.delta.added, step.delta.removed).filter(
      (each) => !incidental.includes(subjectOf(each)),
    );
    const columns = changes.flatMap(({ fields }) =>
      fields.filter(({ got }) => asTimeMs(variableText(got) ?? '') === undefined).map(({ name }) => maskValues(name)),
    );
    return `${this.nameOf(step)} ${this.statements.get(step)} ${[...new Set(columns)].sort().join()}`;
  }
}

/** Each process of a prefork server caches constant data at its own first use, so those reads vary between replays. */
function conflictingStatements(steps: readonly Step[]): Map<Step, string> {
  const writes = steps.flatMap(({ work }) => effectsOf(work));
  const mayConflict = (each: Exchange): boolean => !each.isRead || writes.some((write) => affects(write, each));
  return new Map(steps.map((step) => [step, statementsOf({ ...step, work: step.work.filter(mayConflict) })]));
}

function conflicts(first: readonly Exchange[], second: readonly Exchange[]): boolean {
  const changes = (writer: readonly Exchange[], other: readonly Exchange[]): boolean =>
    effectsOf(writer).some((write) => other.some((each) => affects(write, each)));
  return changes(first, second) || changes(second, first);
}
