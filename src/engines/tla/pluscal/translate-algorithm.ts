/**
 * The translation of an algorithm, unit by unit as TLC's translator writes it: variables, Init, an action for each
 * label, Next, Spec and Termination.
 */
import { nameNode } from '../syntax/nodes.ts';
import type { Place } from '../syntax/source.ts';
import type { Definition, Expression, Parameter, Unit } from '../syntax/syntax-tree.ts';
import {
  type Algorithm,
  allStatements,
  innerBodies,
  labelsIn,
  type Process,
  type Statement,
  type VariableDeclaration,
} from './algorithm.ts';
import { boundSelf, definition, equal, junction, quantifiedSelf, text } from './nodes.ts';
import { cutSteps, firstLabel, type Step } from './steps.ts';
import { translateStep } from './translate-step.ts';
import { type Context, expressionInStep } from './variables.ts';

export interface Translating {
  readonly algorithm: Algorithm;
  readonly at: Place;
  readonly hasPc: boolean;
  readonly isMultiprocess: boolean;
  readonly variables: readonly string[];
  /** Variables of which every process has its own. */
  readonly perProcess: ReadonlySet<string>;
}

const DEFAULT = 'defaultInitValue';

export function translateAlgorithm(algorithm: Algorithm): Unit[] {
  const translating = prepare(algorithm);
  const { at, variables, hasPc, isMultiprocess } = translating;
  // `define` may speak of global variables, so those come first.
  const globals = ['pc', 'stack', ...algorithm.variables.map(({ name }) => name)];
  const before = variables.filter((name) => globals.includes(name));
  const declare = (names: readonly string[]): Unit[] => names.map((name) => ({ kind: 'variable', at, name }));
  const actions = isMultiprocess ? processActions(translating) : mainActions(translating);
  const constant: Unit[] = usesDefault(algorithm) ? [{ kind: 'constant', at, name: DEFAULT, arity: 0 }] : [];
  const simple = (name: string, body: Expression): Definition => definition(at, name, [], body);
  const isEndless = endsNever(algorithm);
  const next = nextAction(translating, isEndless);
  const units = [
    ...constant,
    ...declare(before),
    ...algorithm.definitions,
    ...declare(variables.filter((name) => !before.includes(name))),
    simple('vars', { kind: 'tuple', at, items: variables.map((name) => nameNode(at, name)) }),
    ...(isMultiprocess ? [simple('ProcSet', processSet(translating))] : []),
    simple('Init', initialPredicate(translating)),
    ...actions,
    ...(isEndless ? [] : [simple('Terminating', terminating(translating))]),
    ...(next === undefined ? [] : [simple('Next', next)]),
    simple('Spec', fairnessOf(translating)),
    ...(hasPc && !isEndless
      ? [simple('Termination', { kind: 'unary', at, operator: '<>', operand: allDone(translating) })]
      : []),
  ];
  return units;
}

function prepare(algorithm: Algorithm): Translating {
  const { procedures, processes, at } = algorithm;
  const isMultiprocess = processes.length > 0;
  const hasPc = !needsNoPc(algorithm);
  const names = (declared: readonly VariableDeclaration[]): string[] => declared.map(({ name }) => name);
  const ofProcedures = procedures.flatMap((each) => names([...each.parameters, ...each.variables]));
  const ofSets = processes.filter(({ isSet }) => isSet).flatMap((each) => names(each.variables));
  const stack = procedures.length > 0 ? ['stack'] : [];
  const variables = [
    ...(hasPc ? ['pc'] : []),
    ...names(algorithm.variables),
    ...stack,
    ...ofProcedures,
    ...processes.flatMap((each) => names(each.variables)),
  ];
  const perProcess = new Set(isMultiprocess ? ['pc', ...stack, ...ofProcedures, ...ofSets] : []);
  return { algorithm, at, hasPc, isMultiprocess, variables, perProcess };
}

function usesDefault({ variables, procedures, processes }: Algorithm): boolean {
  const all = [
    variables,
    ...procedures.flatMap((each) => [each.parameters, each.variables]),
    ...processes.map((each) => each.variables),
  ];
  return all.flat().some(({ value }) => value === undefined);
}

function processSet({ algorithm, at }: Translating): Expression {
  const sets = algorithm.processes.map(
    ({ identity, isSet }): Expression => (isSet ? identity : { kind: 'set', at, items: [identity] }),
  );
  return sets.reduce((left, right) => ({ kind: 'binary', at, operator: '\\cup', left, right }));
}

/** [self \in S |-> value]. */
function forEach(at: Place, set: Expression, value: Expression): Expression {
  return { kind: 'function', at, binders: [{ variables: [boundSelf(at)], isTuple: false, set }], value };
}

// ---------------------------------------------------------------- Init

function initialPredicate(translating: Translating): Expression {
  const { algorithm, at, hasPc, isMultiprocess } = translating;
  const all = nameNode(at, 'ProcSet');
  const context = { ...translating, self: nameNode(at, 'self') };
  const plain = (declared: VariableDeclaration): Expression => initialValue(declared, context);
  const ofProcedures = algorithm.procedures.flatMap(({ parameters, variables }) => [...parameters, ...variables]);
  const start = isMultiprocess ? forEach(at, all, firstLabels(translating)) : text(at, firstLabel(algorithm.body));
  const empty: Expression = { kind: 'tuple', at, items: [] };
  return junction(at, 'and', [
    ...algorithm.variables.map(plain),
    ...ofProcedures.map((each) => (isMultiprocess ? initialFunction(each, all, translating) : plain(each))),
    ...algorithm.processes.flatMap(({ variables, identity, isSet }) => {
      const own = { ...translating, self: identity };
      return variables.map((each) => (isSet ? initialFunction(each, identity, translating) : initialValue(each, own)));
    }),
    ...(algorithm.procedures.length === 0
      ? []
      : [equal(at, nameNode(at, 'stack'), isMultiprocess ? forEach(at, all, empty) : empty)]),
    ...(hasPc ? [equal(at, nameNode(at, 'pc'), start)] : []),
  ]);
}

function initialValue({ at, name, value, isElement }: VariableDeclaration, context: Context): Expression {
  const right = value === undefined ? nameNode(at, DEFAULT) : expressionInStep(context, value, new Set());
  return { kind: 'binary', at, operator: isElement ? '\\in' : '=', left: nameNode(at, name), right };
}

/** A value for each process: x = [self \in S |-> e], or x \in [S -> T]. */
function initialFunction(declared: VariableDeclaration, set: Expression, translating: Translating): Expression {
  const { at, name, value, isElement } = declared;
  const context = { ...translating, self: nameNode(at, 'self') };
  const each = value === undefined ? nameNode(at, DEFAULT) : expressionInStep(context, value, new Set());
  if (!isElement) return equal(at, nameNode(at, name), forEach(at, set, each));
  const right: Expression = { kind: 'function-set', at, domain: set, range: each };
  return { kind: 'binary', at, operator: '\\in', left: nameNode(at, name), right };
}

/** CASE self \in S -> "L1" [] self = 0 -> "L2". */
function firstLabels({ algorithm, at }: Translating): Expression {
  const { processes } = algorithm;
  const [only] = processes;
  if (only !== undefined && processes.length === 1) return text(at, firstLabel(only.body));
  const arms = processes.map(({ identity, isSet, body }) => {
    const self = nameNode(at, 'self');
    const condition: Expression = { kind: 'binary', at, operator: isSet ? '\\in' : '=', left: self, right: identity };
    return { condition, value: text(at, firstLabel(body)) };
  });
  return { kind: 'case', at, arms, other: undefined };
}

// ---------------------------------------------------------------- actions

function mainActions(translating: Translating): Definition[] {
  const { algorithm, at, hasPc } = translating;
  const context = { ...translating, self: nameNode(at, 'self') };
  const steps = cutSteps({ ...translating, inside: undefined }, algorithm.body, 'Done');
  const main = steps.map((step) => translateStep(context, step, [], hasPc));
  const procedures = procedureActions(translating, context, []);
  return hasPc ? [...procedures, ...main] : main.map((each) => ({ ...each, name: 'Next' }));
}

function processActions(translating: Translating): Definition[] {
  const { algorithm, at } = translating;
  const parameter: Parameter = { kind: 'parameter', at, name: 'self', arity: 0 };
  const inSet = { ...translating, self: nameNode(at, 'self') };
  return [
    ...procedureActions(translating, inSet, [parameter]),
    ...algorithm.processes.flatMap((process) => {
      const steps = cutSteps({ ...translating, inside: undefined }, process.body, 'Done');
      const context = process.isSet ? inSet : { ...translating, self: process.identity };
      return actionsOf(translating, process.name, steps, context, process.isSet ? [parameter] : []);
    }),
  ];
}

function procedureActions(translating: Translating, context: Context, parameters: readonly Parameter[]): Definition[] {
  return translating.algorithm.procedures.flatMap((procedure) => {
    const steps = cutSteps({ ...translating, inside: procedure }, procedure.body, 'Error');
    return actionsOf(translating, procedure.name, steps, context, parameters);
  });
}

/** An action for each label, and one that is any of them. */
function actionsOf(
  { at, hasPc }: Translating,
  name: string,
  steps: readonly Step[],
  context: Context,
  parameters: readonly Parameter[],
): Definition[] {
  const actions = steps.map((step) => translateStep(context, step, parameters, hasPc));
  if (!hasPc) return actions.map((each) => ({ ...each, name }));
  const given = parameters.map((each) => nameNode(at, each.name));
  const uses = actions.map((each) => nameNode(at, each.name, given));
  return [...actions, definition(at, name, parameters, anyOf(at, uses))];
}

function anyOf(at: Place, items: readonly Expression[]): Expression {
  return items.length === 1 ? (items[0] as Expression) : junction(at, 'or', items);
}

// ---------------------------------------------------------------- Next

function nextAction(translating: Translating, isEndless: boolean): Expression | undefined {
  const { algorithm, at, isMultiprocess, hasPc } = translating;
  if (!isMultiprocess && !hasPc) return undefined;
  const { procedures, processes } = algorithm;
  // A name has one meaning, so each \E self needs a node of its own.
  const use = (name: string): Expression => nameNode(at, name, [nameNode(at, 'self')]);
  const ending = isEndless ? [] : [nameNode(at, 'Terminating')];
  if (!isMultiprocess) {
    const steps = cutSteps({ ...translating, inside: undefined }, algorithm.body, 'Done');
    const names = [...procedures.map(({ name }) => name), ...steps.map(({ label }) => label.name)];
    return anyOf(at, [...names.map((name) => nameNode(at, name)), ...ending]);
  }
  const called = procedures.map(({ name }) => use(name));
  const some = (set: Expression, body: Expression): Expression => quantifiedSelf(at, '\\E', set, body);
  return anyOf(at, [
    ...processes.filter(({ isSet }) => !isSet).map(({ name }) => nameNode(at, name)),
    ...(called.length === 0 ? [] : [some(nameNode(at, 'ProcSet'), anyOf(at, called))]),
    ...processes.filter(({ isSet }) => isSet).map(({ name, identity }) => some(identity, use(name))),
    ...ending,
  ]);
}

/** Everything stands at "Done". */
function allDone({ at, isMultiprocess }: Translating): Expression {
  const pc = nameNode(at, 'pc');
  const done = text(at, 'Done');
  if (!isMultiprocess) return equal(at, pc, done);
  const own: Expression = { kind: 'apply', at, function: pc, arguments: [nameNode(at, 'self')] };
  return quantifiedSelf(at, '\\A', nameNode(at, 'ProcSet'), equal(at, own, done));
}

/** Without this step, an algorithm that is done would count as a deadlock. */
function terminating(translating: Translating): Expression {
  const { at } = translating;
  const operand = nameNode(at, 'vars');
  return junction(at, 'and', [allDone(translating), { kind: 'unary', at, operator: 'UNCHANGED', operand }]);
}

// ---------------------------------------------------------------- endless processes

/** Whether no state is the last one: then nothing has to allow stuttering at the end. */
function endsNever(algorithm: Algorithm): boolean {
  const { processes, procedures, body } = algorithm;
  const bodies = [body, ...processes.map((each) => each.body), ...procedures.map((each) => each.body)];
  if (allStatements(bodies.flat()).some((each) => each.kind === 'goto' && each.target === 'Done')) return false;
  return processes.length === 0 ? isEndless(body) : processes.some((each) => isEndless(each.body));
}

/** Where each process is one endless step, nothing has to say where it stands. */
function needsNoPc(algorithm: Algorithm): boolean {
  const { processes, procedures, body } = algorithm;
  const bodies = processes.length === 0 ? [body] : processes.map((each) => each.body);
  return procedures.length === 0 && bodies.every((each) => isEndless(each) && isOneStep(each));
}

/** `while TRUE` around a whole body: such a process never ends. */
function isEndless(body: readonly Statement[]): boolean {
  const [only] = body;
  if (body.length !== 1 || only?.kind !== 'while' || only.condition.kind !== 'boolean') return false;
  const { source, end } = only.condition.at;
  // TLC's translator does not see through `while (TRUE) do`, and keeps a pc that nothing needs.
  return only.condition.value && !/^\s*\)\s*do\b/.test(source.text.slice(end, end + 100));
}

function isOneStep([loop]: readonly Statement[]): boolean {
  const inside = loop === undefined ? [] : allStatements(innerBodies(loop).flat());
  return inside.every(({ label, kind }) => label === undefined && kind !== 'goto');
}

// ---------------------------------------------------------------- Spec

/** Init, steps of Next, and what `fair` and the modifiers of labels promise. */
function fairnessOf(translating: Translating): Expression {
  const { algorithm, at } = translating;
  const subscript = nameNode(at, 'vars');
  const next = nameNode(at, 'Next');
  const steps: Expression = { kind: 'step', at, changing: false, action: next, subscript };
  return junction(at, 'and', [
    nameNode(at, 'Init'),
    { kind: 'unary', at, operator: '[]', operand: steps },
    ...(algorithm.isFair ? [fair(translating, next, false)] : []),
    ...algorithm.processes
      .filter(({ fairness }) => fairness !== 'unfair')
      .map((each) => fairProcess(translating, each)),
  ]);
}

function fair({ at }: Translating, action: Expression, strong: boolean): Expression {
  return { kind: 'fairness', at, strong, subscript: nameNode(at, 'vars'), action };
}

/** The process and every procedure that it calls, each without its labels L:-, and with its labels L:+ made strong. */
function fairProcess(translating: Translating, process: Process): Expression {
  const { algorithm, at } = translating;
  const { identity, isSet, fairness, name, body } = process;
  const self = isSet ? nameNode(at, 'self') : identity;
  const called = new Set(callsIn(body));
  // What they call in turn; a set grows while it is gone through.
  for (const each of called) {
    for (const inner of callsIn(algorithm.procedures.find((one) => one.name === each)?.body ?? [])) called.add(inner);
  }
  const items = [
    ...fairBody(translating, name, body, self, isSet ? [self] : [], fairness === 'strong'),
    ...algorithm.procedures
      .filter((each) => called.has(each.name))
      .flatMap((each) => fairBody(translating, each.name, each.body, self, [self], fairness === 'strong')),
  ];
  const all = items.length === 1 ? (items[0] as Expression) : junction(at, 'and', items);
  if (!isSet) return all;
  return quantifiedSelf(at, '\\A', identity, all);
}

function fairBody(
  translating: Translating,
  name: string,
  body: readonly Statement[],
  self: Expression,
  given: readonly Expression[],
  strong: boolean,
): Expression[] {
  const { at } = translating;
  const action = nameNode(at, name, given);
  const left = labelsWith(body, '-').map((label) => text(at, label));
  const [only] = left;
  const pc: Expression = { kind: 'apply', at, function: nameNode(at, 'pc'), arguments: [self] };
  const isElsewhere: Expression =
    left.length === 1 && only !== undefined
      ? { kind: 'binary', at, operator: '#', left: pc, right: only }
      : { kind: 'binary', at, operator: '\\notin', left: pc, right: { kind: 'set', at, items: left } };
  return [
    fair(translating, left.length === 0 ? action : junction(at, 'and', [isElsewhere, action]), strong),
    ...(strong ? [] : labelsWith(body, '+').map((label) => fair(translating, nameNode(at, label, given), true))),
  ];
}

function labelsWith(statements: readonly Statement[], modifier: '+' | '-'): string[] {
  return labelsIn(statements).flatMap((label) => (label.modifier === modifier ? [label.name] : []));
}

function callsIn(statements: readonly Statement[]): string[] {
  return allStatements(statements).flatMap((each) => (each.kind === 'call' ? [each.procedure] : []));
}
