/**
 * Puts the translation of a module's algorithm among its units. A translation that already stands between BEGIN and END
 * TRANSLATION counts as long as it is that of the algorithm; if the algorithm has changed since, it is replaced.
 */
import { type Problem, ProblemError } from '../syntax/problem.ts';
import type { Source } from '../syntax/source.ts';
import type { Expression, Module, Unit } from '../syntax/syntax-tree.ts';
import { addLabels, type Labelled } from './add-labels.ts';
import { expandMacros } from './expand-macros.ts';
import { renamed } from './map-expressions.ts';
import { type FoundAlgorithm, parseAlgorithm } from './parse-algorithm.ts';
import { translateAlgorithm } from './translate-algorithm.ts';
import { withUniqueNames } from './unique-names.ts';

export interface TranslatedModule {
  readonly module: Module;
  /** Units that no text has as such, and where they belong. */
  readonly inserted: { readonly units: readonly Unit[]; readonly place: number } | undefined;
  /** What keeps the algorithm from being translated. */
  readonly problems: readonly Problem[];
  /** Names that the translation would define, if there is none. */
  readonly unread: readonly string[];
  /** Labels that were added. */
  readonly notes: readonly Problem[];
  /** Says that the translation in the text was ignored, or that the algorithm was. */
  readonly warnings: readonly Problem[];
}

const NOTHING_DONE: Omit<TranslatedModule, 'module'> = {
  inserted: undefined,
  problems: [],
  unread: [],
  notes: [],
  warnings: [],
};

interface Region {
  readonly start: number;
  readonly end: number;
}

export function translateModule(module: Module, source: Source): TranslatedModule {
  const region = findRegion(source.text);
  const old =
    region === undefined ? [] : module.units.filter(({ at }) => at.start > region.start && at.start < region.end);
  try {
    const found = parseAlgorithm(source);
    return found === undefined ? { module, ...NOTHING_DONE } : insert(module, found, region, old);
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const { problem } = error;
    if (old.length === 0) return { module, ...NOTHING_DONE, problems: [problem], unread: namesFrom(source.text) };
    const message = `the PlusCal algorithm was ignored because it cannot be parsed (${problem.message}); the translation in the file was checked instead`;
    return { module, ...NOTHING_DONE, warnings: [{ ...problem, message }] };
  }
}

const TRANSLATED = ['pc', 'stack', 'vars', 'ProcSet', 'Init', 'Next', 'Spec', 'Terminating', 'Termination'];

/** Every word of the algorithm may name a variable or a step. */
function namesFrom(text: string): string[] {
  const algorithm = text.slice(Math.max(0, text.search(/--(?:fair[ \t]+)?algorithm/)));
  return [...TRANSLATED, ...(algorithm.match(/[A-Za-z_]\w*/g) ?? [])];
}

function findRegion(text: string): Region | undefined {
  const start = text.search(/\\\*+ *BEGIN TRANSLATION/);
  const end = text.search(/\\\*+ *END TRANSLATION/);
  return start === -1 || end < start ? undefined : { start, end };
}

function insert(
  module: Module,
  { algorithm, end }: FoundAlgorithm,
  region: Region | undefined,
  old: readonly Unit[],
): TranslatedModule {
  const labelled = addLabels(expandMacros(algorithm));
  const units = translateAlgorithm(withUniqueNames(labelled.algorithm));
  const changed = old.length === 0 ? [] : differences(units, old);
  if (old.length > 0 && changed.length === 0) return { module, ...NOTHING_DONE };
  const others = module.units.filter((unit) => !old.includes(unit));
  const place = region?.start ?? end;
  const after = others.findIndex(({ at }) => at.start > place);
  const index = after === -1 ? others.length : after;
  const message = `the translation in the file was ignored because it differs from the PlusCal algorithm in ${changed.slice(0, 5).join(', ')}; to check the translation instead, remove the algorithm`;
  return {
    ...NOTHING_DONE,
    module: { ...module, units: others.toSpliced(index, 0, ...units) },
    inserted: { units, place },
    notes: notesOn(labelled),
    warnings: changed.length === 0 ? [] : [{ at: algorithm.at, message }],
  };
}

function notesOn({ added }: Labelled): Problem[] {
  return added.map(({ name, statement }) => ({
    at: statement.at,
    message: `a new step begins here, so the label ${name} was added`,
  }));
}

const IGNORED: ReadonlySet<string> = new Set(['at', 'to', 'level', 'isRecursive', 'local', 'labels']);

/**
 * Names of definitions in `ours` that `theirs` lacks or defines otherwise. Versions of the translator differ in the
 * order of variables and in how they group and write things; none of that counts.
 */
export function differences(ours: readonly Unit[], theirs: readonly Unit[]): string[] {
  const shapes = new Set(theirs.map(shapeOf));
  const isOlder = theirs.every((unit) => nameOf(unit) !== 'Terminating');
  const written = isOlder ? withTerminatingInNext(ours) : ours;
  return written.filter((unit) => !shapes.has(shapeOf(unit))).map(nameOf);
}

/** Before 2019, the translator wrote Terminating not as a definition, but out in Next. */
function withTerminatingInNext(units: readonly Unit[]): readonly Unit[] {
  const terminating = units.find((unit) => unit.kind === 'definition' && unit.name === 'Terminating');
  if (terminating?.kind !== 'definition') return units;
  return units
    .filter((unit) => unit !== terminating)
    .map((unit) =>
      unit.kind === 'definition' && unit.name === 'Next'
        ? { ...unit, body: renamed(unit.body, ({ name }) => (name === 'Terminating' ? terminating.body : undefined)) }
        : unit,
    );
}

function nameOf(unit: Unit): string {
  return unit.kind === 'module' ? unit.module.name : (unit.name ?? '');
}

function shapeOf(unit: Unit): string {
  const isListOfVariables = unit.kind === 'definition' && unit.name === 'vars' && unit.body.kind === 'tuple';
  const whole = isListOfVariables ? { name: 'vars', unchanged: variablesIn(unit.body) } : unit;
  return JSON.stringify(whole, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    const shape = 'kind' in value ? simplified(value as Expression) : value;
    return Object.fromEntries(
      Object.entries(shape)
        .filter(([key]) => !IGNORED.has(key))
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    );
  });
}

function simplified(expression: Expression): object {
  switch (expression.kind) {
    case 'and':
    case 'or': {
      const [first, ...others] = itemsOf(expression, expression.kind);
      return others.length === 0
        ? simplified(first as Expression)
        : { kind: expression.kind, operands: [first, ...others] };
    }
    case 'string':
      // The line of an assertion changes with whatever stands above it.
      return { kind: 'string', value: expression.value.replace(/^Failure of assertion at .*/, 'assertion') };
    case 'unary':
      return expression.operator === 'UNCHANGED' ? { unchanged: variablesIn(expression.operand) } : expression;
    case 'binary': {
      const { operator, left, right } = expression;
      const isKept = operator === '=' && left.kind === 'unary' && left.operator === "'" && right.kind === 'name';
      const name = isKept && left.operand.kind === 'name' ? left.operand.name : undefined;
      return name !== undefined && right.kind === 'name' && right.name === name ? { unchanged: [name] } : expression;
    }
    default:
      return expression;
  }
}

function itemsOf(expression: Expression, kind: 'and' | 'or'): Expression[] {
  const isJunction = expression.kind === 'and' || expression.kind === 'or';
  return isJunction && (expression.kind === kind || expression.items.length === 1)
    ? expression.items.flatMap((each) => itemsOf(each, kind))
    : [expression];
}

function variablesIn(operand: Expression): string[] {
  const items = operand.kind === 'tuple' ? operand.items : [operand];
  return items.map((each) => (each.kind === 'name' ? each.name : '?')).sort();
}
