/**
 * Reduces a result to the facts that a program relies on: verdicts, codes, names, booleans and numbers. Prose and
 * diagrams are omitted, and lists are truncated.
 */

export type Fact = string | number | boolean | null | readonly Fact[] | { readonly [name: string]: Fact };

/** Fields with prose or with metadata about the computation. */
const IGNORED_FIELDS: ReadonlySet<string> = new Set([
  'evidence',
  'assumptions',
  'references',
  'next_steps',
  'reproduce',
  'run',
  'certificate',
  'bytes',
]);

const ITEMS_MAX = 1;
const NAME = /^[\w.:/@+-]{0,39}\w$/;
/** Hashes may cover prose, which can be reworded. */
const FINGERPRINT = /^[0-9a-f]{8,}$/;
const DIGITS = 5;
/** Larger than the rounding error, and much smaller than a change of unit. Counts must match almost exactly. */
const TOLERANCE = 1e-3;
const TOLERANCE_OF_COUNTS = 1e-12;

/** Returns undefined if the value contains only prose. */
export function factsOf(value: unknown): Fact | undefined {
  if (typeof value === 'number') {
    // An integer is compared as a count, so rounding must not produce one.
    const rounded = Number(value.toPrecision(DIGITS));
    return Number.isInteger(value) || Number.isInteger(rounded) ? value : rounded;
  }
  if (typeof value === 'string') return NAME.test(value) && !FINGERPRINT.test(value) ? value : undefined;
  if (typeof value !== 'object' || value === null) return value as boolean | null | undefined;
  if (Array.isArray(value)) {
    const items = value
      .slice(0, ITEMS_MAX)
      .map(factsOf)
      .filter((item) => item !== undefined);
    return items.length === 0 ? undefined : items;
  }
  const fields = Object.entries(value).flatMap(([name, field]) => {
    const fact = IGNORED_FIELDS.has(name) ? undefined : factsOf(field);
    return fact === undefined ? [] : [[name, fact]];
  });
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}

/**
 * One line for each recorded fact that `result` does not contain. Lists may gain items at any position.
 */
export function factChanges(recorded: Fact, result: unknown, path: string): string[] {
  if (typeof recorded !== 'object' || recorded === null) {
    return isSame(recorded, result) ? [] : [`${path}: was ${format(recorded)}, is ${format(result)}`];
  }
  if (typeof result !== 'object' || result === null) return [`${path}: was ${format(recorded)}, is ${format(result)}`];
  if (!Array.isArray(recorded)) {
    return Object.entries(recorded).flatMap(([name, fact]) =>
      factChanges(fact, (result as Readonly<Record<string, unknown>>)[name], `${path}.${name}`),
    );
  }
  let next = 0;
  return (recorded as readonly Fact[]).flatMap((fact, index) => {
    const changes = Object.values(result)
      .slice(next)
      .map((item) => factChanges(fact, item, `${path}[${index}]`));
    const found = changes.findIndex((each) => each.length === 0);
    next += found + 1;
    return found === -1 ? (changes[0] ?? [`${path}[${index}]: is gone`]) : [];
  });
}

function isSame(recorded: Fact, result: unknown): boolean {
  if (typeof recorded !== 'number' || typeof result !== 'number') return recorded === result;
  const tolerance = Number.isInteger(recorded) ? TOLERANCE_OF_COUNTS : TOLERANCE;
  return Math.abs(recorded - result) <= tolerance * Math.abs(recorded);
}

function format(value: unknown): string {
  return value === undefined ? 'gone' : JSON.stringify(value).slice(0, 80);
}
