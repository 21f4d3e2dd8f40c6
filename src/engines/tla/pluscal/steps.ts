/**
 * Splits labeled statements into atomic steps. Within a step, `goto`, `call` and `return` are lowered to assignments to
 * pc, the stack and procedure variables, and `while` is lowered to `if`.
 */

import { nameNode } from '../syntax/nodes.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Span } from '../syntax/source.ts';
import type { Expression, FieldValue } from '../syntax/syntax-tree.ts';
import {
  type Algorithm,
  allStatements,
  innerBodies,
  type Label,
  type Procedure,
  type Statement,
  type StatementOf,
  type Target,
  type VariableDeclaration,
  withInnerBodies,
} from './algorithm.ts';
import { text } from './nodes.ts';
import { OWN_STACK } from './variables.ts';

export interface Step {
  readonly label: Label;
  readonly at: Span;
  readonly body: readonly Statement[];
}

/** The procedure or process body that is being split. */
export interface SplitContext {
  readonly algorithm: Algorithm;
  readonly inside: Procedure | undefined;
  /** False if every process is a single step in an infinite loop, so that no program counter is needed. */
  readonly hasPc: boolean;
}

/** Splits a statement list at its labels. Control continues at the label `next` after the last step. */
export function splitSteps(context: SplitContext, statements: readonly Statement[], next: string): Step[] {
  const starts = statements.flatMap(({ label }, index) => (label === undefined ? [] : [index]));
  return starts.flatMap((start, index) => {
    const end = starts[index + 1] ?? statements.length;
    return splitStep(context, statements.slice(start, end), statements[end]?.label?.name ?? next);
  });
}

function splitStep(context: SplitContext, statements: readonly Statement[], next: string): Step[] {
  const [first, ...others] = statements as [Statement, ...Statement[]];
  const { at, label } = first as Statement & { label: Label };
  if (first.kind !== 'while') {
    const { body, nested } = splitUnlabeled(context, statements, next, true);
    return [{ label, at, body }, ...nested];
  }
  const { condition } = first;
  const inner = splitNested(context, first.body, label.name, true);
  const steps = [...inner.later, ...inner.nested];
  if (condition.kind === 'boolean' && condition.value) return [{ label, at, body: inner.body }, ...steps];
  const rest = splitUnlabeled(context, others, next, true);
  const bodies = { whenTrue: inner.body, whenFalse: rest.body };
  return [{ label, at, body: [{ kind: 'if', at, label: undefined, condition, ...bodies }] }, ...steps, ...rest.nested];
}

interface SplitBody {
  readonly body: readonly Statement[];
  /** `later` holds the steps of labels in the list itself, and `nested` the steps of labels in nested statements. */
  readonly later: readonly Step[];
  readonly nested: readonly Step[];
  readonly setsPc: boolean;
}

/** Splits a nested body. The statements before its first label belong to the enclosing step. */
function splitNested(
  context: SplitContext,
  statements: readonly Statement[],
  next: string,
  mustSetPc: boolean,
): SplitBody {
  const end = statements.findIndex(({ label }) => label !== undefined);
  if (end === -1) return splitUnlabeled(context, statements, next, mustSetPc);
  const later = splitSteps(context, statements.slice(end), next);
  return { ...splitUnlabeled(context, statements.slice(0, end), statements[end]?.label?.name ?? next, true), later };
}

/** Statements of one step, of which only the last can jump. `mustSetPc` adds the jump to `next` if there is none. */
function splitUnlabeled(
  context: SplitContext,
  statements: readonly Statement[],
  next: string,
  mustSetPc: boolean,
): SplitBody {
  const last = statements.at(-1);
  const split = last === undefined ? undefined : splitLast(context, last, next);
  const body = [...statements.slice(0, -1), ...(split?.body ?? [])];
  const nested = split?.nested ?? [];
  const setsPc = split?.setsPc === true;
  if (setsPc || !mustSetPc || !context.hasPc) return { body, later: [], nested, setsPc };
  return { body: [...body, jump(last?.at ?? context.algorithm.at, next)], later: [], nested, setsPc: true };
}

function splitLast(context: SplitContext, statement: Statement, next: string): SplitBody {
  const { at } = statement;
  const done = (body: readonly Statement[], setsPc: boolean): SplitBody => ({ body, later: [], nested: [], setsPc });
  switch (statement.kind) {
    case 'goto':
      return done([jump(at, statement.target)], true);
    case 'return':
      return done(returnFrom(context, at), true);
    case 'call':
      return done(call(context, statement, next), true);
    case 'if':
    case 'either':
    case 'with':
      return splitBranches(context, statement, next);
    default:
      return done([statement], false);
  }
}

/** If any branch jumps, every branch must set pc. */
function splitBranches(context: SplitContext, statement: Statement, next: string): SplitBody {
  const bodies = innerBodies(statement);
  const setsPc = bodies.some((body) => jumps(body));
  const split = bodies.map((body) => splitNested(context, body, next, setsPc));
  let index = 0;
  const changed = withInnerBodies(statement, () => split[index++]?.body ?? []);
  const nested = [...split.flatMap(({ later }) => later), ...split.flatMap((each) => each.nested)];
  return { body: [changed], later: [], nested, setsPc };
}

function jumps(statements: readonly Statement[]): boolean {
  return allStatements(statements).some(
    ({ label, kind }) => label !== undefined || ['goto', 'call', 'return'].includes(kind),
  );
}

function assign(at: Span, ...targets: readonly Omit<Target, 'at' | 'path'>[]): Statement {
  return { kind: 'assign', at, label: undefined, targets: targets.map((each) => ({ ...each, at, path: [] })) };
}

function jump(at: Span, label: string): Statement {
  return assign(at, { name: 'pc', value: text(at, label) });
}

/** A field of the frame on top of the stack. */
function savedField(at: Span, name: string): Expression {
  return { kind: 'field', at, record: nameNode(at, 'Head', [nameNode(at, OWN_STACK)]), name };
}

function returnFrom({ inside }: SplitContext, at: Span): Statement[] {
  if (inside === undefined) return failOutsideProcedure(at);
  const variables = [...inside.variables, ...inside.parameters];
  return [
    assign(at, { name: 'pc', value: savedField(at, 'pc') }),
    ...variables.map(({ name }) => assign(at, { name, value: savedField(at, name) })),
    assign(at, { name: 'stack', value: nameNode(at, 'Tail', [nameNode(at, OWN_STACK)]) }),
  ];
}

function failOutsideProcedure(at: Span): never {
  throw new ProblemError({ at, message: 'found "return" outside of a procedure', expected: '"goto Done" to end' });
}

function call(context: SplitContext, statement: StatementOf<'call'>, following: string): Statement[] {
  const { at, next } = statement;
  const { algorithm, inside } = context;
  const procedure = algorithm.procedures.find(({ name }) => name === statement.procedure);
  if (procedure === undefined || procedure.parameters.length !== statement.arguments.length) {
    throw new ProblemError({
      at,
      message:
        procedure === undefined ? `the procedure "${statement.procedure}" is not defined` : 'wrong number of arguments',
      expected:
        procedure === undefined
          ? algorithm.procedures.map(({ name }) => name).join(', ') || 'a procedure that is defined above'
          : `${procedure.parameters.length} arguments`,
    });
  }
  const args = procedure.parameters.map(({ name }, index) => ({
    name,
    value: statement.arguments[index] as Expression,
  }));
  const isTail = next?.kind === 'return';
  if (isTail && inside === undefined) return failOutsideProcedure(next.at);
  const frames = nameNode(at, OWN_STACK);
  const restored =
    isTail && inside !== undefined && inside !== procedure
      ? restoredByTailCall(algorithm, inside).map(({ name }) => ({ name, value: savedField(at, name) }))
      : [];
  const returnLabel = isTail ? savedField(at, 'pc') : text(at, next?.kind === 'goto' ? next.target : following);
  const below = isTail ? nameNode(at, 'Tail', [frames]) : frames;
  const frame: Expression = { kind: 'tuple', at, items: [frameOf(at, procedure, returnLabel)] };
  // A self tail call reuses the current frame.
  const pushed = isTail && inside === procedure ? [] : [{ name: 'stack', value: nameNode(at, '\\o', [frame, below]) }];
  const targets = [...restored, ...pushed, ...args];
  return [
    ...(targets.length === 0 ? [] : [assign(at, ...targets)]),
    ...procedure.variables.map(({ name, value }) =>
      assign(at, { name, value: value ?? nameNode(at, 'defaultInitValue') }),
    ),
    jump(at, firstLabel(procedure.body)),
  ];
}

/**
 * `call Q(); return` drops the caller's frame. TLC's translator restores only the caller's variables from it, which
 * corrupts the arguments of an outer activation of the same procedure. The parameters are restored here only if there
 * can be such an activation, so that all other algorithms keep TLC's states.
 */
function restoredByTailCall({ procedures }: Algorithm, caller: Procedure): readonly VariableDeclaration[] {
  const callsIn = (name: string): StatementOf<'call'>[] =>
    allStatements(procedures.find((each) => each.name === name)?.body ?? []).filter((each) => each.kind === 'call');
  const nonTailCalls = callsIn(caller.name).filter(({ next }) => next?.kind !== 'return');
  const reached = new Set(nonTailCalls.map(({ procedure }) => procedure));
  for (const name of reached) for (const { procedure } of callsIn(name)) reached.add(procedure);
  return reached.has(caller.name) ? [...caller.variables, ...caller.parameters] : caller.variables;
}

/** A stack frame: the return label and the saved values of the procedure's variables. */
function frameOf(at: Span, { name, variables, parameters }: Procedure, returnLabel: Expression): Expression {
  const fields: FieldValue[] = [
    { name: 'procedure', value: text(at, name) },
    { name: 'pc', value: returnLabel },
    ...[...variables, ...parameters].map((each) => ({ name: each.name, value: nameNode(at, each.name) })),
  ];
  return { kind: 'record', at, fields };
}

export function firstLabel(body: readonly Statement[]): string {
  return body[0]?.label?.name ?? 'Done';
}
