/** .cfg files, as TLC reads them: keywords, each followed by names or settings until the next keyword. */
import { nameNode } from '../syntax/nodes.ts';
import { Parser } from '../syntax/parse-expression.ts';
import { type Problem, ProblemError } from '../syntax/problem.ts';
import { type Source, textAt } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import type { ExpressionReader } from '../syntax/token-reader.ts';
import { readTokens } from '../syntax/tokens.ts';
import type { Configuration, ListSection, Setting, SingleSection } from './configuration.ts';

type Section = Exclude<keyof Configuration, 'source'>;

const KEYWORDS: Readonly<Record<Section, string>> = {
  constants: 'CONSTANT CONSTANTS',
  specification: 'SPECIFICATION',
  init: 'INIT',
  next: 'NEXT',
  invariants: 'INVARIANT INVARIANTS',
  properties: 'PROPERTY PROPERTIES',
  constraints: 'CONSTRAINT CONSTRAINTS',
  actionConstraints: 'ACTION_CONSTRAINT ACTION_CONSTRAINTS',
  symmetry: 'SYMMETRY',
  view: 'VIEW',
  alias: 'ALIAS',
  postcondition: 'POSTCONDITION',
  checkDeadlock: 'CHECK_DEADLOCK',
};

const SECTIONS: ReadonlyMap<string, Section> = new Map(
  Object.entries(KEYWORDS).flatMap(([section, words]) => words.split(' ').map((word) => [word, section as Section])),
);

/** Keywords of TLC that are refused by name; otherwise they would be read as the names of definitions. */
const UNSUPPORTED: ReadonlySet<string> = new Set(['POSTCONDITIONS', '_POSSIBLE', '_PERIODIC', '_RL_REWARD']);

export function isConfigurationKeyword(word: string): boolean {
  return SECTIONS.has(word) || UNSUPPORTED.has(word);
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

export interface ParsedConfiguration {
  readonly configuration: Configuration | undefined;
  readonly problems: readonly Problem[];
}

export function parseConfiguration(source: Source): ParsedConfiguration {
  try {
    const reader = new Parser(source, readTokens(source, 0));
    const found = emptyConfiguration(source);
    while (reader.type !== 'end') readSection(reader, found);
    return { configuration: found, problems: [] };
  } catch (error) {
    if (error instanceof ProblemError) return { configuration: undefined, problems: [error.problem] };
    throw error;
  }
}

export function emptyConfiguration(source: Source): Writable<Configuration> {
  return {
    source,
    constants: [],
    specification: undefined,
    init: undefined,
    next: undefined,
    invariants: [],
    properties: [],
    constraints: [],
    actionConstraints: [],
    symmetry: undefined,
    view: undefined,
    alias: undefined,
    postcondition: undefined,
    checkDeadlock: true,
  };
}

function readSection(reader: ExpressionReader, found: Writable<Configuration>): void {
  const keyword = reader.text;
  const section = SECTIONS.get(keyword);
  if (UNSUPPORTED.has(keyword))
    throw new ProblemError({
      at: reader.placeOf(reader.token),
      message: `the keyword ${keyword} is not supported`,
      nextStep: keyword === 'POSTCONDITIONS' ? 'Name one POSTCONDITION that is their conjunction.' : 'Remove it.',
    });
  if (section === undefined) reader.fail(`a keyword of a configuration: ${[...SECTIONS.keys()].join(', ')}`);
  reader.take();
  switch (section) {
    case 'constants':
      found.constants = [...found.constants, ...readSettings(reader)];
      return;
    case 'invariants':
    case 'properties':
    case 'constraints':
    case 'actionConstraints':
      found[section] = [...found[section], ...readNames(reader)];
      return;
    case 'checkDeadlock':
      if (reader.text !== 'TRUE' && reader.text !== 'FALSE') reader.fail('TRUE or FALSE');
      found.checkDeadlock = reader.take().text === 'TRUE';
      return;
    default: {
      const earlier = found[section];
      const name = readName(reader);
      if (earlier !== undefined && textAt(earlier.at) !== textAt(name.at))
        throw new ProblemError({
          at: name.at,
          message: `${keyword} is given twice, as ${textAt(earlier.at)} and as ${textAt(name.at)}`,
          expected: `one ${keyword}`,
        });
      found[section] = name;
    }
  }
}

function readNames(reader: ExpressionReader): Expression[] {
  const names: Expression[] = [];
  while (reader.type === 'identifier' && !isConfigurationKeyword(reader.text)) {
    names.push(readName(reader));
    reader.takeIf(',');
  }
  return names;
}

/** Inv, or I!Inv. */
function readName(reader: ExpressionReader): Expression {
  const { start } = reader.token;
  const path = [];
  let token = reader.identifier('the name of a definition');
  while (reader.takeIf('!')) {
    path.push({ name: token.text, arguments: [], at: reader.placeOf(token) });
    token = reader.identifier('the name of a definition');
  }
  return { ...nameNode(reader.placeFrom(start), token.text), path };
}

/** N = 3, S = {a, b}, Nat <- Small, Nat <- [M] Small, x = [M] v, Full <- TRUE. */
function readSettings(reader: ExpressionReader): Setting[] {
  const settings: Setting[] = [];
  while (reader.type !== 'end' && !isConfigurationKeyword(reader.text)) {
    const { start, text: name } =
      reader.type === 'symbol' ? reader.take() : reader.identifier('the name of a constant');
    const isReplacement = reader.takeIf('<-');
    if (!isReplacement) reader.expect('=', '"=" and a value, or "<-" and the name of a definition');
    let module: string | undefined;
    if (reader.text === '[' && reader.peek(2) === ']') {
      reader.take();
      module = reader.identifier('the name of a module').text;
      reader.take();
    }
    const isDefinition = isReplacement && reader.text !== 'TRUE' && reader.text !== 'FALSE';
    const value = isDefinition ? readName(reader) : reader.expression();
    const kind = isDefinition ? 'definition' : 'value';
    settings.push({ at: reader.placeFrom(start), name, module, kind, value });
    reader.takeIf(',');
  }
  return settings;
}

/**
 * The same as a .cfg file says, as arguments of a call. Every text is an expression, so nothing must be defined first.
 */
export interface ConfigurationArguments
  extends Readonly<Partial<Record<SingleSection, string>>>,
    Readonly<Partial<Record<ListSection, readonly string[]>>> {
  /** { N: '3', Server: '{s1, s2}', Next: 'SmallNext' }: a name that is defined means the definition. */
  readonly constants?: Readonly<Record<string, string>>;
  readonly checkDeadlock?: boolean;
}

export function configurationFromArguments(given: ConfigurationArguments): ParsedConfiguration {
  const { constants = {}, checkDeadlock = true, ...sections } = given;
  const problems: Problem[] = [];
  const configuration = emptyConfiguration({ name: 'arguments', text: '' });
  configuration.checkDeadlock = checkDeadlock;
  configuration.constants = Object.entries(constants).flatMap(([name, text]): Setting[] => {
    const value = parseText(text, name, problems);
    return value === undefined ? [] : [{ at: value.at, name, module: undefined, kind: 'value', value }];
  });
  for (const [section, texts] of Object.entries(sections)) {
    const parsed = [texts].flat().map((text) => parseText(text, section, problems));
    Object.assign(configuration, { [section]: typeof texts === 'string' ? parsed[0] : parsed });
  }
  return { configuration: problems.length === 0 ? configuration : undefined, problems };
}

/** `name` is the argument's, for messages. */
function parseText(text: string, name: string, problems: Problem[]): Expression | undefined {
  const source = { name, text };
  try {
    const reader = new Parser(source, readTokens(source, 0));
    const expression = reader.expression();
    if (reader.type !== 'end') reader.fail('the end of the expression');
    return expression;
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    problems.push(error.problem);
    return undefined;
  }
}
