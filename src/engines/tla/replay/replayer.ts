/**
 * Replays one behavior against an implementation. A call may have several successors, so the replayer tracks every state
 * that fits the calls and projections so far. A mismatch means that none is left.
 */
import type { Machine } from '../compile/machine.ts';
import { jsonState } from '../export/export-behavior.ts';
import { argumentsJson } from '../graph/graph-text.ts';
import { type Edge, type Path, START, type StateGraph } from '../graph/state-graph.ts';
import { isObserved } from '../trace/match-value.ts';
import { type Difference, differencesOf, observationsOf } from './compare-state.ts';

/** Every function may return a promise. */
export interface Driver {
  init(state: object): unknown;
  readonly actions: Readonly<Record<string, (system: unknown, args: object, next: object) => unknown>>;
  state(system: unknown): unknown;
  dispose?(system: unknown): unknown;
}

/** The point at which an implementation left a behavior. */
export interface Departure {
  /** The behavior up to and including the step that the implementation did not take. */
  readonly path: Path;
  /** Whether the implementation took another transition of the same call, which the specification allows. */
  readonly isAllowed: boolean;
  readonly differences: readonly Difference[];
  readonly thrown?: { readonly error: unknown };
}

export class Replayer {
  readonly machine: Machine;
  readonly graph: StateGraph;
  /** The positions of the variables that a projection has included. */
  readonly compared = new Set<number>();
  private readonly stateOf: (state: number) => Int32Array;
  private readonly driver: Driver;

  constructor(machine: Machine, graph: StateGraph, stateOf: (state: number) => Int32Array, driver: Driver) {
    this.machine = machine;
    this.graph = graph;
    this.stateOf = stateOf;
    this.driver = driver;
  }

  /** Undefined if the implementation follows the whole behavior. */
  async replay(path: Path): Promise<Departure | undefined> {
    const system = await this.driver.init(this.stepOf(path[0] as Edge).state);
    try {
      return await this.follow(system, path);
    } finally {
      await this.driver.dispose?.(system);
    }
  }

  /** Returns new objects each time, because the implementation may keep and change them. */
  stepOf({ call, to }: Edge): { action?: string; args: Record<string, unknown>; state: Record<string, unknown> } {
    const state = JSON.parse(jsonState(this.machine, this.stateOf(to)));
    if (call === undefined) return { args: {}, state };
    return { action: call.action, args: JSON.parse(argumentsJson(this.machine.store, call)), state };
  }

  private async follow(system: unknown, path: Path): Promise<Departure | undefined> {
    const { driver, machine, graph } = this;
    let candidates = [START];
    for (const [position, edge] of path.entries()) {
      const { action, args, state } = this.stepOf(edge);
      let projection: unknown;
      try {
        if (action !== undefined) await driver.actions[action]?.(system, args, state);
        projection = await driver.state(system);
      } catch (error) {
        return { path: path.slice(0, position + 1), isAllowed: false, differences: [], thrown: { error } };
      }
      const observations = observationsOf(machine, projection);
      for (const { index } of observations) this.compared.add(index);
      const fits = (target: number): boolean => {
        const words = this.stateOf(target);
        return observations.every((each) => isObserved(machine.store, each, words[each.index] as number));
      };
      // `init` receives its state, so the other initial states matter only if it builds a different one.
      const edges = position === 0 && fits(edge.to) ? [edge] : candidates.flatMap((from) => graph.get(from) ?? []);
      candidates = [...new Set(edges.filter(({ call }) => call === edge.call).map(({ to }) => to))].filter(fits);
      if (candidates.includes(edge.to)) continue;
      const differences = differencesOf(machine.store, observations, this.stateOf(edge.to));
      return { path: path.slice(0, position + 1), isAllowed: candidates.length > 0, differences };
    }
    return undefined;
  }
}
