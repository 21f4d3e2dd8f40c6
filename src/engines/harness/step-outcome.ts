/** The outcome of a scenario step, in simulation or in real time. */

import type { ClientOperation } from './operation-log.ts';
import type { Step } from './scenario.ts';

export interface StepOutcome {
  readonly step: Step;
  readonly startUs: number;
  endUs: number;
  /** The nodes that the step's references resolved to, or that it elected or crashed. */
  readonly nodes: number[];
  readonly operations: ClientOperation[];
  /** Present for a step that acts on messages, possibly after it has ended. */
  effect?: { readonly affected: number };
  /** The reason why the step could not happen. */
  impossible?: string;
  /** Present if the progress that the step expected did not come. */
  stall?: Stall;
  /** The outcome in words, if the other fields do not show it. */
  result?: string;
}

/** A request that was repeated at `nodes` from `atMs` on, and never served. */
export interface Stall {
  readonly atMs: number;
  readonly text: string;
  readonly operation?: ClientOperation | undefined;
  readonly nodes: readonly number[];
}
