/** Explains a cycle by giving, for each edge, the observation that orders its two transactions. */
import { capitalize } from '../../../kernel/format.ts';
import { bisect } from '../bisect.ts';
import { type Anomaly, type EdgeKind, type ExplainedEdge, show } from './anomaly.ts';
import { type EdgeList, INFERRED, PROCESS, REALTIME, RW, WR, WW } from './edge-list.ts';
import { INITIAL, type Observations } from './observations.ts';
import { type TransactionTable, writtenValue } from './transaction-table.ts';

/** One edge of a cycle between transactions, with barriers removed. */
export interface Step {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly label: number;
}

/** Converts a cycle to steps between transactions. A path through barriers becomes one real-time step. */
export function stepsOf(list: EdgeList, edges: readonly number[], transactions: number): Step[] {
  const steps: Step[] = [];
  let start = -1;
  for (const e of edges) {
    const from = list.from[e] as number;
    const to = list.to[e] as number;
    if (from < transactions) start = from;
    if (to < transactions)
      steps.push({ from: start, to, kind: list.kind[e] as number, label: list.label[e] as number });
  }
  return steps;
}

/** Explains an inferred edge between the transactions named `a` and `b`. */
export type InferredReason = (step: Step, a: string, b: string) => string;

export function explainCycle(
  observations: Observations,
  steps: readonly Step[],
  inferred: InferredReason = () => 'the order was inferred',
): Omit<Anomaly, 'type'> {
  const transactions = steps.map(({ from }) => from);
  const names = new Map<number, string>();
  for (const t of transactions) if (!names.has(t)) names.set(t, `T${names.size + 1}`);
  const cycle = steps.map((step, index): ExplainedEdge => {
    const a = names.get(step.from) ?? '';
    const b = names.get(step.to) ?? '';
    const reason = step.kind & INFERRED ? inferred(step, a, b) : explainEdge(observations, step, a, b);
    const but = index === steps.length - 1 ? 'but ' : '';
    const kind = KIND_NAMES.get(step.kind) ?? 'inferred';
    return { from: step.from, to: step.to, kind, reason: `${but}${a} < ${b}, because ${reason}` };
  });
  const pattern = patternOf(steps);
  return {
    ...(pattern === undefined ? {} : { pattern }),
    transactions: [...names.keys()],
    cycle,
    text: `${cycle.map(({ reason }) => capitalize(reason)).join('. ')}. This is a contradiction`,
  };
}

function patternOf(steps: readonly Step[]): 'write-skew' | 'long-fork' | undefined {
  const kinds = steps.map(({ kind }) => kind);
  if (kinds.length === 2 && kinds.every((kind) => kind === RW)) return 'write-skew';
  const alternates = kinds.length === 4 && kinds.every((kind, index) => kind === (index % 2 === 0 ? RW : WR));
  return alternates ? 'long-fork' : undefined;
}

const KIND_NAMES: ReadonlyMap<number, EdgeKind> = new Map([
  [WW, 'ww'],
  [WR, 'wr'],
  [RW, 'rw'],
  [PROCESS, 'process'],
  [REALTIME, 'realtime'],
]);

function explainEdge(observations: Observations, { from, to, kind, label }: Step, a: string, b: string): string {
  const { table } = observations;
  const { operations, processes } = table.history;
  if (kind === PROCESS) return `process ${processes[operations[from]?.process ?? 0]} ran ${a} before ${b}`;
  if (kind === REALTIME) {
    return `${a} completed at event ${operations[from]?.completed}, before ${b} was invoked at event ${operations[to]?.invoked}`;
  }
  const key = table.versionKey[label] ?? 0;
  const write = describeWrite(table, label);
  if (kind === WR) return `${b} observed ${a}'s ${write}`;
  if (kind === RW) return `${a} ${describeRead(observations, from, key)} and did not observe ${b}'s ${write}`;
  const before = installedBy(table, from, key);
  return `${b}'s ${write} came after ${a}'s ${before === undefined ? 'write' : describeWrite(table, before)}`;
}

/** `append of 1 to key y`, `write of x = 1`. */
export function describeWrite(table: TransactionTable, version: number): string {
  const key = show(table.keys[table.versionKey[version] ?? 0] ?? null);
  const value = show(writtenValue(table, version));
  return table.workload === 'list-append' ? `append of ${value} to key ${key}` : `write of ${key} = ${value}`;
}

function describeRead(observations: Observations, reader: number, key: number): string {
  const { table } = observations;
  const name = show(table.keys[key] ?? null);
  const seen = versionRead(observations, reader, key);
  if (seen === undefined || seen === INITIAL) return `observed the initial state of key ${name}`;
  const value = writtenValue(table, seen);
  return table.workload === 'list-append'
    ? `observed key ${name} up to ${show(value)}`
    : `read ${name} = ${show(value)}`;
}

/** Reads are sorted by transaction, which allows binary search. */
function versionRead(observations: Observations, reader: number, key: number): number | undefined {
  const { readBy, readKey, readVersion } = observations;
  const first = bisect(readBy.length, (read) => (readBy[read] as number) < reader);
  for (let r = first; readBy[r] === reader; r++) if (readKey[r] === key) return readVersion[r];
  return undefined;
}

export function installedBy(table: TransactionTable, writer: number, key: number): number | undefined {
  for (let at = (table.starts[writer + 1] as number) - 1; at >= (table.starts[writer] as number); at--) {
    const version = table.versionAt[at] as number;
    if (version >= 0 && table.keyAt[at] === key) return version;
  }
  return undefined;
}
