/**
 * Adds missing labels, which divide an algorithm into atomic steps. PlusCal requires a label before a `while`, after a
 * jump, and before a second assignment to the same variable in a step.
 */
import { ProblemError } from '../syntax/problem.ts';
import {
  type Algorithm,
  allStatements,
  innerBodies,
  type Label,
  labelsIn,
  type Procedure,
  type Statement,
  withInnerBodies,
} from './algorithm.ts';

export interface LabeledAlgorithm {
  readonly algorithm: Algorithm;
  readonly added: readonly { readonly name: string; readonly statement: Statement }[];
}

interface LabelContext {
  readonly taken: Set<string>;
  readonly added: { name: string; statement: Statement }[];
  readonly procedures: readonly Procedure[];
  /** The enclosing procedure. */
  inside: string | undefined;
}

export function addLabels(algorithm: Algorithm): LabeledAlgorithm {
  const { procedures, processes, body } = algorithm;
  const bodies = [body, ...procedures.map((each) => each.body), ...processes.map((each) => each.body)];
  const context: LabelContext = {
    taken: new Set(labelsIn(bodies.flat()).map(({ name }) => name)),
    added: [],
    procedures,
    inside: undefined,
  };
  const labeled = (statements: readonly Statement[]): Statement[] =>
    labelBody(context, statements, new Set(), true).body;
  const withLabels = {
    ...algorithm,
    processes: processes.map((each) => ({ ...each, body: labeled(each.body) })),
    procedures: procedures.map((each) => {
      context.inside = each.name;
      const inner = labeled(each.body);
      context.inside = undefined;
      return { ...each, body: inner };
    }),
    body: labeled(body),
  };
  return { algorithm: withLabels, added: context.added };
}

interface LabeledBody {
  readonly body: Statement[];
  /** The variables assigned since the last label. */
  readonly assigned: Set<string>;
  /** Whether the body contains a label or ends with a jump, so that the next statement needs a label. */
  readonly breaksStep: boolean;
}

function labelBody(
  context: LabelContext,
  statements: readonly Statement[],
  before: ReadonlySet<string>,
  isFirstLabeled: boolean,
): LabeledBody {
  let assigned = new Set(before);
  let needsLabel = isFirstLabeled;
  let hasLabel = false;
  const body = statements.map((statement) => {
    const assigns = assignedBy(context, statement);
    const isAssignedTwice = assigns.some((name) => assigned.has(name));
    const label =
      statement.label ??
      (needsLabel || statement.kind === 'while' || isAssignedTwice ? newLabel(context, statement) : undefined);
    if (label !== undefined) {
      hasLabel = true;
      assigned = new Set();
    }
    for (const name of assigns) assigned.add(name);
    const inner = labelInside(context, { ...statement, label }, assigned);
    assigned = inner.assigned;
    needsLabel =
      inner.breaksStep || statement.kind === 'call' || statement.kind === 'return' || statement.kind === 'goto';
    return inner.statement;
  });
  return { body, assigned, breaksStep: hasLabel || needsLabel };
}

function labelInside(
  context: LabelContext,
  statement: Statement,
  before: Set<string>,
): { readonly statement: Statement; readonly assigned: Set<string>; readonly breaksStep: boolean } {
  const assigned = new Set(before);
  let breaksStep = false;
  const changed = withInnerBodies(statement, (body) => {
    const inner = labelBody(context, body, statement.kind === 'with' ? new Set() : before, false);
    for (const name of inner.assigned) assigned.add(name);
    breaksStep ||= inner.breaksStep;
    return inner.body;
  });
  if (statement.kind === 'with' && labelsIn(innerBodies(changed).flat()).length > 0) {
    throw new ProblemError({
      at: statement.at,
      message: 'this "with" would take more than one step',
      expected: 'no label and no "while" inside, and each variable assigned once',
    });
  }
  // The statement after a `while` is in the same step as the loop's test.
  return statement.kind === 'while'
    ? { statement: changed, assigned: before, breaksStep: false }
    : { statement: changed, assigned, breaksStep };
}

/** The variables that a statement assigns. Nested statements count only for `with`, which is always atomic. */
function assignedBy(context: LabelContext, statement: Statement): string[] {
  const { procedures, inside } = context;
  switch (statement.kind) {
    case 'assign':
      return [...new Set(statement.targets.map(({ name }) => name))];
    case 'with':
      return allStatements(statement.body).flatMap((each) => (each.kind === 'with' ? [] : assignedBy(context, each)));
    case 'call':
      return statement.procedure === inside || statement.next?.kind === 'return'
        ? ['stack', ...variablesOf(procedures)]
        : ['stack'];
    case 'return':
      return ['stack', ...variablesOf(procedures)];
    default:
      return [];
  }
}

function variablesOf(procedures: readonly Procedure[]): string[] {
  return procedures.flatMap(({ parameters, variables }) => [...parameters, ...variables].map(({ name }) => name));
}

function newLabel({ taken, added }: LabelContext, statement: Statement): Label {
  let number = added.length + 1;
  while (taken.has(`Lbl_${number}`)) number += 1;
  const name = `Lbl_${number}`;
  taken.add(name);
  added.push({ name, statement });
  return { name, modifier: '' };
}
