/**
 * Properties: what must always be true, what must come true, and what must be possible.
 *
 * `always` is judged on every step. A property states itself twice where that pays: `holds` looks at one moment alone,
 * or `step` at one change of one node, and can be used by any driver; `monitor` watches the changes as they come,
 * remembers, and may therefore see more (a leader of a term that is gone) and costs less. A complaint of `holds` or
 * `step` is a violation whatever happened before; a test compares them with the monitor.
 *
 * `sometimes` guards against vacuous runs: a property over leaders proves nothing where no leader was ever elected.
 * `eventually` is judged when the faults are over, the network is whole and the cluster was given time to settle.
 */
import type { NodeIndex } from '../../kernel/units.ts';
import type { Request, Response } from './request.ts';

/** One moment of a cluster. */
export interface ClusterView<State> {
  /** States by node; a node that is down keeps the one it had. */
  readonly states: readonly State[];
  /** Whether the node runs. */
  readonly up: readonly boolean[];
  /** What clients were told, in order; `redirect`s are not kept. */
  readonly answered: readonly Answered[];
}

export interface Answered {
  readonly request: Request;
  readonly response: Response;
  /** The node that answered. */
  readonly node: NodeIndex;
}

interface PropertyText {
  /** The paper's name: `election safety`. */
  readonly name: string;
  /** One sentence that says what it demands. */
  readonly statement: string;
  /** Id of its paper in the bibliography, where there is one. */
  readonly source?: string;
}

/** A check tells undefined when all is well, else in words which values broke the property. */
export type Complaint = string | undefined;

export interface Monitor<State> {
  /**
   * Which changes of a running node it looks at: all, unless it says so. Monitors with the same function are asked
   * once.
   */
  concerns?(this: void, before: State, after: State): boolean;
  /** A node's state changed. `before` is undefined when the node has just (re)started. */
  changed?(node: NodeIndex, before: State | undefined, after: State, view: ClusterView<State>): Complaint;
  /** A node answered a client. */
  answered?(answer: Answered, view: ClusterView<State>): Complaint;
}

/** Judges a change of one node's state while it runs, by the two states alone; a start is no change. */
type StepCheck<State> = (node: NodeIndex, before: State, after: State) => Complaint;

export interface AlwaysProperty<State> extends PropertyText {
  readonly kind: 'always';
  holds?(view: ClusterView<State>): Complaint;
  /** For what a single moment does not show, and yet needs no memory. */
  step?(node: NodeIndex, before: State, after: State): Complaint;
  /** A fresh monitor for one run. */
  monitor?(): Monitor<State>;
  /** Of a property about acknowledged writes: how many of them are lost at this moment. */
  countLost?(this: void, view: ClusterView<State>): number;
}

interface SometimesProperty<State> extends PropertyText {
  readonly kind: 'sometimes';
  /** Whether the moment is an example. */
  reached(view: ClusterView<State>): boolean;
}

export interface EventuallyProperty<State> extends PropertyText {
  readonly kind: 'eventually';
  /** Whether more has failed than the protocol is made for: then nothing need come true any more, progress included. */
  excuses?(view: ClusterView<State>): boolean;
  /** Undefined once it has come true. */
  holds(view: ClusterView<State>): Complaint;
}

export type Property<State> = AlwaysProperty<State> | SometimesProperty<State> | EventuallyProperty<State>;

/** A property that is judged on single steps, for drivers that watch changes and for those that look at steps. */
export function judgedOnSteps<State>(
  step: StepCheck<State>,
  concerns?: Monitor<State>['concerns'],
): Pick<AlwaysProperty<State>, 'step' | 'monitor'> {
  const monitor: Monitor<State> = {
    ...(concerns === undefined ? {} : { concerns }),
    changed: (node, before, after) => (before === undefined ? undefined : step(node, before, after)),
  };
  return { step, monitor: () => monitor };
}

type Judged<State> = Pick<AlwaysProperty<State>, 'holds' | 'monitor'>;

/**
 * A property that is stated once, for changes as they come. It judges a single moment too: as if all nodes had just
 * started, one after the other. The node with most of what `most` counts comes first, so that complaints set the others
 * against it.
 */
export function judgedOnChanges<State extends { readonly self: NodeIndex }>(
  begin: () => NonNullable<Monitor<State>['changed']>,
  most?: (state: State) => number,
): Judged<State> {
  return {
    holds: (view) => {
      const changed = begin();
      const states = most === undefined ? view.states : withMostFirst(view.states, most);
      return firstComplaint(states, (state) => changed(state.self, undefined, state, view));
    },
    monitor: () => ({ changed: begin() }),
  };
}

function withMostFirst<State>(states: readonly State[], most: (state: State) => number): readonly State[] {
  const first = states.reduce((best, state) => (most(state) > most(best) ? state : best));
  return [first, ...states.filter((state) => state !== first)];
}

/** A property that is stated once, for answers as they are given; it judges all those of a moment in their order. */
export function judgedOnAnswers<State>(begin: () => NonNullable<Monitor<State>['answered']>): Judged<State> {
  return {
    holds: (view) => {
      const answered = begin();
      return firstComplaint(view.answered, (answer) => answered(answer, view));
    },
    monitor: () => ({ answered: begin() }),
  };
}

/** `epochLed`: the term, view or epoch that a node leads; undefined where it leads none. */
export function oneLeaderPerEpoch<State extends { readonly self: NodeIndex }>(
  epochLed: (state: State) => number | undefined,
): Judged<State> {
  return judgedOnChanges(() => {
    const leaders = new Map<number, NodeIndex>();
    return (node, before, after) => {
      const epoch = epochLed(after);
      if (epoch === undefined || (before !== undefined && epochLed(before) === epoch)) return undefined;
      const leader = leaders.get(epoch) ?? node;
      leaders.set(epoch, node);
      return leader === node ? undefined : `n${leader + 1} and n${node + 1} both lead epoch ${epoch}`;
    };
  });
}

export function firstComplaint<Item>(items: Iterable<Item>, judge: (item: Item) => Complaint): Complaint {
  for (const item of items) {
    const complaint = judge(item);
    if (complaint !== undefined) return complaint;
  }
  return undefined;
}
