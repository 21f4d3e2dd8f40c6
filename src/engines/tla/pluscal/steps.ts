/**
 * Cuts labelled statements into steps. Inside a step, `goto`, `call` and `return` have become assignments to pc, the
 * stack and the variables of procedures, and a `while` has become an `if`.
 */

import { nameNode } from '../syntax/nodes.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Place } from '../syntax/source.ts';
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
  readonly at: Place;
  readonly body: readonly Statement[];
}

/** What steps are cut for: a procedure, or the body of a process. */
export interface Cutting {
  readonly algorithm: Algorithm;
  readonly inside: Procedure | undefined;
  /** False where every process is one endless step, so that nothing needs to say where it stands. */
  readonly hasPc: boolean;
}

/** The labelled statements of a list, each with what follows it up to the next; control goes on to `next`. */
export function cutSteps(cutting: Cutting, statements: readonly Statement[], next: string): Step[] {
  const starts = statements.flatMap(({ label }, index) => (label === undefined ? [] : [index]));
  return starts.flatMap((start, index) => {
    const end = starts[index + 1] ?? statements.length;
    return cutStep(cutting, statements.slice(start, end), statements[end]?.label?.name ?? next);
  });
}

function cutStep(cutting: Cutting, statements: readonly Statement[], next: string): Step[] {
  const [first, ...others] = statements as [Statement, ...Statement[]];
  const { at, label } = first as Statement & { label: Label };
  if (first.kind !== 'while') {
    const { body, nested } = cutPlain(cutting, statements, next, true);
    return [{ label, at, body }, ...nested];
  }
  const { condition } = first;
  const inner = cutInner(cutting, first.body, label.name, true);
  const steps = [...inner.later, ...inner.nested];
  if (condition.kind === 'boolean' && condition.value) return [{ label, at, body: inner.body }, ...steps];
  const rest = cutPlain(cutting, others, next, true);
  const bodies = { whenTrue: inner.body, whenFalse: rest.body };
  return [{ label, at, body: [{ kind: 'if', at, label: undefined, condition, ...bodies }] }, ...steps, ...rest.nested];
}

interface CutBody {
  readonly body: readonly Statement[];
  /** Steps from labels in the list itself, and from those deeper inside. */
  readonly later: readonly Step[];
  readonly nested: readonly Step[];
  readonly setsPc: boolean;
}

/** The body of another statement: what stands before its first label belongs to the step around it. */
function cutInner(cutting: Cutting, statements: readonly Statement[], next: string, mustSetPc: boolean): CutBody {
  const end = statements.findIndex(({ label }) => label !== undefined);
  if (end === -1) return cutPlain(cutting, statements, next, mustSetPc);
  const later = cutSteps(cutting, statements.slice(end), next);
  return { ...cutPlain(cutting, statements.slice(0, end), statements[end]?.label?.name ?? next, true), later };
}

/** Statements of one step, of which only the last can jump. `mustSetPc` adds the jump to `next` if there is none. */
function cutPlain(cutting: Cutting, statements: readonly Statement[], next: string, mustSetPc: boolean): CutBody {
  const last = statements.at(-1);
  const cut = last === undefined ? undefined : cutLast(cutting, last, next);
  const body = [...statements.slice(0, -1), ...(cut?.body ?? [])];
  const nested = cut?.nested ?? [];
  const setsPc = cut?.setsPc === true;
  if (setsPc || !mustSetPc || !cutting.hasPc) return { body, later: [], nested, setsPc };
  return { body: [...body, jump(last?.at ?? cutting.algorithm.at, next)], later: [], nested, setsPc: true };
}

function cutLast(cutting: Cutting, statement: Statement, next: string): CutBody {
  const { at } = statement;
  const done = (body: readonly Statement[], setsPc: boolean): CutBody => ({ body, later: [], nested: [], setsPc });
  switch (statement.kind) {
    case 'goto':
      return done([jump(at, statement.target)], true);
    case 'return':
      return done(returnFrom(cutting, at), true);
    case 'call':
      return done(call(cutting, statement, next), true);
    case 'if':
    case 'either':
    case 'with':
      return cutBranches(cutting, statement, next);
    default:
      return done([statement], false);
  }
}

/** If one branch jumps, all must say where control goes. */
function cutBranches(cutting: Cutting, statement: Statement, next: string): CutBody {
  const bodies = innerBodies(statement);
  const setsPc = bodies.some((body) => jumps(body));
  const cut = bodies.map((body) => cutInner(cutting, body, next, setsPc));
  let index = 0;
  const changed = withInnerBodies(statement, () => cut[index++]?.body ?? []);
  const nested = [...cut.flatMap(({ later }) => later), ...cut.flatMap((each) => each.nested)];
  return { body: [changed], later: [], nested, setsPc };
}

function jumps(statements: readonly Statement[]): boolean {
  return allStatements(statements).some(
    ({ label, kind }) => label !== undefined || ['goto', 'call', 'return'].includes(kind),
  );
}

function assign(at: Place, ...targets: readonly Omit<Target, 'at' | 'path'>[]): Statement {
  return { kind: 'assign', at, label: undefined, targets: targets.map((each) => ({ ...each, at, path: [] })) };
}

function jump(at: Place, label: string): Statement {
  return assign(at, { name: 'pc', value: text(at, label) });
}

/** A field of the frame on top of the stack. */
function saved(at: Place, name: string): Expression {
  return { kind: 'field', at, record: nameNode(at, 'Head', [nameNode(at, OWN_STACK)]), name };
}

function returnFrom({ inside }: Cutting, at: Place): Statement[] {
  if (inside === undefined) return failOutside(at);
  const variables = [...inside.variables, ...inside.parameters];
  return [
    assign(at, { name: 'pc', value: saved(at, 'pc') }),
    ...variables.map(({ name }) => assign(at, { name, value: saved(at, name) })),
    assign(at, { name: 'stack', value: nameNode(at, 'Tail', [nameNode(at, OWN_STACK)]) }),
  ];
}

function failOutside(at: Place): never {
  throw new ProblemError({ at, message: 'found "return" outside of a procedure', expected: '"goto Done" to end' });
}

function call(cutting: Cutting, statement: StatementOf<'call'>, following: string): Statement[] {
  const { at, next } = statement;
  const { algorithm, inside } = cutting;
  const procedure = algorithm.procedures.find(({ name }) => name === statement.procedure);
  if (procedure === undefined || procedure.parameters.length !== statement.arguments.length) {
    throw new ProblemError({
      at,
      message:
        procedure === undefined
          ? `there is no procedure "${statement.procedure}"`
          : 'found another number of arguments',
      expected:
        procedure === undefined
          ? algorithm.procedures.map(({ name }) => name).join(', ') || 'a procedure that is defined above'
          : `${procedure.parameters.length} arguments`,
    });
  }
  const given = procedure.parameters.map(({ name }, index) => ({
    name,
    value: statement.arguments[index] as Expression,
  }));
  const isTail = next?.kind === 'return';
  if (isTail && inside === undefined) return failOutside(next.at);
  const frames = nameNode(at, OWN_STACK);
  const restored =
    isTail && inside !== undefined && inside !== procedure
      ? restoredByTailCall(algorithm, inside).map(({ name }) => ({ name, value: saved(at, name) }))
      : [];
  const back = isTail ? saved(at, 'pc') : text(at, next?.kind === 'goto' ? next.target : following);
  const below = isTail ? nameNode(at, 'Tail', [frames]) : frames;
  const frame: Expression = { kind: 'tuple', at, items: [frameOf(at, procedure, back)] };
  // A procedure that ends by calling itself needs no other frame.
  const pushed = isTail && inside === procedure ? [] : [{ name: 'stack', value: nameNode(at, '\\o', [frame, below]) }];
  const targets = [...restored, ...pushed, ...given];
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
  const awaited = callsIn(caller.name).filter(({ next }) => next?.kind !== 'return');
  const reached = new Set(awaited.map(({ procedure }) => procedure));
  for (const name of reached) for (const { procedure } of callsIn(name)) reached.add(procedure);
  return reached.has(caller.name) ? [...caller.variables, ...caller.parameters] : caller.variables;
}

/** Where to go back to, and what the procedure's variables were. */
function frameOf(at: Place, { name, variables, parameters }: Procedure, back: Expression): Expression {
  const fields: FieldValue[] = [
    { name: 'procedure', value: text(at, name) },
    { name: 'pc', value: back },
    ...[...variables, ...parameters].map((each) => ({ name: each.name, value: nameNode(at, each.name) })),
  ];
  return { kind: 'record', at, fields };
}

export function firstLabel(body: readonly Statement[]): string {
  return body[0]?.label?.name ?? 'Done';
}
