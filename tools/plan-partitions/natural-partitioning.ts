/**
 * Forms in which callers write nodes, keys and changes though the schema says otherwise, each with one possible
 * meaning: a number in quotes, one thing where there is a list of them, counts of requests by key. Everything else is
 * left as it is, for the schema to refuse.
 */
import * as z from 'zod';

/** `1,000` and `5 nodes` are numbers too. */
const COUNT = /^\s*(\d{1,3}(?:[, ]\d{3})+|\d{1,9})(?:\s+(?:nodes?|servers?|brokers?|shards?))?\s*$/i;
const NUMBER = /^\s*-?\d+(?:\.\d+)?(?:e\+?\d+)?\s*$/i;

/** Also in quotes. */
export const quoted = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => (typeof value === 'string' && NUMBER.test(value) ? Number(value) : value), schema);

/** Also a single name. */
export const oneOrMore = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => (typeof value === 'string' ? [value] : value), schema);

const NEW_NODES_MAX = 10_000;

/** Also a single name, or how many there are. */
export function naturalNewNodes(nodes: unknown): unknown {
  const isCount = typeof nodes === 'number' && Number.isInteger(nodes) && nodes > 0 && nodes <= NEW_NODES_MAX;
  if (isCount) return Array.from({ length: nodes }, (_, index) => `new-${index + 1}`);
  return typeof nodes === 'string' ? listed(nodes) : nodes;
}

/** Also "3" for a number of nodes, and "a,b,c". */
export function naturalNodes(nodes: unknown): unknown {
  if (typeof nodes !== 'string') return nodes;
  const [, count] = COUNT.exec(nodes) ?? [];
  if (count !== undefined) return Number(count.replaceAll(/[, ]/g, ''));
  return NUMBER.test(nodes) ? Number(nodes) : listed(nodes);
}

/**
 * A longer list than a call may have is not made: counts are scaled down to so many requests, and the rarest keys keep
 * one.
 */
const REQUESTS_MAX = 50_000;

/** Also a single key, and how often each was asked for: {"user:1": 5000, "user:2": 70}. */
export function naturalKeys(keys: unknown): unknown {
  if (typeof keys === 'string') return listInText(keys) ?? [keys];
  if (isScalar(keys)) return [keys];
  if (typeof keys !== 'object' || keys === null || Array.isArray(keys)) return keys;
  const counts = Object.entries(keys);
  const isCounted = counts.every(([, count]) => typeof count === 'number' && count > 0 && Number.isFinite(count));
  if (!isCounted || counts.length > REQUESTS_MAX) return keys;
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  const scale = Math.min(1, REQUESTS_MAX / total);
  return counts.flatMap(([key, count]) => new Array<string>(Math.max(1, Math.round(count * scale))).fill(key));
}

/** What else callers call them. */
const SCHEMES = {
  hash: ['hashing', 'consistent', 'consistent_hash', 'consistent_hashing'],
  range: ['ranges', 'key_range', 'range_based'],
  composite: ['tenant', 'tenants', 'tenant_aware', 'multi_tenant'],
};

export function naturalScheme(scheme: unknown): unknown {
  const name = typeof scheme === 'string' ? scheme.toLowerCase().replaceAll(/[\s-]+/g, '_') : '';
  return Object.entries(SCHEMES).find(([, others]) => others.includes(name))?.[0] ?? scheme;
}

const EXPONENTS = ['exponent', 'zipf', 's', 'skew', 'alpha', 'theta'];

/** "zipf", "uniform", an exponent alone, or one by another name. */
export function naturalDistribution(distribution: unknown): unknown {
  if (distribution === 'uniform') return { zipf_exponent: 0 };
  if (distribution === 'zipf') return { zipf_exponent: 1 };
  if (typeof distribution === 'number') return { zipf_exponent: distribution };
  if (typeof distribution !== 'object' || distribution === null) return distribution;
  const { type, ...members } = distribution as Record<string, unknown>;
  if (type !== undefined && type !== 'zipf') return distribution;
  return Object.fromEntries(
    Object.entries(members).map(([name, value]) => [EXPONENTS.includes(name) ? 'zipf_exponent' : name, value]),
  );
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number';
}

/** A list that was written as text. */
function listInText(text: string): unknown[] | undefined {
  if (!/^\s*\[.*\]\s*$/s.test(text)) return undefined;
  try {
    return JSON.parse(text) as unknown[];
  } catch {
    return undefined;
  }
}

/** Between commas or semicolons a name may have blanks; without any, blanks and line ends part the names. */
function listed(names: string): unknown[] {
  const list = listInText(names);
  if (list !== undefined) return list;
  return names
    .split(/[,;]/.test(names) ? /[,;\n]/ : /\s+/)
    .map((name) => name.trim())
    .filter((name) => name !== '');
}
