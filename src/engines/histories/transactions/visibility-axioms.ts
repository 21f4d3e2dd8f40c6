/**
 * Checks read committed, read atomic and causal consistency as axioms on a commit order (Biswas and Enea, OOPSLA 2019),
 * in polynomial time following AWDIT (Møldrup and Pavlogiannis, PLDI 2025). If T3 reads a key from T1 while T2, which
 * also writes that key, is visible to T3, then T2 must commit before T1. The history satisfies the axiom if and only if
 * these edges and the known edges are acyclic.
 *
 * The transactions visible to T3, and the cost:
 * - read committed: those that T3 read from earlier; O(n^1.5).
 * - read atomic: all that T3 reads from, and its session predecessors; O(n^1.5).
 * - causal: the transitive closure of those; O(n · sessions).
 */
import type { Budget } from '../../../kernel/budget.ts';
import { bisect } from '../bisect.ts';
import { EdgeList, INFERRED, PROCESS, rowsOf, WR, WW } from './edge-list.ts';
import { INITIAL, type Observations } from './observations.ts';
import { type Components, strongComponents } from './strong-components.ts';

export type VisibilityAxiom = 'read-committed' | 'read-atomic' | 'causal';

export interface VisibilityVerdict {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** The forced commit order, present if it is cyclic. */
  readonly edges?: EdgeList;
  readonly components?: Components;
  /** The read behind each INFERRED edge, indexed by the edge's label. */
  readonly causes: readonly Cause[];
  /** A transaction that read the initial state of a key although a write to that key was visible to it. */
  readonly stale?: Cause & { readonly writer: number };
  readonly unknownBecause?: string;
}

export interface Cause {
  readonly reader: number;
  readonly key: number;
}

interface Context {
  readonly observations: Observations;
  readonly forced: EdgeList;
  readonly causes: Cause[];
  readonly budget: Budget;
  stale?: Cause & { readonly writer: number };
  /** The keys that each transaction writes. */
  readonly keysWritten: readonly (readonly number[])[];
  readonly writes: ReadonlySet<number>;
  readonly readStarts: Int32Array;
}

const CLOCK_ENTRIES_MAX = 64_000_000;

export function checkVisibility(
  axiom: VisibilityAxiom,
  observations: Observations,
  withSessions: boolean,
  budget: Budget,
): VisibilityVerdict {
  const context = createContext(observations, withSessions, budget);
  const { table } = observations;
  const before = strongComponents(context.forced, rowsOf(context.forced, table.size, WR | PROCESS));
  if (before.cyclic.length > 0) return { verdict: 'violated', edges: context.forced, components: before, causes: [] };
  const failure = addForcedEdges(context, axiom, withSessions, before);
  if (context.stale !== undefined) return { verdict: 'violated', causes: [], stale: context.stale };
  // A cycle among some of the edges is a violation too.
  const components = strongComponents(context.forced, rowsOf(context.forced, table.size, ~0));
  if (components.cyclic.length > 0)
    return { verdict: 'violated', edges: context.forced, components, causes: context.causes };
  return failure === undefined
    ? { verdict: 'holds', causes: [] }
    : { verdict: 'unknown', causes: [], unknownBecause: failure };
}

function addForcedEdges(
  context: Context,
  axiom: VisibilityAxiom,
  withSessions: boolean,
  order: Components,
): string | undefined {
  if (axiom === 'causal') return forceCausal(context, order);
  for (let t = 0; t < context.observations.table.size; t++) {
    if (!context.budget.spend(1 + (context.readStarts[t + 1] as number) - (context.readStarts[t] as number)))
      return context.budget.exhausted?.reason;
    if (axiom === 'read-committed') forceByEarlierReads(context, t);
    else forceBySources(context, t);
  }
  if (axiom === 'read-atomic' && withSessions) forceBySessions(context);
  return undefined;
}

function createContext(observations: Observations, withSessions: boolean, budget: Budget): Context {
  const { table, committed, edges, readBy } = observations;
  const forced = new EdgeList();
  for (let e = 0; e < edges.count; e++) {
    const kind = edges.kind[e] as number;
    if (kind & (WW | WR)) forced.add(edges.from[e] as number, edges.to[e] as number, kind, edges.label[e] as number);
  }
  if (withSessions) for (const session of sessionsOf(observations)) addSessionEdges(session, forced);
  const keysWritten: number[][] = [];
  const writes = new Set<number>();
  for (let t = 0; t < table.size; t++) {
    const keys: number[] = [];
    for (let at = table.starts[t] as number; at < (table.starts[t + 1] as number); at++) {
      const version = table.versionAt[at] as number;
      if (!committed[t] || version < 0 || table.superseded[version]) continue;
      keys.push(table.keyAt[at] as number);
      writes.add(t * table.keys.length + (table.keyAt[at] as number));
    }
    keysWritten.push(keys);
  }
  const readStarts = new Int32Array(table.size + 1);
  for (let t = 0, read = 0; t < table.size; t++) {
    while (read < readBy.length && (readBy[read] as number) <= t) read++;
    readStarts[t + 1] = read;
  }
  return { observations, forced, causes: [], budget, keysWritten, writes, readStarts };
}

export function sessionsOf({ table, committed }: Observations): number[][] {
  const sessions: number[][] = table.history.processes.map(() => []);
  for (let t = 0; t < table.size; t++) {
    if (committed[t]) sessions[table.history.operations[t]?.process ?? 0]?.push(t);
  }
  return sessions;
}

function addSessionEdges(session: readonly number[], edges: EdgeList): void {
  for (let index = 1; index < session.length; index++) {
    edges.add(session[index - 1] as number, session[index] as number, PROCESS, -1);
  }
}

function sourceOf({ observations }: Context, read: number): number {
  const version = observations.readVersion[read] as number;
  return version === INITIAL ? INITIAL : (observations.table.versionWriter[version] as number);
}

function isWriter(context: Context, t: number, key: number): boolean {
  return context.writes.has(t * context.observations.table.keys.length + key);
}

/** Applies the axiom: `reader` reads `key` from `source` while `visible` also writes it. */
function requireOrder(context: Context, visible: number, source: number, reader: number, key: number): void {
  if (visible === source || visible === reader) return;
  if (source === INITIAL) {
    context.stale ??= { reader, key, writer: visible };
    return;
  }
  context.forced.add(visible, source, INFERRED, context.causes.length);
  context.causes.push({ reader, key });
}

function forceByEarlierReads(context: Context, t: number): void {
  const { readKey } = context.observations;
  const sources: number[] = [];
  for (let read = context.readStarts[t] as number; read < (context.readStarts[t + 1] as number); read++) {
    const key = readKey[read] as number;
    const source = sourceOf(context, read);
    for (const visible of sources) if (isWriter(context, visible, key)) requireOrder(context, visible, source, t, key);
    if (source !== INITIAL && !sources.includes(source)) sources.push(source);
  }
}

/** Iterates over the smaller of the source's keys and the reader's keys, which gives the n^1.5 bound. */
function forceBySources(context: Context, t: number): void {
  const { readKey } = context.observations;
  const from = context.readStarts[t] as number;
  const to = context.readStarts[t + 1] as number;
  const sources = new Set<number>();
  const readsOf = new Map<number, number[]>();
  for (let read = from; read < to; read++) {
    const source = sourceOf(context, read);
    if (source !== INITIAL) sources.add(source);
    const existing = readsOf.get(readKey[read] as number);
    if (existing === undefined) readsOf.set(readKey[read] as number, [read]);
    else existing.push(read);
  }
  for (const visible of sources) {
    const keys = context.keysWritten[visible] ?? [];
    const candidates = keys.length < readsOf.size ? keys : readsOf.keys();
    for (const key of candidates) {
      if (!isWriter(context, visible, key)) continue;
      for (const read of readsOf.get(key) ?? []) requireOrder(context, visible, sourceOf(context, read), t, key);
    }
  }
}

/** Only the session's last write of a key matters, since earlier writes commit before it. */
function forceBySessions(context: Context): void {
  const { table, readKey } = context.observations;
  const last = new Int32Array(table.keys.length).fill(-1);
  for (const session of sessionsOf(context.observations)) {
    for (const t of session) {
      for (let read = context.readStarts[t] as number; read < (context.readStarts[t + 1] as number); read++) {
        const key = readKey[read] as number;
        const visible = last[key] as number;
        if (visible >= 0) requireOrder(context, visible, sourceOf(context, read), t, key);
      }
      for (const key of context.keysWritten[t] ?? []) last[key] = t;
    }
    for (const t of session) for (const key of context.keysWritten[t] ?? []) last[key] = -1;
  }
}

/** Uses vector clocks: for each transaction, the number of transactions of each session in its causal past. */
function forceCausal(context: Context, order: Components): string | undefined {
  const { table, committed, readKey } = context.observations;
  const sessions = sessionsOf(context.observations).filter((session) => session.length > 0);
  const width = sessions.length;
  if (table.size * width > CLOCK_ENTRIES_MAX) {
    // Causal consistency implies read atomic, which needs no clocks.
    addForcedEdges(context, 'read-atomic', true, order);
    return `${table.size} transactions in ${width} sessions are too many for vector clocks`;
  }
  const sessionOf = new Int32Array(table.size).fill(-1);
  const positionOf = new Int32Array(table.size);
  sessions.forEach((session, s) => {
    session.forEach((t, position) => {
      sessionOf[t] = s;
      positionOf[t] = position;
    });
  });
  const writers = writersBySession(context, sessions, width);
  const clocks = new Int32Array(table.size * width);
  for (const t of committedInTopologicalOrder(order, committed)) {
    const s = sessionOf[t] as number;
    const own = t * width;
    const before = sessions[s]?.[(positionOf[t] as number) - 1];
    if (before !== undefined) mergeClock(clocks, own, before * width, width);
    clocks[own + s] = positionOf[t] as number;
    const first = context.readStarts[t] as number;
    const end = context.readStarts[t + 1] as number;
    for (let read = first; read < end; read++) {
      const source = sourceOf(context, read);
      if (source === INITIAL || source === t) continue;
      mergeClock(clocks, own, source * width, width);
      const sourceEntry = own + (sessionOf[source] as number);
      clocks[sourceEntry] = Math.max(clocks[sourceEntry] as number, (positionOf[source] as number) + 1);
    }
    if (!context.budget.spend(1 + (end - first) * width)) return context.budget.exhausted?.reason;
    for (let read = first; read < end; read++) {
      const key = readKey[read] as number;
      const source = sourceOf(context, read);
      for (const { session, positions } of writers[key] ?? []) {
        const bound = clocks[own + session] as number;
        const visible = positions[bisect(positions.length, (position) => (positions[position] as number) < bound) - 1];
        if (visible !== undefined) requireOrder(context, sessions[session]?.[visible] as number, source, t, key);
      }
    }
  }
  return undefined;
}

function mergeClock(clocks: Int32Array, own: number, other: number, width: number): void {
  for (let s = 0; s < width; s++) {
    if ((clocks[other + s] as number) > (clocks[own + s] as number)) clocks[own + s] = clocks[other + s] as number;
  }
}

interface SessionWriters {
  readonly session: number;
  /** Positions within the session, ascending. */
  readonly positions: number[];
}

function writersBySession(
  context: Context,
  sessions: readonly (readonly number[])[],
  width: number,
): SessionWriters[][] {
  const writers: SessionWriters[][] = context.observations.table.keys.map(() => []);
  for (let session = 0; session < width; session++) {
    sessions[session]?.forEach((t, position) => {
      for (const key of context.keysWritten[t] ?? []) {
        const list = writers[key];
        const last = list?.[list.length - 1];
        if (last?.session === session) last.positions.push(position);
        else list?.push({ session, positions: [position] });
      }
    });
  }
  return writers;
}

/** In an acyclic graph each node is its own component, numbered in reverse topological order. */
function committedInTopologicalOrder(order: Components, committed: Uint8Array): Int32Array {
  const at = new Int32Array(order.count).fill(-1);
  for (let t = 0; t < order.of.length; t++) if (committed[t]) at[order.count - 1 - (order.of[t] as number)] = t;
  return at.filter((t) => t >= 0);
}
