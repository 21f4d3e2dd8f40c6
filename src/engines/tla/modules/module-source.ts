/** Finds and parses modules by name: the caller's texts, and the library. */
import { translateModule } from '../pluscal/translate-module.ts';
import { parseModule } from '../syntax/parse-module.ts';
import { partsOf } from '../syntax/parts.ts';
import type { Problem } from '../syntax/problem.ts';
import type { Place, Source } from '../syntax/source.ts';
import { splitModules } from '../syntax/split-modules.ts';
import type { Expression, Module, Unit } from '../syntax/syntax-tree.ts';
import type { Token } from '../syntax/tokens.ts';
import { isStandard, libraryText } from './library.ts';

/** The text of a module that the caller has, e.g. from a file beside the specification. */
export type TextOf = (name: string) => string | undefined;

const HAS_ALGORITHM = /--(?:fair[ \t]+)?algorithm\b/;

export class ModuleSource {
  /** Everything that was read, in that order. */
  readonly tokens = new Map<string, readonly Token[]>();
  /** Names whose definitions could not be read. */
  readonly unread = new Set<string>();
  /** What was changed in algorithms to translate them. */
  readonly notes: Problem[] = [];
  /** Algorithms or translations that were ignored. */
  readonly warnings: Problem[] = [];
  /** Modules that follow the first one in a text, by name. */
  readonly #appended = new Map<string, Source>();
  readonly #textOf: TextOf;
  readonly #problems: Problem[];

  constructor(textOf: TextOf, problems: Problem[]) {
    this.#textOf = textOf;
    this.#problems = problems;
  }

  /** `at` names the module: it is blamed if there is none. */
  find(name: string, at: Place): Module | undefined {
    const appended = isStandard(name) ? undefined : this.#appended.get(name);
    if (appended !== undefined) return this.parse(appended);
    const given = isStandard(name) ? undefined : this.#textOf(name);
    if (given !== undefined) return this.parse({ name, text: given });
    const text = libraryText(name);
    if (text !== undefined) return this.parse({ name, text, isLibrary: !isStandard(name) });
    this.#problems.push({
      at,
      message: `there is no module ${name}`,
      expected: 'a standard or community module, or one whose text is given too',
    });
    return undefined;
  }

  /** Parses the first module of a text; those after it can be found by name from then on. */
  parse(whole: Source): Module | undefined {
    const { first: source, appended } = splitModules(whole);
    for (const each of appended) if (!this.#appended.has(each.name)) this.#appended.set(each.name, each);
    const { module, problems, tokens } = parseModule(source);
    this.tokens.set(source.name, tokens);
    this.#problems.push(...problems);
    for (const name of module?.unread ?? []) this.unread.add(name);
    if (module === undefined || !HAS_ALGORITHM.test(source.text)) return module;
    const translated = translateModule(module, source);
    this.#problems.push(...translated.problems);
    this.notes.push(...translated.notes);
    this.warnings.push(...translated.warnings);
    for (const name of translated.unread) this.unread.add(name);
    if (translated.inserted !== undefined) {
      const { units, place } = translated.inserted;
      const before = tokens.filter(({ start }) => start < place);
      this.tokens.set(source.name, [...before, ...wordsOfTranslation(units), ...tokens.slice(before.length)]);
    }
    return translated.module;
  }
}

/**
 * The names and strings of a translation, as tokens in the order in which its text would have them: TLC orders strings
 * by where it first meets them, and a label is a name before it is a value of pc.
 */
function wordsOfTranslation(units: readonly Unit[]): Token[] {
  const tokens: Token[] = [];
  const add = (type: 'identifier' | 'string', text: string): void => {
    tokens.push({ type, text, start: 0, end: 0, column: 1 });
  };
  const visit = (expression: Expression): void => {
    if (expression.kind === 'name' && /^\w/.test(expression.name)) add('identifier', expression.name);
    if (expression.kind === 'string') add('string', JSON.stringify(expression.value));
    for (const part of partsOf(expression)) visit(part);
  };
  for (const unit of units) {
    if ('name' in unit && unit.name !== undefined) add('identifier', unit.name);
    if (unit.kind === 'definition') visit(unit.body);
  }
  return tokens;
}
