/**
 * The product of the step graph and a Büchi automaton. An infinite path in it is a behavior that satisfies the
 * automaton's formulas, unless it postpones an eventuality forever.
 */
import { ChunkedWordArray } from '../../model-checker/explore/chunked-word-array.ts';
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import type { Meter } from '../values/meter.ts';
import type { Automaton, Transition } from './automaton.ts';
import type { StepGraph } from './step-graph.ts';
import type { Formula } from './temporal-formula.ts';

/** The cost of one product edge, in meter units. */
export const WORK_PER_EDGE = 8;

export class Product {
  readonly initialNodes: number;
  private readonly graph: StepGraph;
  private readonly automaton: Automaton;
  /** Pairs of a state of the specification and a state of the automaton. */
  private readonly nodes = new ExactSet(2);
  private readonly pair = new Int32Array(2);
  /** Maps each state to its first node, plus one. Most states have only that node, which saves a hash lookup. */
  private readonly firstNodes: Int32Array;
  private readonly firstEdges = new ChunkedWordArray();
  private readonly targets = new ChunkedWordArray();
  /** The graph step and the automaton transition of each edge. */
  private readonly steps = new ChunkedWordArray();
  private readonly transitions = new ChunkedWordArray();

  constructor(graph: StepGraph, automaton: Automaton) {
    this.graph = graph;
    this.automaton = automaton;
    this.firstNodes = new Int32Array(graph.count);
    for (let state = 0; state < graph.initialStates; state++) this.nodeOf(state, 0);
    this.initialNodes = this.count;
  }

  /** Throws a `LimitError` at a limit. */
  build(meter: Meter): void {
    for (let node = 0; node < this.count; node++) this.addEdges(node, meter);
    this.firstEdges.push(this.targets.length);
  }

  get count(): number {
    return this.nodes.count;
  }

  get bytes(): number {
    const { nodes, firstNodes, firstEdges, targets, steps, transitions, automaton } = this;
    const edges = firstEdges.bytes + targets.bytes + steps.bytes + transitions.bytes;
    return nodes.bytes + firstNodes.byteLength + edges + automaton.bytes;
  }

  stateOf(node: number): number {
    return this.wordOf(node, 0);
  }

  firstEdge(node: number): number {
    return this.firstEdges.at(node);
  }

  target(edge: number): number {
    return this.targets.at(edge);
  }

  postpones(edge: number, eventuality: bigint): boolean {
    const { postponed } = this.automaton.transitions[this.transitions.at(edge)] as Transition;
    return postponed === eventuality || (postponed !== 0n && (postponed & eventuality) !== 0n);
  }

  /** Evaluates a formula without temporal operators on an edge that leaves `node`. */
  satisfies(formula: Formula, node: number, edge: number): boolean {
    if (formula.kind === 'literal')
      return this.graph.isTrue(formula.atom, this.stateOf(node), this.steps.at(edge)) === formula.isTrue;
    const { kind, parts } = formula as Extract<Formula, { kind: 'and' | 'or' }>;
    const isTrue = (part: Formula): boolean => this.satisfies(part, node, edge);
    return kind === 'and' ? parts.every(isTrue) : parts.some(isTrue);
  }

  private wordOf(node: number, word: number): number {
    return this.nodes.chunkOf(node)[this.nodes.offsetOf(node) + word] as number;
  }

  private nodeOf(state: number, automatonState: number): number {
    const { nodes, pair, firstNodes } = this;
    const first = (firstNodes[state] as number) - 1;
    if (first >= 0 && this.wordOf(first, 1) === automatonState) return first;
    pair[0] = state;
    pair[1] = automatonState;
    const existing = first < 0 ? -1 : nodes.find(pair, 0);
    if (existing >= 0) return existing;
    if (first < 0) firstNodes[state] = nodes.count + 1;
    return nodes.insert(pair, 0);
  }

  private addEdges(node: number, meter: Meter): void {
    const { graph, automaton, targets, steps, transitions } = this;
    const state = this.stateOf(node);
    const automatonState = this.wordOf(node, 1);
    this.firstEdges.push(targets.length);
    for (let step = graph.firstStep(state); step < graph.firstStep(state + 1); step++) {
      const allowed = automaton.transitionsFrom(automatonState, (atom) => graph.isTrue(atom, state, step));
      meter.spend(WORK_PER_EDGE * (allowed.length + 1));
      for (const transition of allowed) {
        const { target } = automaton.transitions[transition] as Transition;
        targets.push(this.nodeOf(graph.target(step), target));
        steps.push(step);
        transitions.push(transition);
      }
    }
  }
}
