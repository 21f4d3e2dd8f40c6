/**
 * Gives every label, process, procedure and variable a unique name, since they share one TLA+ namespace. As in TLC's
 * translator, the earlier of two equal names gets a suffix: "_", then a prefix of the name of its process.
 */

import { nameNode } from '../syntax/nodes.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import {
  type Algorithm,
  labelsIn,
  type Process,
  type Statement,
  type VariableDeclaration,
  withInnerBodies,
} from './algorithm.ts';
import { mapExpressions, replaceNames } from './map-expressions.ts';

/** In renaming order. Global variables are never renamed. */
type Kind = 'global' | 'label' | 'procedure' | 'process' | 'process-variable' | 'procedure-variable' | 'parameter';

interface NameEntry {
  readonly kind: Kind;
  readonly name: string;
  /** The process or procedure that it belongs to. */
  readonly owner: string;
  unique: string;
}

const ORDER: readonly Kind[] = [
  ...(['global', 'label', 'procedure', 'process', 'process-variable', 'procedure-variable', 'parameter'] as const),
];

export function withUniqueNames(algorithm: Algorithm): Algorithm {
  const all = collect(algorithm);
  for (const kind of ORDER.slice(1)) for (const each of all) if (each.kind === kind) makeUnique(each, all);
  if (all.every(({ name, unique }) => name === unique)) return algorithm;
  const nameOf = (kinds: readonly Kind[], name: string, owner: string): string =>
    all.find((each) => each.name === name && each.owner === owner && kinds.includes(each.kind))?.unique ?? name;
  const rename = (owner: string): Renaming => ({
    label: (name) => nameOf(['label'], name, owner),
    procedure: (name) => nameOf(['procedure'], name, ''),
    variable: (name) => nameOf(['process-variable', 'procedure-variable', 'parameter'], name, owner),
  });
  return {
    ...algorithm,
    procedures: algorithm.procedures.map((each) => {
      const renaming = rename(each.name);
      return {
        ...each,
        name: renaming.procedure(each.name),
        parameters: renameVariables(each.parameters, renaming),
        variables: renameVariables(each.variables, renaming),
        body: renameBody(each.body, renaming),
      };
    }),
    processes: algorithm.processes.map((each): Process => {
      const renaming = rename(each.name);
      const variables = renameVariables(each.variables, renaming);
      return { ...each, name: nameOf(['process'], each.name, ''), variables, body: renameBody(each.body, renaming) };
    }),
    body: renameBody(algorithm.body, rename('')),
  };
}

function collect({ variables, procedures, processes, body }: Algorithm): NameEntry[] {
  const entry = (kind: Kind, names: readonly string[], owner: string): NameEntry[] =>
    names.map((name) => ({ kind, name, owner, unique: name }));
  const labelNames = (statements: readonly Statement[]): string[] => labelsIn(statements).map(({ name }) => name);
  const variableNames = (declared: readonly VariableDeclaration[]): string[] => declared.map(({ name }) => name);
  return [
    ...entry('global', ['pc', ...variableNames(variables), ...(procedures.length > 0 ? ['stack'] : [])], ''),
    ...procedures.flatMap((each) => [
      ...entry('procedure', [each.name], ''),
      ...entry('parameter', variableNames(each.parameters), each.name),
      ...entry('procedure-variable', variableNames(each.variables), each.name),
      ...entry('label', labelNames(each.body), each.name),
    ]),
    ...processes.flatMap((each) => [
      ...entry('process', [each.name], ''),
      ...entry('process-variable', variableNames(each.variables), each.name),
      ...entry('label', labelNames(each.body), each.name),
    ]),
    ...entry('label', labelNames(body), ''),
  ];
}

function makeUnique(entry: NameEntry, all: readonly NameEntry[]): void {
  const isTaken = (): boolean => all.some((each) => each !== entry && each.unique === entry.unique);
  const suffix = `_${entry.owner}`;
  for (let length = 1; isTaken(); length += 1) {
    entry.unique += suffix.charAt(length - 1) || String(ORDER.indexOf(entry.kind));
  }
}

interface Renaming {
  readonly label: (name: string) => string;
  readonly procedure: (name: string) => string;
  readonly variable: (name: string) => string;
}

function renameExpression(expression: Expression, { variable }: Renaming): Expression {
  return replaceNames(expression, ({ name, at }) =>
    variable(name) === name ? undefined : nameNode(at, variable(name)),
  );
}

function renameVariables(declared: readonly VariableDeclaration[], renaming: Renaming): VariableDeclaration[] {
  return declared.map((each) => ({
    ...each,
    name: renaming.variable(each.name),
    value: each.value && renameExpression(each.value, renaming),
  }));
}

function renameBody(body: readonly Statement[], renaming: Renaming): Statement[] {
  const withNames = mapExpressions(
    body,
    (expression) => renameExpression(expression, renaming),
    (target) => ({ ...target, name: renaming.variable(target.name) }),
  );
  return withNames.map((each) => renameJumps(each, renaming));
}

function renameJumps(outer: Statement, renaming: Renaming): Statement {
  const inner = withInnerBodies(outer, (body) => body.map((each) => renameJumps(each, renaming)));
  const label = inner.label && { ...inner.label, name: renaming.label(inner.label.name) };
  const statement = { ...inner, label };
  if (statement.kind === 'goto') return { ...statement, target: renaming.label(statement.target) };
  if (statement.kind !== 'call') return statement;
  const next =
    statement.next?.kind === 'goto'
      ? { ...statement.next, target: renaming.label(statement.next.target) }
      : statement.next;
  return { ...statement, procedure: renaming.procedure(statement.procedure), next };
}
