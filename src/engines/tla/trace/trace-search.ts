/**
 * Searches for a behavior that matches the logs of one run (Cirstea, Kuppe, Loillier and Merz, "Validating Traces of
 * Distributed Programs Against TLA+ Specifications", 2024). A node is a state with a position in each log. The search
 * is depth-first over lines and ends at the first full match. Between two lines it is breadth-first over unlogged
 * steps, so that it tries few of them first. A node is expanded again only if it is reached with fewer unlogged steps.
 * States are kept packed (`state-archive.ts`).
 */
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import type { Model } from '../check/model.ts';
import type { SearchLimits } from '../check/search.ts';
import { LimitError, WORK_PER_STEP } from '../values/meter.ts';
import type { Calls } from './action-calls.ts';
import { type Clock, happensBefore } from './clocks.ts';
import type { TraceEvent } from './events.ts';
import type { Expectation } from './explain-step.ts';
import type { StateArchive } from './state-archive.ts';

export interface Line {
  /** The name of the log. */
  readonly log: string;
  readonly event: TraceEvent;
  readonly expected: Expectation;
}

export type OnSuccessor = (calls: Calls | undefined) => void;

/** Generators that put each state in the next-state slots. */
export interface Steps {
  initial(onSuccessor: OnSuccessor): void;
  logged(expected: Expectation, onSuccessor: OnSuccessor): void;
  unlogged(onSuccessor: OnSuccessor): void;
}

export interface SearchNode {
  readonly id: number;
  parent: SearchNode | undefined;
  /** The line that the step to this node matched; undefined for an initial state or an unlogged step. */
  line: Line | undefined;
  calls: Calls | undefined;
  /** The number of unlogged steps since the last line. */
  unlogged: number;
  /** The number of lines matched so far. */
  readonly matched: number;
  /** The number of distinct successors. */
  choices: number;
}

export interface TraceSearchOptions extends SearchLimits {
  readonly unloggedStepsMax: number;
  readonly archive: StateArchive;
  /** Whether the step in the slots may be part of the behavior. */
  readonly isAllowed: (isInitial: boolean) => boolean;
}

/** The nodes after one logged step, and those that unlogged steps reach from them. */
interface Frame {
  readonly nodes: SearchNode[];
  /** The number of nodes whose logged steps were generated. */
  tried: number;
  /** The number of nodes whose unlogged steps were generated. */
  expanded: number;
}

const BYTES_PER_NODE = 200;
const CANDIDATES_MAX = 50;

export class TraceSearch {
  /** The first few nodes that matched the most lines. */
  furthest: SearchNode[] = [];
  initialStates = 0;
  /** The line whose steps are being generated, to locate an evaluation error. */
  activeLine: Line | undefined;
  private readonly model: Model;
  private readonly steps: Steps;
  private readonly logs: readonly (readonly Line[])[];
  /** By log and position: the clock of the first line from there on that has one. */
  private readonly nextClocks: readonly (readonly (Clock | undefined)[])[];
  private readonly options: TraceSearchOptions;
  private readonly width: number;
  private readonly visited: ExactSet;
  private readonly nodes: SearchNode[] = [];
  /** A packed state, followed by the position in each log. */
  private readonly key: Int32Array;

  constructor(model: Model, steps: Steps, logs: readonly (readonly Line[])[], options: TraceSearchOptions) {
    this.model = model;
    this.steps = steps;
    this.logs = logs;
    this.nextClocks = logs.map(nextClocksOf);
    this.options = options;
    this.width = model.machine.variables.length;
    this.key = new Int32Array(this.width + logs.length);
    this.visited = new ExactSet(this.key.length);
  }

  get states(): number {
    return this.nodes.length;
  }

  get bytes(): number {
    return this.visited.bytes + BYTES_PER_NODE * this.nodes.length;
  }

  /** Returns the last node of a matching behavior, if there is one. Throws a `LimitError` at a limit. */
  run(): SearchNode | undefined {
    const total = this.logs.reduce((sum, lines) => sum + lines.length, 0);
    const initial: SearchNode[] = [];
    this.steps.initial(() => this.add(undefined, undefined, undefined, initial));
    this.initialStates = initial.length;
    const stack: Frame[] = [{ nodes: initial, tried: 0, expanded: 0 }];
    for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
      const { nodes } = frame;
      const untried = nodes[frame.tried];
      if (untried !== undefined) {
        if (untried.matched === total) return untried;
        frame.tried += 1;
        stack.push({ nodes: this.loggedSuccessors(untried), tried: 0, expanded: 0 });
        continue;
      }
      const node = nodes[frame.expanded++];
      if (node === undefined) stack.pop();
      else if (node.unlogged < this.options.unloggedStepsMax) {
        this.load(node);
        this.steps.unlogged((calls) => this.add(node, undefined, calls, nodes));
      }
    }
    return undefined;
  }

  /** After a search without a match: whether one more unlogged step would have reached a new node. */
  reachedBound(): boolean {
    const { unloggedStepsMax, isAllowed } = this.options;
    if (unloggedStepsMax === 0) return false;
    return this.nodes.some((node) => {
      if (node.unlogged < unloggedStepsMax) return false;
      let isNew = false;
      this.load(node);
      this.steps.unlogged(() => {
        isNew ||= this.findSuccessor() === undefined && isAllowed(false);
      });
      return isNew;
    });
  }

  /** The handles are valid until the next state is loaded. */
  stateOf(node: SearchNode): Int32Array {
    return this.keyOf(node)
      .subarray(0, this.width)
      .map((packed) => this.options.archive.unpack(packed));
  }

  /** Puts the step to a node in the slots. */
  loadStep(node: SearchNode): void {
    if (node.parent !== undefined) this.load(node.parent);
    this.model.machine.slots.set(this.stateOf(node), this.model.next);
  }

  /** The next line of each log, unless the clocks put it after a pending line of another log. */
  nextLines(node: SearchNode): readonly Line[] {
    const key = this.keyOf(node);
    const heads = this.logs.flatMap((lines, log) => lines[key[this.width + log] as number] ?? []);
    const clocks = this.nextClocks.map((each, log) => each[key[this.width + log] as number]);
    return heads.filter(({ event }) => !clocks.some((clock) => happensBefore(clock, event.clock)));
  }

  private keyOf({ id }: SearchNode): Int32Array {
    const offset = this.visited.offsetOf(id);
    return this.visited.chunkOf(id).subarray(offset, offset + this.key.length);
  }

  private load(node: SearchNode): void {
    this.key.set(this.keyOf(node));
    this.options.archive.load(this.key.subarray(0, this.width), this.model.current);
  }

  private loggedSuccessors(node: SearchNode): SearchNode[] {
    const successors: SearchNode[] = [];
    for (const line of this.nextLines(node)) {
      this.load(node);
      const log = this.logs.findIndex((lines, index) => lines[this.key[this.width + index] as number] === line);
      this.key[this.width + log] = (this.key[this.width + log] as number) + 1;
      this.activeLine = line;
      this.steps.logged(line.expected, (calls) => this.add(node, line, calls, successors));
      if (line.event.isOptional !== true) continue;
      const { machine, current, next } = this.model;
      machine.slots.copyWithin(next, current, current + this.width);
      this.add(node, line, undefined, successors);
    }
    this.activeLine = undefined;
    return successors;
  }

  private findSuccessor(): SearchNode | undefined {
    const { machine, next } = this.model;
    machine.store.meter.spend(WORK_PER_STEP);
    for (let word = 0; word < this.width; word++)
      this.key[word] = this.options.archive.pack(machine.slots[next + word] as number);
    const id = this.visited.find(this.key, 0);
    return id < 0 ? undefined : this.nodes[id];
  }

  private add(
    parent: SearchNode | undefined,
    line: Line | undefined,
    calls: Calls | undefined,
    into: SearchNode[],
  ): void {
    const { isAllowed, statesMax } = this.options;
    const unlogged = parent === undefined || line !== undefined ? 0 : parent.unlogged + 1;
    const known = this.findSuccessor();
    if ((known !== undefined && known.unlogged <= unlogged) || !isAllowed(parent === undefined)) return;
    if (parent !== undefined) parent.choices += 1;
    if (known !== undefined) {
      into.push(Object.assign(known, { parent, line, calls, unlogged }));
      return;
    }
    if (this.nodes.length >= statesMax)
      throw new LimitError({ kind: 'states', reason: `state limit of ${statesMax} reached` });
    const matched = (parent?.matched ?? 0) + (line === undefined ? 0 : 1);
    const node = { id: this.visited.insert(this.key, 0), parent, line, calls, unlogged, matched, choices: 0 };
    this.nodes.push(node);
    into.push(node);
    const most = this.furthest[0]?.matched ?? -1;
    if (matched > most) this.furthest = [node];
    else if (matched === most && this.furthest.length < CANDIDATES_MAX) this.furthest.push(node);
  }
}

function nextClocksOf(lines: readonly Line[]): readonly (Clock | undefined)[] {
  const clocks = lines.map(({ event }) => event.clock);
  for (let index = clocks.length - 2; index >= 0; index--) clocks[index] ??= clocks[index + 1];
  return clocks;
}

/** The nodes from an initial state to `last`. */
export function pathTo(last: SearchNode): readonly SearchNode[] {
  const path: SearchNode[] = [];
  for (let node: SearchNode | undefined = last; node !== undefined; node = node.parent) path.push(node);
  return path.reverse();
}
