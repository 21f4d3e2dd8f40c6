/** Accumulates what the runs of a test exercised. */

import type { Json } from '../../../kernel/canonical-json.ts';
import { maskValues } from '../model/masks.ts';
import { commandsOf, hasSubquery, modifiesRows } from '../model/meaning.ts';
import { type DataSample, type Exchange, exchangesOf, isFault, type ServiceRun } from '../model/schedule.ts';
import { isWebhook, type ServicePlan } from '../model/service-plan.ts';
import { baseName, isNearMatch, literalsOf, textsOf } from './check-inputs.ts';
import { changesBetween } from './data-changes.ts';
import { isRejectedWrite } from './topology-errors.ts';

/** Stands for the tables of a statement that may write any. */
export const ANY_TABLE = '*';
const NAME_LENGTH_MAX = 60;
const DELIMITERS = /, |['"[\]]/;

/** The arguments of each kind of fact. */
interface Facts {
  roundTrip: [actor: string, target: string];
  /** The actor made a round trip in a run without faults. */
  active: [actor: string];
  /** The service received a request or sent a round trip. */
  service: [name: string];
  effect: [actor: string, target: string];
  table: [name: string];
  changedTable: [name: string];
  route: [stub: string, route: string | null];
  /** The service accepted the webhook. */
  webhook: [stub: string, event: string];
  event: [];
  /** A step of an action published a message, and a consumer received one with that destination. */
  consumed: [actor: string, step: number];
  call: [label: string];
  /** An attempt in a run without faults. */
  status: [actor: string, label: string];
  /** The last request of the action succeeded. */
  success: [actor: string, replica: 'own' | 'shared', status: number | null];
  /** The last response of the action in a serial order. */
  serialEnd: [actor: string, replica: 'own' | 'shared', label: string];
  /** A statement that reads and writes, and whose implicit commit cannot be held, ran beside another actor. */
  indivisible: [name: string];
  /** A routine or a batch whose statements ran without a preemption between them. */
  singleStep: [name: string];
  /** An action was held at a round trip, and another action did or did not reach a store or stub meanwhile. */
  replica: [state: 'read' | 'lagged' | 'read during lag'];
  unhandledStop: [actor: string, program: string];
  /** The old primary rejected a write, or the new one accepted a later write of that actor. */
  failover: [state: 'rejected' | 'recovered', sender: string, store: string];
  literal: [text: string];
  nearMatch: [literal: string, value: string];
}

/** Plain JSON, for a checkpoint. */
export interface CoverageState {
  readonly roundTrips: number;
  readonly responses: Readonly<Record<'ok' | 'failed' | 'unknown', number>>;
  readonly facts: readonly (readonly Json[])[];
}

export class Coverage {
  roundTrips = 0;
  responses = { ok: 0, failed: 0, unknown: 0 };
  private readonly plan: ServicePlan;
  private readonly facts = new Map<string, readonly Json[]>();

  constructor(plan: ServicePlan) {
    this.plan = plan;
  }

  add(run: ServiceRun): void {
    const roundTrips = exchangesOf(run.events).filter(({ role }) => role === 'round-trip');
    for (const exchange of roundTrips) this.addRoundTrip(exchange);
    if (!run.schedule.deviations.some(isFault))
      for (const actor of new Set(roundTrips.map((each) => each.actor))) this.note('active', actor);
    for (const { service } of exchangesOf(run.events)) if (service !== undefined) this.note('service', service);
    for (const { stub, route, method, path, events } of run.calls) {
      if (events !== undefined) this.note('event');
      this.note('route', stub, route);
      this.note('call', `${stub} ${method} ${maskValues(path)}`.trim());
    }
    for (const { ok, status, body } of run.responses)
      this.responses[ok ? 'ok' : (status ?? body) === null ? 'unknown' : 'failed'] += 1;
    for (const { role, actor, target, text } of exchangesOf(run.events))
      if (role === 'response' && isWebhook(actor) && text.startsWith('2'))
        this.note('webhook', target, actor.replace(/#.*/, ''));
    this.addAttempts(run);
    this.addTopology(run);
    // A final state lacks intermediate values, but the statements have them.
    for (const literal of this.unseenLiterals())
      if (
        roundTrips.some(
          ({ text, hasEffect }) => hasEffect && text.includes(literal) && text.split(DELIMITERS).includes(literal),
        )
      )
        this.note('literal', literal);
    this.addValues([...run.calls, ...run.attempts]);
  }

  /** The data before and after a run shows the effects of triggers and cascades, which no statement names. */
  addData(before: DataSample | undefined, after: DataSample | undefined): void {
    if (before === undefined || after === undefined) return;
    for (const table of after.keys()) this.note('table', baseName(table));
    for (const { table } of changesBetween(before, after)) this.note('changedTable', baseName(table));
    this.addValues([...after.values()].flatMap(({ rows, removed }) => [...rows, ...removed]));
  }

  /** The facts of one kind whose first arguments equal `prefix`. An undefined argument matches any. */
  find<Kind extends keyof Facts>(kind: Kind, ...prefix: readonly (string | null | undefined)[]): Facts[Kind][] {
    return [...this.facts.values()]
      .filter((fact) => [kind, ...prefix].every((value, index) => value === undefined || value === fact[index]))
      .map((fact) => fact.slice(1) as Facts[Kind]);
  }

  has(kind: keyof Facts, ...prefix: readonly (string | null | undefined)[]): boolean {
    return this.find(kind, ...prefix).length > 0;
  }

  state(): CoverageState {
    return { roundTrips: this.roundTrips, responses: { ...this.responses }, facts: [...this.facts.values()] };
  }

  /** The saved counts replace the current ones, because they include the serial orders. */
  restore({ roundTrips, responses, facts }: CoverageState): void {
    this.roundTrips = roundTrips;
    this.responses = { ...responses };
    for (const fact of facts) this.facts.set(JSON.stringify(fact), fact);
  }

  private note<Kind extends keyof Facts>(kind: Kind, ...values: Facts[Kind]): void {
    this.facts.set(JSON.stringify([kind, ...values]), [kind, ...values]);
  }

  private addTopology({ events }: ServiceRun): void {
    const rejected = new Set<string>();
    let isLagging = false;
    for (const event of events) {
      if (event.kind === 'sigterm' && !event.isHandled) this.note('unhandledStop', event.actor, event.program);
      if (event.kind === 'caught-up') isLagging = false;
      if (event.kind === 'deviation' && event.deviation.kind === 'lag') {
        isLagging = true;
        this.note('replica', 'lagged');
      }
      if (event.kind !== 'exchange' || (event.standby === undefined && rejected.size === 0)) continue;
      const { actor, service = 'the service', target, standby, isRead, isError } = event;
      const sender = this.plan.workers.includes(actor) ? actor : service;
      const key = `${actor} ${sender} ${target}`;
      if (standby === 'replica') this.note('replica', 'read');
      if (standby === 'replica' && isLagging) this.note('replica', 'read during lag');
      if (isRejectedWrite(event)) {
        rejected.add(key);
        this.note('failover', 'rejected', sender, target);
      } else if (rejected.has(key) && !standby && !isRead && !isError)
        this.note('failover', 'recovered', sender, target);
    }
  }

  private addRoundTrip(exchange: Exchange): void {
    const { actor, target, hasEffect, isSignificant, writes = [ANY_TABLE] } = exchange;
    this.roundTrips += 1;
    this.note('roundTrip', actor, target);
    if (isSignificant) for (const name of singleStepsOf(exchange)) this.note('singleStep', name);
    if (!hasEffect || !isSignificant || (exchange.isLocal && exchange.verb !== 'commit')) return;
    this.note('effect', actor, target);
    if (!this.plan.testbed.stores[target]?.isSql) return;
    for (const table of writes) this.note('changedTable', baseName(table));
    if (isIndivisible(exchange)) this.note('indivisible', exchange.name.slice(0, NAME_LENGTH_MAX));
  }

  private addAttempts({ schedule: { deviations, isShared }, attempts, consumed = [] }: ServiceRun): void {
    const replica = isShared ? 'shared' : 'own';
    for (const { actor, requests } of this.plan.actions) {
      const own = attempts.filter((attempt) => attempt.actor === actor);
      const last = own.at(-1);
      for (const { path, step } of own) if (consumed.includes(path)) this.note('consumed', actor, step);
      if (!deviations.some(isFault)) for (const attempt of own) this.note('status', actor, labelOf(attempt));
      if (last?.ok && last.step === requests.length) this.note('success', actor, replica, last.status);
      if (last && deviations.length === 0) this.note('serialEnd', actor, replica, labelOf(last));
    }
  }

  private addValues(rows: Json): void {
    const literals = this.unseenLiterals();
    if (literals.length === 0) return;
    const values = [...new Set(textsOf(rows))];
    for (const literal of literals) {
      const near = values.find((value) => isNearMatch(literal, value));
      if (values.includes(literal)) this.note('literal', literal);
      else if (near !== undefined) this.note('nearMatch', literal, near);
    }
  }

  private unseenLiterals(): string[] {
    return this.plan.checks.flatMap(literalsOf).flatMap(({ text }) => (this.has('literal', text) ? [] : text));
  }
}

function singleStepsOf({ name, routines = [], isBatch, splitPoints }: Exchange): readonly string[] {
  return isBatch && splitPoints === undefined ? [...routines, `"${name.slice(0, NAME_LENGTH_MAX)}"`] : routines;
}

/** Whether a statement that reads and writes has committed within its own step. */
function isIndivisible(exchange: Exchange): boolean {
  const { isBatch, isInTransaction, isLocal, canDeferCommit, splitPoints, choice } = exchange;
  if (isInTransaction || isLocal || canDeferCommit) return false;
  const committed = commandsOf(exchange).slice(splitPoints ? -1 : 0);
  const readsAndWrites = committed.some(
    (each, index) =>
      each.verb === 'procedure' ||
      (modifiesRows(each) &&
        committed.slice(index).some((later) => hasSubquery(later) || (isBatch && later.verb === 'query'))),
  );
  return readsAndWrites && choice.rivals.length > 0;
}

function labelOf({ status, ok }: ServiceRun['attempts'][number]): string {
  if (status === null) return ok ? 'ok' : 'failed';
  return ok || status >= 400 ? String(status) : `${status} (failed)`;
}
