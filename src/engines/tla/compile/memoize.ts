/**
 * Memoization of expressions. States share most of their values, so an expression often sees the same inputs. An
 * expression that reads few slots and contains a loop gets a direct-mapped cache. The cache is bypassed for a while
 * whenever its hits save less work than its lookups cost.
 */
import type { Expression } from '../syntax/syntax-tree.ts';
import type { Meter } from '../values/meter.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { js, jsBlock } from './code.ts';
import type { Machine } from './machine.ts';

const SLOTS_MAX = 4;
const CACHE_BITS = 12;
/** Most expressions are evaluated too rarely to be worth the memory of a table. */
const CALLS_BEFORE_CACHING = 16;
const LOOKUPS_PER_REVIEW = 8192;
const BYPASSED_CALLS = 64 * LOOKUPS_PER_REVIEW;
/** The cost of a lookup, in the meter's units of work. */
const WORK_PER_LOOKUP = 2;

const COSTLY: ReadonlySet<Expression['kind']> = new Set([
  'filter',
  'map',
  'choose',
  'function',
  'quantified',
  'except',
]);
const COSTLY_OPERATORS: ReadonlySet<string> = new Set(['SUBSET', 'UNION', '\\cup', '\\cap', '\\']);

/** Adds a cache if the expression iterates over a set and reads few enough slots to form a key. */
export function memoizeLoop<Result extends number | boolean>(
  machine: Machine,
  expression: Expression,
  reads: ReadonlySet<number>,
  evaluate: () => Result,
): () => Result {
  const isCostly = 'operator' in expression ? COSTLY_OPERATORS.has(expression.operator) : COSTLY.has(expression.kind);
  return isCostly ? memoize(machine, reads, evaluate) : evaluate;
}

/** Adds a cache if `reads` can form a key. */
export function memoize<Result extends number | boolean>(
  { slots, store }: Machine,
  reads: ReadonlySet<number>,
  evaluate: () => Result,
): () => Result {
  if (reads.size === 0 || reads.size > SLOTS_MAX || [...reads].some((slot) => slot < 0)) return evaluate;
  const [first = 0, second = first, third = first, fourth = first] = reads;
  const cache = new ExpressionCache(store.meter);
  store.onRelease(() => cache.clear());
  const cached = jsBlock<Result>`
    const a = ${slots}[${first}], b = ${slots}[${second}], c = ${slots}[${third}], d = ${slots}[${fourth}];
    const found = ${cache}.find(a, b, c, d);
    if (found !== undefined) return found;
    const work = ${store.meter}.work;
    return ${cache}.insert(a, b, c, d, ${evaluate}(), work);`;
  return js`${cache}.bypassed > 0 ? (${cache}.bypassed--, ${evaluate}()) : ${cached}()`;
}

const NO_KEYS = new Int32Array(0);

class ExpressionCache {
  /** The number of calls that will skip the cache. */
  bypassed = CALLS_BEFORE_CACHING;
  private readonly meter: Meter;
  private keys = NO_KEYS;
  private results: (number | boolean | undefined)[] = [];
  private lookups = 0;
  private misses = 0;
  private missedWork = 0;

  constructor(meter: Meter) {
    this.meter = meter;
  }

  find(a: number, b: number, c: number, d: number): number | boolean | undefined {
    if (this.keys === NO_KEYS) this.allocate();
    this.lookups += 1;
    const { keys } = this;
    const bucket = bucketOf(a, b, c, d);
    const at = SLOTS_MAX * bucket;
    const isHit = keys[at] === a && keys[at + 1] === b && keys[at + 2] === c && keys[at + 3] === d;
    return isHit ? this.results[bucket] : undefined;
  }

  /** Returns `result`. `workBefore` is the meter's reading before the evaluation. */
  insert(a: number, b: number, c: number, d: number, result: number | boolean, workBefore: number): number | boolean {
    const { keys } = this;
    const bucket = bucketOf(a, b, c, d);
    const at = SLOTS_MAX * bucket;
    keys[at] = a;
    keys[at + 1] = b;
    keys[at + 2] = c;
    keys[at + 3] = d;
    this.results[bucket] = result;
    this.misses += 1;
    this.missedWork += this.meter.work - workBefore + 1;
    if (this.lookups >= LOOKUPS_PER_REVIEW) this.review();
    return result;
  }

  clear(): void {
    this.keys.fill(NO_VALUE);
  }

  private allocate(): void {
    this.keys = new Int32Array(SLOTS_MAX << CACHE_BITS).fill(NO_VALUE);
    this.results = new Array<undefined>(1 << CACHE_BITS).fill(undefined);
  }

  private review(): void {
    const { lookups, misses, missedWork } = this;
    const savedWork = ((lookups - misses) * missedWork) / misses;
    if (savedWork < (lookups + misses) * WORK_PER_LOOKUP) this.bypassed = BYPASSED_CALLS;
    this.lookups = 0;
    this.misses = 0;
    this.missedWork = 0;
  }
}

function bucketOf(a: number, b: number, c: number, d: number): number {
  const hash =
    Math.imul(a, 0x9e3779b1) + Math.imul(b, 0x85ebca6b) + Math.imul(c, 0xc2b2ae35) + Math.imul(d, 0x27d4eb2f);
  return Math.imul(hash ^ (hash >>> 15), 0x9e3779b1) >>> (32 - CACHE_BITS);
}
