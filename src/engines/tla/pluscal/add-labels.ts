/**
 * Labels cut an algorithm into steps. Where the rules of PlusCal demand one and none was written, one is added: before
 * a `while`, behind what jumps, and before a second assignment to one variable in a step.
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

export interface Labelled {
  readonly algorithm: Algorithm;
  readonly added: readonly { readonly name: string; readonly statement: Statement }[];
}

interface Labelling {
  readonly taken: Set<string>;
  readonly added: { name: string; statement: Statement }[];
  readonly procedures: readonly Procedure[];
  /** The procedure whose body is read. */
  inside: string | undefined;
}

export function addLabels(algorithm: Algorithm): Labelled {
  const { procedures, processes, body } = algorithm;
  const bodies = [body, ...procedures.map((each) => each.body), ...processes.map((each) => each.body)];
  const labelling: Labelling = {
    taken: new Set(labelsIn(bodies.flat()).map(({ name }) => name)),
    added: [],
    procedures,
    inside: undefined,
  };
  const labelled = (statements: readonly Statement[]): Statement[] =>
    labelBody(labelling, statements, new Set(), true).body;
  const withLabels = {
    ...algorithm,
    processes: processes.map((each) => ({ ...each, body: labelled(each.body) })),
    procedures: procedures.map((each) => {
      labelling.inside = each.name;
      const inner = labelled(each.body);
      labelling.inside = undefined;
      return { ...each, body: inner };
    }),
    body: labelled(body),
  };
  return { algorithm: withLabels, added: labelling.added };
}

interface LabelledBody {
  readonly body: Statement[];
  /** What has been assigned since the last label. */
  readonly assigned: Set<string>;
  /** Whether there is a label inside, or a jump at the end: then what follows needs one. */
  readonly breaksStep: boolean;
}

function labelBody(
  labelling: Labelling,
  statements: readonly Statement[],
  before: ReadonlySet<string>,
  isFirstLabelled: boolean,
): LabelledBody {
  let assigned = new Set(before);
  let needsLabel = isFirstLabelled;
  let hasLabel = false;
  const body = statements.map((statement) => {
    const assigns = assignedBy(labelling, statement);
    const isAssignedTwice = assigns.some((name) => assigned.has(name));
    const label =
      statement.label ??
      (needsLabel || statement.kind === 'while' || isAssignedTwice ? newLabel(labelling, statement) : undefined);
    if (label !== undefined) {
      hasLabel = true;
      assigned = new Set();
    }
    for (const name of assigns) assigned.add(name);
    const inner = labelInside(labelling, { ...statement, label }, assigned);
    assigned = inner.assigned;
    needsLabel =
      inner.breaksStep || statement.kind === 'call' || statement.kind === 'return' || statement.kind === 'goto';
    return inner.statement;
  });
  return { body, assigned, breaksStep: hasLabel || needsLabel };
}

function labelInside(
  labelling: Labelling,
  statement: Statement,
  before: Set<string>,
): { readonly statement: Statement; readonly assigned: Set<string>; readonly breaksStep: boolean } {
  const assigned = new Set(before);
  let breaksStep = false;
  const changed = withInnerBodies(statement, (body) => {
    const inner = labelBody(labelling, body, statement.kind === 'with' ? new Set() : before, false);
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
  // Behind a `while` comes what follows its test, in the same step.
  return statement.kind === 'while'
    ? { statement: changed, assigned: before, breaksStep: false }
    : { statement: changed, assigned, breaksStep };
}

/** Variables that the statement assigns to; those inside count only for `with`, which is never cut. */
function assignedBy(labelling: Labelling, statement: Statement): string[] {
  const { procedures, inside } = labelling;
  switch (statement.kind) {
    case 'assign':
      return [...new Set(statement.targets.map(({ name }) => name))];
    case 'with':
      return allStatements(statement.body).flatMap((each) => (each.kind === 'with' ? [] : assignedBy(labelling, each)));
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

function newLabel({ taken, added }: Labelling, statement: Statement): Label {
  let number = added.length + 1;
  while (taken.has(`Lbl_${number}`)) number += 1;
  const name = `Lbl_${number}`;
  taken.add(name);
  added.push({ name, statement });
  return { name, modifier: '' };
}
