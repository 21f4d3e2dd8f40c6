/** Finds and parses the algorithm in the comments of a module. */
import { parseDefinition, parseRecursive } from '../syntax/parse-definitions.ts';
import type { Source } from '../syntax/source.ts';
import { commentEnd, readTokens } from '../syntax/tokens.ts';
import type { Algorithm, Macro, Procedure, Process, ProcessFairness, VariableDeclaration } from './algorithm.ts';
import { PlusCalReader, parseEnd, parseInParentheses, parseStatements, parseVariable } from './parse-statements.ts';

const START = /--(?:fair[ \t]+)?algorithm\b/;

/** Tokens that end a list of variable declarations. */
const SECTIONS: ReadonlySet<string> = new Set([
  'define',
  'macro',
  'procedure',
  'process',
  'fair',
  'begin',
  '{',
  'end',
  '}',
]);

export interface ParsedAlgorithm {
  readonly algorithm: Algorithm;
  /** The end of the comment that contains the algorithm, where the translation is inserted. */
  readonly end: number;
}

/** Returns undefined if the source has no algorithm. Throws a ProblemError on a syntax error. */
export function parseAlgorithm(source: Source): ParsedAlgorithm | undefined {
  const start = START.exec(source.text);
  if (start === null) return undefined;
  const end = endOfComment(source, start.index);
  const reader = new PlusCalReader(source, readTokens(source, start.index, end));
  return { algorithm: withOptions(parseAlgorithmBody(reader), source.text), end };
}

/** An algorithm may also precede the module, outside any comment. */
function endOfComment(source: Source, start: number): number {
  const module = source.text.search(/-{4}[ \t]*MODULE/);
  return start < module ? module : commentEnd(source, start, 1) - 2;
}

const OPTIONS = /PlusCal\s+options\s*\(([^)]*)\)/i;

/** "PlusCal options (wf)" anywhere in the text makes every process fair. */
function withOptions(algorithm: Algorithm, text: string): Algorithm {
  const options = (OPTIONS.exec(text)?.[1] ?? '').split(/[\s,-]+/);
  const has = (...names: readonly string[]): boolean => names.some((name) => options.includes(name));
  const isFair =
    algorithm.isFair || has('wfNext') || (algorithm.processes.length === 0 && has('wf', 'sf', 'termination'));
  const fairness: ProcessFairness = has('sf') ? 'strong' : has('wf', 'termination') ? 'weak' : 'unfair';
  const processes = algorithm.processes.map((each) => (each.fairness === 'unfair' ? { ...each, fairness } : each));
  return { ...algorithm, isFair, processes } satisfies Algorithm;
}

function parseAlgorithmBody(reader: PlusCalReader): Algorithm {
  const { start } = reader.take();
  let isFair = reader.takeIf('fair');
  reader.expect('algorithm');
  const { text: name } = reader.identifier('the name of the algorithm');
  reader.hasBraces = reader.text === '{';
  if (reader.hasBraces) reader.take();
  const variables = parseVariables(reader);
  const definitions = reader.text === 'define' ? parseDefine(reader) : [];
  const macros: Macro[] = [];
  const procedures: Procedure[] = [];
  const processes: Process[] = [];
  while (reader.text === 'macro') macros.push(parseMacro(reader));
  while (reader.text === 'procedure') procedures.push(parseProcedure(reader));
  while (reader.text === 'process' || (reader.text === 'fair' && reader.peek(1) !== '{' && reader.peek(1) !== 'begin'))
    processes.push(parseProcess(reader));
  isFair = reader.takeIf('fair') || isFair;
  const body = processes.length === 0 ? parseMainBody(reader, 'algorithm') : [];
  if (processes.length > 0) {
    if (reader.hasBraces) reader.expect('}', '"process", or "}" at the end of the algorithm');
    else parseEnd(reader, 'algorithm');
  } else if (reader.hasBraces) {
    reader.expect('}', '"}" at the end of the algorithm');
  }
  return {
    at: reader.spanFrom(start),
    name,
    isFair,
    variables,
    definitions,
    macros,
    procedures,
    processes,
    body,
  };
}

/** begin … end algorithm, or { … }. */
function parseMainBody(reader: PlusCalReader, keyword: string): Algorithm['body'] {
  if (!reader.hasBraces) reader.expect('begin', `"begin" before the statements of the ${keyword}`);
  const body = parseStatements(reader);
  if (!reader.hasBraces) parseEnd(reader, keyword);
  return body;
}

function parseVariables(reader: PlusCalReader): VariableDeclaration[] {
  const variables: VariableDeclaration[] = [];
  if (!reader.takeIf('variables') && !reader.takeIf('variable')) return variables;
  while (!SECTIONS.has(reader.text)) {
    variables.push(parseVariable(reader));
    if (!reader.takeIf(',') && !reader.takeIf(';') && !SECTIONS.has(reader.text))
      reader.fail('"," or ";" after a variable');
  }
  return variables;
}

function parseDefine(reader: PlusCalReader): Algorithm['definitions'] {
  const definitions: Algorithm['definitions'][number][] = [];
  reader.take();
  const open = reader.hasBraces ? reader.expect('{') : undefined;
  while (reader.text !== (open === undefined ? 'end' : '}')) {
    if (reader.text === 'RECURSIVE') definitions.push(...parseRecursive(reader));
    else definitions.push(parseDefinition(reader, false));
  }
  if (open === undefined) parseEnd(reader, 'define');
  else reader.close('}', open);
  reader.takeIf(';');
  return definitions;
}

function parseMacro(reader: PlusCalReader): Macro {
  const { start } = reader.take();
  const { text: name } = reader.identifier('the name of the macro');
  const parameters = parseParameters(reader).map((each) => each.name);
  const body = parseMainBody(reader, 'macro');
  reader.takeIf(';');
  return { at: reader.spanFrom(start), name, parameters, body };
}

function parseParameters(reader: PlusCalReader): VariableDeclaration[] {
  return parseInParentheses(reader, '"(" and the parameters', () => parseVariable(reader));
}

function parseProcedure(reader: PlusCalReader): Procedure {
  const { start } = reader.take();
  const { text: name } = reader.identifier('the name of the procedure');
  const parameters = parseParameters(reader);
  const variables = parseVariables(reader);
  const body = parseMainBody(reader, 'procedure');
  reader.takeIf(';');
  return { at: reader.spanFrom(start), name, parameters, variables, body };
}

function parseProcess(reader: PlusCalReader): Process {
  const { start } = reader.token;
  let fairness: ProcessFairness = 'unfair';
  if (reader.takeIf('fair')) fairness = reader.takeIf('+') ? 'strong' : 'weak';
  reader.expect('process');
  const open = reader.hasBraces ? reader.expect('(', '"(" before the name of the process') : undefined;
  const { text: name } = reader.identifier('the name of the process');
  const isSet = reader.takeIf('\\in');
  if (!isSet) reader.expect('=', '"\\in" and a set of processes, or "=" and the id of a single process');
  const identity = reader.expression();
  if (open !== undefined) reader.close(')', open);
  const variables = parseVariables(reader);
  const body = parseMainBody(reader, 'process');
  reader.takeIf(';');
  return { at: reader.spanFrom(start), name, identity, isSet, fairness, variables, body };
}
