/** Finds the mutants of a source file, and draws a seeded sample. Every mutant replaces one expression by another. */
import { createHash } from 'node:crypto';
import { parseAst } from 'vitest/node';

export interface Mutant {
  /** A hash of the file, the text of the line and the mutation, so that edits elsewhere do not change it. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly operator: string;
  readonly start: number;
  readonly end: number;
  readonly original: string;
  readonly replacement: string;
}

/** The ESTree fields that the mutation operators read. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly operator?: string;
  readonly name?: string;
  readonly value?: unknown;
  readonly left?: Node;
  readonly right?: Node;
  readonly argument?: Node;
  readonly test?: Node;
  readonly callee?: Node;
  readonly property?: Node;
}

interface Mutation {
  readonly operator: string;
  readonly target: Node;
  readonly replacement: string;
}

const BINARY_OPERATORS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  boundary: { '<': '<=', '<=': '<', '>': '>=', '>=': '>' },
  equality: { '===': '!==', '!==': '===' },
  logical: { '&&': '||', '||': '&&' },
  arithmetic: { '+': '-', '-': '+', '*': '/', '/': '*', '%': '*', '+=': '-=', '-=': '+=' },
};

const METHODS = new Map([
  ['some', 'every'],
  ['every', 'some'],
  ['min', 'max'],
  ['max', 'min'],
]);

const VERDICTS = new Map<unknown, string>([
  ['holds', 'violated'],
  ['violated', 'holds'],
  ['unknown', 'holds'],
]);

export function mutantsOf(file: string, source: string): Mutant[] {
  const lines = source.split('\n');
  const occurrences = new Map<string, number>();
  const nodes = [...nodesOf(parseAst(source, { lang: 'ts' }))];
  return nodes
    .flatMap((node) => mutationsOf(node, source))
    .map(({ operator, target: { start, end }, replacement }) => {
      const line = source.slice(0, start).split('\n').length;
      const original = source.slice(start, end);
      const key = [file, lines[line - 1], original, operator].join().replace(/\s/g, '');
      const occurrence = occurrences.get(key) ?? 0;
      occurrences.set(key, occurrence + 1);
      return { id: hash(`${key},${occurrence}`), file, line, operator, start, end, original, replacement };
    });
}

/** The mutants with the smallest seeded hashes. Adding or removing other mutants leaves most of the sample in place. */
export function sample(mutants: readonly Mutant[], seed: number, count: number): Mutant[] {
  return mutants
    .map((mutant) => ({ mutant, rank: Number.parseInt(hash(`${seed},${mutant.id}`), 16) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ mutant }) => mutant);
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 10);
}

function* nodesOf(value: unknown): Generator<Node> {
  if (typeof value !== 'object' || value === null) return;
  if ('type' in value) {
    if (isOutOfScope(value as Node)) return;
    yield value as Node;
  }
  for (const child of Object.values(value)) yield* nodesOf(child);
}

/** Types, message text and internal assertions decide no verdict. The condition that leads to an error does. */
function isOutOfScope({ type, callee }: Node): boolean {
  if (['TSLiteralType', 'TemplateLiteral', 'ThrowStatement'].includes(type)) return true;
  return callee?.name === 'fail' || callee?.name === 'invariant';
}

function mutationsOf(node: Node, source: string): Mutation[] {
  const { type, operator = '', left, right, argument, test, callee, value } = node;
  const text = ({ start, end }: Node): string => source.slice(start, end);
  const replace = (name: string, replacement: string, target = node): Mutation[] => [
    { operator: name, target, replacement },
  ];
  if (left !== undefined && right !== undefined) {
    // The new operator may bind more tightly than the one inside an operand.
    const operand = (part: Node): string =>
      /Logical|Conditional|Binary|TSAs/.test(part.type) ? `(${text(part)})` : text(part);
    return Object.entries(BINARY_OPERATORS).flatMap(([name, table]) =>
      operator in table ? replace(name, `${operand(left)} ${table[operator]} ${operand(right)}`) : [],
    );
  }
  if (operator === '!' && argument !== undefined) return replace('negation', text(argument));
  if (type === 'IfStatement' && test !== undefined) return replace('guard', 'false', test);
  if (type === 'Literal' && typeof value === 'boolean') return replace('boolean', String(!value));
  if (type === 'Literal' && VERDICTS.has(value)) return replace('verdict', `'${VERDICTS.get(value)}'`);
  const method = callee?.property;
  const opposite = METHODS.get(method?.name ?? '');
  if (method === undefined || opposite === undefined) return [];
  return replace('method', source.slice(node.start, method.start) + opposite + source.slice(method.end, node.end));
}
