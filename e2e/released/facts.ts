/**
 * Answers reduced to what a program uses: verdicts, codes, names, truth values and figures. Sentences and drawings are
 * left out, and of long lists all but the beginning.
 */

export type Fact = string | number | boolean | null | readonly Fact[] | { readonly [name: string]: Fact };

/** Written for readers, or about the computation and not its subject. */
const TOLD: ReadonlySet<string> = new Set([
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
/** Of texts, which may be reworded. */
const FINGERPRINT = /^[0-9a-f]{8,}$/;
const DIGITS = 5;
/** Above what is lost to rounding, and far below a change of unit. Counts are exact, but for how a machine computes. */
const TOLERANCE = 1e-3;
const TOLERANCE_OF_COUNTS = 1e-12;

/** Undefined where there is nothing but text. */
export function factsOf(value: unknown): Fact | undefined {
  if (typeof value === 'number') return Number.isInteger(value) ? value : Number(value.toPrecision(DIGITS));
  if (typeof value === 'string') return NAME.test(value) && !FINGERPRINT.test(value) ? value : undefined;
  if (typeof value !== 'object' || value === null) return value as boolean | null | undefined;
  if (Array.isArray(value)) {
    const items = value
      .slice(0, ITEMS_MAX)
      .map(factsOf)
      .filter((item) => item !== undefined);
    return items.length === 0 ? undefined : items;
  }
  const members = Object.entries(value).flatMap(([name, member]) => {
    const fact = TOLD.has(name) ? undefined : factsOf(member);
    return fact === undefined ? [] : [[name, fact]];
  });
  return members.length === 0 ? undefined : Object.fromEntries(members);
}

/**
 * One line for each recorded fact that `answer` does not contain. Lists may have got more items, in between as well.
 */
export function factChanges(recorded: Fact, answer: unknown, path: string): string[] {
  if (typeof recorded !== 'object' || recorded === null) {
    return isSame(recorded, answer) ? [] : [`${path}: was ${shown(recorded)}, is ${shown(answer)}`];
  }
  if (typeof answer !== 'object' || answer === null) return [`${path}: was ${shown(recorded)}, is ${shown(answer)}`];
  if (!Array.isArray(recorded)) {
    return Object.entries(recorded).flatMap(([name, fact]) =>
      factChanges(fact, (answer as Readonly<Record<string, unknown>>)[name], `${path}.${name}`),
    );
  }
  let next = 0;
  return (recorded as readonly Fact[]).flatMap((fact, index) => {
    const changes = Object.values(answer)
      .slice(next)
      .map((item) => factChanges(fact, item, `${path}[${index}]`));
    const found = changes.findIndex((each) => each.length === 0);
    next += found + 1;
    return found === -1 ? (changes[0] ?? [`${path}[${index}]: is gone`]) : [];
  });
}

function isSame(recorded: Fact, answer: unknown): boolean {
  if (typeof recorded !== 'number' || typeof answer !== 'number') return recorded === answer;
  const tolerance = Number.isInteger(recorded) ? TOLERANCE_OF_COUNTS : TOLERANCE;
  return Math.abs(recorded - answer) <= tolerance * Math.abs(recorded);
}

function shown(value: unknown): string {
  return value === undefined ? 'gone' : JSON.stringify(value).slice(0, 80);
}
