/** Links each span to its parent, and derives where its time went and whether it failed first. */
import { servicesOf } from '../service.ts';
import { FLAGS, type SpanColumns, type SpanTable } from './span-table.ts';

export interface Spans extends Omit<SpanColumns, 'key' | 'parentKey'> {
  readonly length: number;
  readonly texts: readonly string[];
  readonly traces: readonly string[];
  readonly rowOf: (key: number) => number;
  /** The services with spans, and the peers without any. */
  readonly services: readonly string[];
  readonly service: Uint16Array;
  /** -1 for a root, and for a span whose parent is missing. */
  readonly parent: Int32Array;
  /** The children of a span form a list, in the order of their starts. -1 ends it. */
  readonly firstChild: Int32Array;
  readonly nextSibling: Int32Array;
  /** The time that no child covers. For a call that has the callee's span, this is the time in transit. */
  readonly selfMs: Float32Array;
  /** The service that a span calls, or -1. */
  readonly callee: Int32Array;
}

export function linkSpans(table: SpanTable): Spans {
  const { length, texts, traces } = table;
  const { key, parentKey, ...columns } = table.columns;
  const sources = [...new Set(columns.source.subarray(0, length))];
  const names = servicesOf(sources.map((source) => texts[source] || '(unnamed)'));
  const services = [...new Set(names)];
  const serviceOfSource = new Map(sources.map((source, at) => [source, services.indexOf(names[at] as string)]));
  const service = columns.source.subarray(0, length).map((source) => serviceOfSource.get(source) as number);
  const parent = new Int32Array(length);
  for (let row = 0; row < length; row++) {
    const own = parentKey[row] as number;
    // The children of a shared span belong to its server's half.
    const shared = table.hasShared && own + 1 !== key[row] ? table.rowOf(own + 1) : -1;
    const found = shared >= 0 ? shared : table.rowOf(own);
    parent[row] = found === row ? -1 : found;
  }
  const tree = { ...columns, length, texts, traces, services, service, parent, ...childrenOf(parent, columns.startMs) };
  return { ...tree, rowOf: (each) => table.rowOf(each), selfMs: selfTimesOf(tree), callee: calleesOf(tree, services) };
}

type Tree = Omit<Spans, 'selfMs' | 'callee' | 'rowOf'>;

function childrenOf(parent: Int32Array, startMs: Float64Array): Pick<Spans, 'firstChild' | 'nextSibling'> {
  const firstChild = new Int32Array(parent.length).fill(-1);
  const nextSibling = new Int32Array(parent.length).fill(-1);
  const prepend = (child: number, row: number): void => {
    nextSibling[child] = firstChild[row] as number;
    firstChild[row] = child;
  };
  for (let row = parent.length - 1; row >= 0; row--)
    if ((parent[row] as number) >= 0) prepend(row, parent[row] as number);
  for (let row = 0; row < parent.length; row++) {
    if ((nextSibling[firstChild[row] as number] ?? -1) < 0) continue;
    const children = childrenAt({ firstChild, nextSibling }, row);
    firstChild[row] = -1;
    for (const child of children.sort((a, b) => (startMs[b] as number) - (startMs[a] as number))) prepend(child, row);
  }
  return { firstChild, nextSibling };
}

export function childrenAt(
  { firstChild, nextSibling }: Pick<Spans, 'firstChild' | 'nextSibling'>,
  row: number,
): number[] {
  const children: number[] = [];
  for (let child = firstChild[row] as number; child >= 0; child = nextSibling[child] as number) children.push(child);
  return children;
}

/** The clock of a child's host may differ, so the children are not clipped to their parent. */
function selfTimesOf({ length, firstChild, nextSibling, startMs, durationMs }: Tree): Float32Array {
  const selfMs = new Float32Array(length);
  for (let row = 0; row < length; row++) {
    let [coveredMs, untilMs] = [0, Number.NEGATIVE_INFINITY];
    for (let child = firstChild[row] as number; child >= 0; child = nextSibling[child] as number) {
      const fromMs = (startMs[child] as number) - (startMs[row] as number);
      const endMs = fromMs + (durationMs[child] as number);
      coveredMs += Math.max(0, endMs - Math.max(fromMs, untilMs));
      untilMs = Math.max(untilMs, endMs);
    }
    selfMs[row] = Math.max(0, (durationMs[row] as number) - coveredMs);
  }
  return selfMs;
}

/** A hung callee exports no span. The answered calls of the same operation to the same peer show who it is. */
function calleesOf(tree: Tree, services: string[]): Int32Array {
  const { length, firstChild, nextSibling, service, flags, operation, peer, texts } = tree;
  const callee = new Int32Array(length).fill(-1);
  const kindOf = (row: number): number =>
    ((service[row] as number) * 2 ** 16 + (operation[row] as number)) * 2 ** 16 + (peer[row] as number);
  const AMBIGUOUS = -1;
  const learned = new Map<number, number>();
  for (let row = 0; row < length; row++) {
    const child = firstChild[row] as number;
    if (child < 0 || (nextSibling[child] as number) >= 0 || service[child] === service[row]) continue;
    // Without a span for the call, the time of a server span is also its own work.
    if (((flags[row] as number) & FLAGS.server) !== 0) continue;
    callee[row] = service[child] as number;
    learned.set(
      kindOf(row),
      (learned.get(kindOf(row)) ?? service[child]) === service[child] ? (service[child] as number) : AMBIGUOUS,
    );
  }
  const numbers = new Map(services.map((name, index) => [name, index]));
  for (let row = 0; row < length; row++) {
    if ((firstChild[row] as number) >= 0 || ((flags[row] as number) & FLAGS.server) !== 0) continue;
    const known = learned.get(kindOf(row)) ?? AMBIGUOUS;
    const name = texts[peer[row] as number] as string;
    if (known === AMBIGUOUS && name !== '' && !numbers.has(name)) numbers.set(name, services.push(name) - 1);
    const found = known === AMBIGUOUS ? (numbers.get(name) ?? -1) : known;
    if (found !== service[row]) callee[row] = found;
  }
  return callee;
}

export function hasFailed({ flags }: Spans, row: number): boolean {
  return ((flags[row] as number) & FLAGS.failed) !== 0;
}

export function failsFirst(spans: Spans, row: number): boolean {
  return hasFailed(spans, row) && !childrenAt(spans, row).some((child) => hasFailed(spans, child));
}

/**
 * Returns the service to which the span is a request, or -1. A call and its server span are one request, which the server
 * span stands for.
 */
export function requestedService({ parent, service, callee, firstChild, flags }: Spans, row: number): number {
  if ((callee[row] as number) >= 0 && (firstChild[row] as number) < 0) return callee[row] as number;
  const above = parent[row] as number;
  const isEntry = above < 0 || service[above] !== service[row];
  return isEntry && ((flags[row] as number) & FLAGS.client) === 0 ? (service[row] as number) : -1;
}
