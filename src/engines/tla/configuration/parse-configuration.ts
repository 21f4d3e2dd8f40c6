/** Parses .cfg files as TLC does: each keyword is followed by names or settings up to the next keyword. */
import { infixNode, nameNode } from '../syntax/nodes.ts';
import { INFIX } from '../syntax/operators.ts';
import { parseArguments } from '../syntax/parse-arguments.ts';
import { Parser } from '../syntax/parse-expression.ts';
import { type Problem, ProblemError } from '../syntax/problem.ts';
import { type Source, textAt } from '../syntax/source.ts';
import type { Expression, Parameter } from '../syntax/syntax-tree.ts';
import type { ExpressionReader } from '../syntax/token-reader.ts';
import { readTokens, type Token } from '../syntax/tokens.ts';
import type { Configuration, ListSection, Setting, SingleSection } from './configuration.ts';

/** `inductive` and `evaluate` come only from arguments. */
type Section = Exclude<keyof Configuration, 'source' | 'inductive' | 'evaluate'>;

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
  postconditions: 'POSTCONDITION POSTCONDITIONS',
  possible: '_POSSIBLE',
  ignored: '_PERIODIC _RL_REWARD',
  checkDeadlock: 'CHECK_DEADLOCK',
};

const SECTIONS: ReadonlyMap<string, Section> = new Map(
  Object.entries(KEYWORDS).flatMap(([section, words]) => words.split(' ').map((word) => [word, section as Section])),
);

export function isConfigurationKeyword(word: string): boolean {
  return SECTIONS.has(word);
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

export interface ParsedConfiguration {
  readonly configuration: Configuration | undefined;
  readonly problems: readonly Problem[];
}

/**
 * TLC takes the reserved words of modules as ordinary names here. quorate also accepts any expression as a value, which
 * needs those words, so it tries both readings.
 */
export function parseConfiguration(source: Source): ParsedConfiguration {
  const withNames = parseWith(source, (token) =>
    token.type === 'keyword' &&
    !isConfigurationKeyword(token.text) &&
    !/^(?:TRUE|FALSE|BOOLEAN|STRING)$/.test(token.text)
      ? { ...token, type: 'identifier' }
      : token,
  );
  return withNames.configuration === undefined ? parseWith(source, (token) => token) : withNames;
}

function parseWith(source: Source, classify: (token: Token) => Token): ParsedConfiguration {
  try {
    const reader = new Parser(source, readTokens(source, 0).map(classify));
    const configuration = emptyConfiguration(source);
    while (reader.type !== 'end') readSection(reader, configuration);
    return { configuration, problems: [] };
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
    postconditions: [],
    possible: [],
    inductive: undefined,
    evaluate: [],
    ignored: [],
    checkDeadlock: true,
  };
}

function readSection(reader: ExpressionReader, configuration: Writable<Configuration>): void {
  const keyword = reader.text;
  const section = SECTIONS.get(keyword);
  if (section === undefined) reader.fail(`a configuration keyword: ${[...SECTIONS.keys()].join(', ')}`);
  reader.take();
  switch (section) {
    case 'constants':
      configuration.constants = [...configuration.constants, ...readSettings(reader)];
      return;
    case 'invariants':
    case 'properties':
    case 'constraints':
    case 'actionConstraints':
    case 'postconditions':
    case 'possible':
    case 'ignored':
      configuration[section] = [...configuration[section], ...readNames(reader)];
      return;
    case 'checkDeadlock':
      if (reader.text !== 'TRUE' && reader.text !== 'FALSE') reader.fail('TRUE or FALSE');
      configuration.checkDeadlock = reader.take().text === 'TRUE';
      return;
    default: {
      const earlier = configuration[section];
      const name = readName(reader);
      if (earlier !== undefined && textAt(earlier.at) !== textAt(name.at))
        throw new ProblemError({
          at: name.at,
          message: `${keyword} is given twice, as ${textAt(earlier.at)} and as ${textAt(name.at)}`,
          expected: `one ${keyword}`,
        });
      configuration[section] = name;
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
    path.push({ name: token.text, arguments: [], at: reader.spanOf(token) });
    token = reader.identifier('the name of a definition');
  }
  return { ...nameNode(reader.spanFrom(start), token.text), path };
}

/** N = 3, S = {a, b}, Nat <- Small, Nat <- [M] Small, x = [M] v, Full <- TRUE, F(1) = 2, I!Op <- Other. */
function readSettings(reader: ExpressionReader): Setting[] {
  const settings: Setting[] = [];
  while (reader.type !== 'end' && !isConfigurationKeyword(reader.text)) {
    const { start, text } = reader.type === 'symbol' ? reader.take() : reader.identifier('the name of a constant');
    let name = text;
    while (reader.takeIf('!')) name += `!${reader.identifier('the name of a definition').text}`;
    if (reader.text === '(') {
      addTableRow(reader, settings, name, start);
      continue;
    }
    const isReplacement = reader.takeIf('<-');
    if (!isReplacement) reader.expect('=', '"=" and a value, or "<-" and the name of a definition');
    let module: string | undefined;
    if (reader.text === '[' && reader.peek(2) === ']') {
      reader.take();
      module = reader.identifier('the name of a module').text;
      reader.take();
    }
    const isDefinition = isReplacement && reader.text !== 'TRUE' && reader.text !== 'FALSE';
    const value = isDefinition ? readReplacement(reader) : reader.expression();
    const kind = isDefinition ? 'definition' : 'value';
    settings.push({ at: reader.spanFrom(start), name, module, kind, value });
    reader.takeIf(',');
  }
  return settings;
}

/** F(0) = 1 and F(1) = 2 become one setting: LAMBDA a : CASE <<a>> = <<0>> -> 1 [] <<a>> = <<1>> -> 2. */
function addTableRow(reader: ExpressionReader, settings: Setting[], name: string, start: number): void {
  const items = parseArguments(reader);
  reader.expect('=', `"=" and the value of ${name} for these arguments`);
  const result = reader.expression();
  const at = reader.spanFrom(start);
  reader.takeIf(',');
  // The names cannot be written in TLA+, so they hide no model value.
  const parameters = items.map(
    (_, index): Parameter => ({ kind: 'parameter', at, name: `argument ${index}`, arity: 0 }),
  );
  const left: Expression = { kind: 'tuple', at, items: parameters.map((each) => nameNode(at, each.name)) };
  const row = { condition: infixNode(at, '=', [left, { kind: 'tuple', at, items }]), value: result };
  const earlier = settings.find(
    (each) => each.name === name && each.value.kind === 'lambda' && each.value.parameters.length === items.length,
  );
  const rows = earlier?.value.kind === 'lambda' && earlier.value.body.kind === 'case' ? earlier.value.body.arms : [];
  const body: Expression = { kind: 'case', at, arms: [...rows, row], other: undefined };
  if (earlier !== undefined) settings.splice(settings.indexOf(earlier), 1);
  settings.push({
    at,
    name,
    module: undefined,
    kind: 'value',
    value: { kind: 'lambda', at: result.at, parameters, body },
  });
}

/** The name of a definition, or an infix operator as in Plus <- +. */
function readReplacement(reader: ExpressionReader): Expression {
  if (reader.type !== 'symbol' || !INFIX.has(reader.text)) return readName(reader);
  const token = reader.take();
  return nameNode(reader.spanOf(token), token.text);
}

/** The equivalent of a .cfg file as tool arguments. Each string is an expression, so it need not name a definition. */
export interface ConfigurationArguments
  extends Readonly<Partial<Record<SingleSection, string>>>,
    Readonly<Partial<Record<ListSection, readonly string[]>>> {
  /** For example { N: '3', Server: '{s1, s2}', Next: 'SmallNext' }. A defined name refers to its definition. */
  readonly constants?: Readonly<Record<string, string>>;
  readonly checkDeadlock?: boolean;
}

export function configurationFromArguments(options: ConfigurationArguments): ParsedConfiguration {
  const { constants = {}, checkDeadlock = true, ...sections } = options;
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

/** `name` is the argument name to use in error messages. */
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
