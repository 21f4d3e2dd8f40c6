/**
 * Shrinks a failing run to a minimal replayable counterexample: removes faults, simplifies the network, removes
 * operations, then rounds the fault times. Each candidate is a full re-run; independent random streams keep the
 * remaining behavior unchanged.
 *
 * Removal uses delta debugging (A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE
 * 28(2), 2002).
 */

import { type Budget, stepBudget } from '../../kernel/budget.ts';
import type { Seed } from '../../kernel/units.ts';
import type { NetworkRequest, ScriptedOperation } from '../protocols/kit/conditions.ts';
import type { Fault } from '../protocols/kit/fault.ts';
import { minimize, roundFaultTimes } from './minimize.ts';
import { faultsOfRun, prepare } from './prepare.ts';
import type { SimulationRequest } from './request.ts';
import { run } from './run/run.ts';
import { US_PER_MS } from './run/schedule.ts';
import { LIVENESS, type PropertyViolation, summarizeRun } from './summary.ts';
import type { Trace } from './trace.ts';

export interface Counterexample {
  /** A single run with an explicit fault list that reproduces the violation. */
  readonly request: SimulationRequest;
  readonly violation: PropertyViolation;
  readonly trace: Trace;
  readonly before: { readonly faults: number; readonly operations: number };
  readonly after: { readonly faults: number; readonly operations: number };
  /** Whether shrinking finished before the budget ran out. */
  readonly isMinimal: boolean;
  readonly runs: number;
}

const TRACE_EVENTS_MAX = 100_000;
/** Event limit for the displayed run; about one second of CPU time. */
export const DISPLAYED_EVENTS_MAX = 300_000;

/** Shrinks the run with this `seed`, which violates `property`. */
export function shrinkRun(original: SimulationRequest, seed: Seed, property: string, budget: Budget): Counterexample {
  const shrinker = new Shrinker(singleRunRequest(original, seed), property, budget);
  return shrinker.shrink();
}

/** The request for a single run, with its faults as an explicit list. */
export function singleRunRequest(request: SimulationRequest, seed: Seed): SimulationRequest {
  const faults = faultsOfRun(prepare(request), seed);
  return { ...request, seed, runs: 1, scenario: 'none', faults, stopAtViolation: true };
}

class Shrinker {
  private request: SimulationRequest;
  private readonly property: string;
  private readonly budget: Budget;
  private runs = 0;
  private isMinimal = true;

  constructor(request: SimulationRequest, property: string, budget: Budget) {
    this.request = request;
    this.property = property;
    this.budget = budget;
  }

  shrink(): Counterexample {
    const before = this.size();
    // A schedule cannot be shrunk, because each step depends on the earlier steps.
    if (this.request.schedule === undefined) this.runAllPasses();
    else this.isMinimal = false;
    const prepared = prepare(this.request);
    // Use a fresh budget, so that the counterexample is reported even if shrinking ran out.
    const options = prepared.optionsOf(this.request.seed, stepBudget(DISPLAYED_EVENTS_MAX), TRACE_EVENTS_MAX);
    const result = run(options);
    const violation = summarizeRun(options, result).violations.find(({ property }) => property === this.property);
    return {
      request: this.request,
      violation: violation ?? { property: this.property, text: 'not reproduced: the run is too long to record' },
      trace: result.trace ?? { names: prepared.names, events: [], endUs: 0, omitted: 0 },
      before,
      after: this.size(),
      isMinimal: this.isMinimal && violation !== undefined && this.budget.exhausted === undefined,
      runs: this.runs,
    };
  }

  private runAllPasses(): void {
    this.shortenTime();
    this.removeFaults();
    this.simplifyNetwork();
    this.removeOperations();
    this.roundFaults();
    this.shrinkToFixpoint();
    this.shortenTime();
  }

  private attempt(change: Partial<SimulationRequest>): boolean {
    const candidate = { ...this.request, ...change };
    const stillFails = this.violates(candidate);
    if (stillFails) this.request = candidate;
    return stillFails;
  }

  private violates(candidate: SimulationRequest): boolean {
    this.runs += 1;
    const options = prepare(candidate).optionsOf(candidate.seed, this.budget);
    return summarizeRun(options, run(options)).violations.some(({ property }) => property === this.property);
  }

  /** Truncates the run after the violation and drops the settling phase, unless the property is about that phase. */
  private shortenTime(): void {
    const options = prepare(this.request).optionsOf(this.request.seed, this.budget);
    const violation = summarizeRun(options, run(options)).violations.find(({ property }) => property === this.property);
    if (violation?.atMs === undefined || this.property === LIVENESS) return;
    const durationMs = Math.ceil(violation.atMs) + 1;
    if (durationMs >= this.request.durationMs) return;
    const faults = this.request.faults.filter(({ atMs }) => atMs < durationMs);
    this.attempt({ durationMs, settleMs: 0, faults });
  }

  /**
   * Alternates the two passes until no single fault or operation can be removed, because each pass can enable the
   * other.
   */
  private shrinkToFixpoint(): void {
    let before = Number.POSITIVE_INFINITY;
    let after = this.itemCount();
    while (after < before && this.budget.exhausted === undefined) {
      this.removeFaults();
      this.removeOperations();
      before = after;
      after = this.itemCount();
    }
  }

  private itemCount(): number {
    return this.request.faults.length + (this.request.workload.script?.length ?? 0);
  }

  private removeFaults(): void {
    const { items, isComplete } = minimize(
      this.request.faults,
      (faults) => this.violates({ ...this.request, faults }),
      this.budget,
    );
    this.request = { ...this.request, faults: items };
    this.isMinimal &&= isComplete;
  }

  private simplifyNetwork(): void {
    const simplifications: readonly Partial<NetworkRequest>[] = [
      { lossProbability: 0 },
      { duplicationProbability: 0 },
      { reorderingProbability: 0 },
      {
        distribution: 'constant',
        oneWayMs: this.request.network.oneWayMs + this.request.network.spreadMs / 2,
        spreadMs: 0,
      },
    ];
    for (const each of simplifications) this.attempt({ network: { ...this.request.network, ...each } });
  }

  /** First converts the operations to a timed script, so that removing one does not shift the others. */
  private removeOperations(): void {
    const script = this.scriptOf();
    const withOnly = (kept: readonly ScriptedOperation[]): SimulationRequest => ({
      ...this.request,
      workload: { ...this.request.workload, script: kept },
    });
    if (script.length === 0) return;
    if (!this.violates(withOnly(script))) {
      this.isMinimal = false;
      return;
    }
    const { items, isComplete } = minimize(script, (kept) => this.violates(withOnly(kept)), this.budget);
    this.request = withOnly(items);
    this.isMinimal &&= isComplete;
  }

  private roundFaults(): void {
    const faults = roundFaultTimes(
      this.request.faults,
      (each: readonly Fault[]) => this.violates({ ...this.request, faults: each }),
      this.budget,
    );
    this.request = { ...this.request, faults };
  }

  private scriptOf(): ScriptedOperation[] {
    const options = prepare(this.request).optionsOf(this.request.seed, this.budget);
    return run(options).operations.map(({ invokedUs, client, contact, command }) => ({
      atMs: invokedUs / US_PER_MS,
      client,
      contact,
      command,
    }));
  }

  private size(): { readonly faults: number; readonly operations: number } {
    const options = prepare(this.request).optionsOf(this.request.seed, stepBudget(DISPLAYED_EVENTS_MAX));
    return { faults: this.request.faults.length, operations: run(options).operations.length };
  }
}
