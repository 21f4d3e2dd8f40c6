/**
 * Translates an algorithm to the same units as TLC's translator: variables, Init, one action per label, Next, Spec and
 * Termination.
 */
import { nameNode } from '../syntax/nodes.ts';
import type { Span } from '../syntax/source.ts';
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
import { firstLabel, type Step, splitSteps } from './steps.ts';
import { translateStep } from './translate-step.ts';
import { type Context, expressionInStep } from './variables.ts';

export interface Translation {
  readonly algorithm: Algorithm;
  readonly at: Span;
  readonly hasPc: boolean;
  readonly isMultiprocess: boolean;
  readonly variables: readonly string[];
  /** Variables that have one value per process. */
  readonly perProcess: ReadonlySet<string>;
}

const DEFAULT = 'defaultInitValue';

export function translateAlgorithm(algorithm: Algorithm): Unit[] {
  const translation = prepare(algorithm);
  const { at, variables, hasPc, isMultiprocess } = translation;
  // `define` may refer to global variables, so they are declared first.
  const globals = ['pc', 'stack', ...algorithm.variables.map(({ name }) => name)];
  const before = variables.filter((name) => globals.includes(name));
  const declare = (names: readonly string[]): Unit[] => names.map((name) => ({ kind: 'variable', at, name }));
  const actions = isMultiprocess ? processActions(translation) : mainActions(translation);
  const constant: Unit[] = usesDefault(algorithm) ? [{ kind: 'constant', at, name: DEFAULT, arity: 0 }] : [];
  const simple = (name: string, body: Expression): Definition => definition(at, name, [], body);
  const isInfiniteLoop = neverTerminates(algorithm);
  const next = nextAction(translation, isInfiniteLoop);
  const units = [
    ...constant,
    ...declare(before),
    ...algorithm.definitions,
    ...declare(variables.filter((name) => !before.includes(name))),
    simple('vars', { kind: 'tuple', at, items: variables.map((name) => nameNode(at, name)) }),
    ...(isMultiprocess ? [simple('ProcSet', processSet(translation))] : []),
    simple('Init', initialPredicate(translation)),
    ...actions,
    ...(isInfiniteLoop ? [] : [simple('Terminating', terminating(translation))]),
    ...(next === undefined ? [] : [simple('Next', next)]),
    simple('Spec', specFormula(translation)),
    ...(hasPc && !isInfiniteLoop
      ? [simple('Termination', { kind: 'unary', at, operator: '<>', operand: allDone(translation) })]
      : []),
  ];
  return units;
}

function prepare(algorithm: Algorithm): Translation {
  const { procedures, processes, at } = algorithm;
  const isMultiprocess = processes.length > 0;
  const hasPc = !needsNoPc(algorithm);
  const names = (declared: readonly VariableDeclaration[]): string[] => declared.map(({ name }) => name);
  const procedureVariables = procedures.flatMap((each) => names([...each.parameters, ...each.variables]));
  const processSetVariables = processes.filter(({ isSet }) => isSet).flatMap((each) => names(each.variables));
  const stack = procedures.length > 0 ? ['stack'] : [];
  const variables = [
    ...(hasPc ? ['pc'] : []),
    ...names(algorithm.variables),
    ...stack,
    ...procedureVariables,
    ...processes.flatMap((each) => names(each.variables)),
  ];
  const perProcess = new Set(isMultiprocess ? ['pc', ...stack, ...procedureVariables, ...processSetVariables] : []);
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

function processSet({ algorithm, at }: Translation): Expression {
  const sets = algorithm.processes.map(
    ({ identity, isSet }): Expression => (isSet ? identity : { kind: 'set', at, items: [identity] }),
  );
  return sets.reduce((left, right) => ({ kind: 'binary', at, operator: '\\cup', left, right }));
}

/** [self \in S |-> value]. */
function perProcessFunction(at: Span, set: Expression, value: Expression): Expression {
  return { kind: 'function', at, binders: [{ variables: [boundSelf(at)], isTuple: false, set }], value };
}

// ---------------------------------------------------------------- Init

function initialPredicate(translation: Translation): Expression {
  const { algorithm, at, hasPc, isMultiprocess } = translation;
  const all = nameNode(at, 'ProcSet');
  const context = { ...translation, self: nameNode(at, 'self') };
  const plain = (declared: VariableDeclaration): Expression => initialValue(declared, context);
  const procedureVariables = algorithm.procedures.flatMap(({ parameters, variables }) => [...parameters, ...variables]);
  const start = isMultiprocess
    ? perProcessFunction(at, all, firstLabels(translation))
    : text(at, firstLabel(algorithm.body));
  const empty: Expression = { kind: 'tuple', at, items: [] };
  return junction(at, 'and', [
    ...algorithm.variables.map(plain),
    ...procedureVariables.map((each) => (isMultiprocess ? initialFunction(each, all, translation) : plain(each))),
    ...algorithm.processes.flatMap(({ variables, identity, isSet }) => {
      const own = { ...translation, self: identity };
      return variables.map((each) => (isSet ? initialFunction(each, identity, translation) : initialValue(each, own)));
    }),
    ...(algorithm.procedures.length === 0
      ? []
      : [equal(at, nameNode(at, 'stack'), isMultiprocess ? perProcessFunction(at, all, empty) : empty)]),
    ...(hasPc ? [equal(at, nameNode(at, 'pc'), start)] : []),
  ]);
}

function initialValue({ at, name, value, isElement }: VariableDeclaration, context: Context): Expression {
  const right = value === undefined ? nameNode(at, DEFAULT) : expressionInStep(context, value, new Set());
  return { kind: 'binary', at, operator: isElement ? '\\in' : '=', left: nameNode(at, name), right };
}

/** A value for each process: x = [self \in S |-> e], or x \in [S -> T]. */
function initialFunction(declared: VariableDeclaration, set: Expression, translation: Translation): Expression {
  const { at, name, value, isElement } = declared;
  const context = { ...translation, self: nameNode(at, 'self') };
  const each = value === undefined ? nameNode(at, DEFAULT) : expressionInStep(context, value, new Set());
  if (!isElement) return equal(at, nameNode(at, name), perProcessFunction(at, set, each));
  const right: Expression = { kind: 'function-set', at, domain: set, range: each };
  return { kind: 'binary', at, operator: '\\in', left: nameNode(at, name), right };
}

/** CASE self \in S -> "L1" [] self = 0 -> "L2". */
function firstLabels({ algorithm, at }: Translation): Expression {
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

function mainActions(translation: Translation): Definition[] {
  const { algorithm, at, hasPc } = translation;
  const context = { ...translation, self: nameNode(at, 'self') };
  const steps = splitSteps({ ...translation, inside: undefined }, algorithm.body, 'Done');
  const main = steps.map((step) => translateStep(context, step, [], hasPc));
  const procedures = procedureActions(translation, context, []);
  return hasPc ? [...procedures, ...main] : main.map((each) => ({ ...each, name: 'Next' }));
}

function processActions(translation: Translation): Definition[] {
  const { algorithm, at } = translation;
  const parameter: Parameter = { kind: 'parameter', at, name: 'self', arity: 0 };
  const inSet = { ...translation, self: nameNode(at, 'self') };
  return [
    ...procedureActions(translation, inSet, [parameter]),
    ...algorithm.processes.flatMap((process) => {
      const steps = splitSteps({ ...translation, inside: undefined }, process.body, 'Done');
      const context = process.isSet ? inSet : { ...translation, self: process.identity };
      return actionsOf(translation, process.name, steps, context, process.isSet ? [parameter] : []);
    }),
  ];
}

function procedureActions(translation: Translation, context: Context, parameters: readonly Parameter[]): Definition[] {
  return translation.algorithm.procedures.flatMap((procedure) => {
    const steps = splitSteps({ ...translation, inside: procedure }, procedure.body, 'Error');
    return actionsOf(translation, procedure.name, steps, context, parameters);
  });
}

/** One action per label, and their disjunction. */
function actionsOf(
  { at, hasPc }: Translation,
  name: string,
  steps: readonly Step[],
  context: Context,
  parameters: readonly Parameter[],
): Definition[] {
  const actions = steps.map((step) => translateStep(context, step, parameters, hasPc));
  if (!hasPc) return actions.map((each) => ({ ...each, name }));
  const args = parameters.map((each) => nameNode(at, each.name));
  const uses = actions.map((each) => nameNode(at, each.name, args));
  return [...actions, definition(at, name, parameters, anyOf(at, uses))];
}

function anyOf(at: Span, items: readonly Expression[]): Expression {
  return items.length === 1 ? (items[0] as Expression) : junction(at, 'or', items);
}

// ---------------------------------------------------------------- Next

function nextAction(translation: Translation, isInfiniteLoop: boolean): Expression | undefined {
  const { algorithm, at, isMultiprocess, hasPc } = translation;
  if (!isMultiprocess && !hasPc) return undefined;
  const { procedures, processes } = algorithm;
  // Resolution stores the declaration in the name node, so each \E self needs its own node.
  const use = (name: string): Expression => nameNode(at, name, [nameNode(at, 'self')]);
  const ending = isInfiniteLoop ? [] : [nameNode(at, 'Terminating')];
  if (!isMultiprocess) {
    const steps = splitSteps({ ...translation, inside: undefined }, algorithm.body, 'Done');
    const names = [...procedures.map(({ name }) => name), ...steps.map(({ label }) => label.name)];
    return anyOf(at, [...names.map((name) => nameNode(at, name)), ...ending]);
  }
  const called = procedures.map(({ name }) => use(name));
  const existsSelf = (set: Expression, body: Expression): Expression => quantifiedSelf(at, '\\E', set, body);
  return anyOf(at, [
    ...processes.filter(({ isSet }) => !isSet).map(({ name }) => nameNode(at, name)),
    ...(called.length === 0 ? [] : [existsSelf(nameNode(at, 'ProcSet'), anyOf(at, called))]),
    ...processes.filter(({ isSet }) => isSet).map(({ name, identity }) => existsSelf(identity, use(name))),
    ...ending,
  ]);
}

/** Every process is at the label "Done". */
function allDone({ at, isMultiprocess }: Translation): Expression {
  const pc = nameNode(at, 'pc');
  const done = text(at, 'Done');
  if (!isMultiprocess) return equal(at, pc, done);
  const processPc: Expression = { kind: 'apply', at, function: pc, arguments: [nameNode(at, 'self')] };
  return quantifiedSelf(at, '\\A', nameNode(at, 'ProcSet'), equal(at, processPc, done));
}

/** The stuttering step that keeps a terminated algorithm from being reported as a deadlock. */
function terminating(translation: Translation): Expression {
  const { at } = translation;
  const operand = nameNode(at, 'vars');
  return junction(at, 'and', [allDone(translation), { kind: 'unary', at, operator: 'UNCHANGED', operand }]);
}

// ---------------------------------------------------------------- non-terminating processes

/** Whether the algorithm never terminates, so that it needs no Terminating action. */
function neverTerminates(algorithm: Algorithm): boolean {
  const { processes, procedures, body } = algorithm;
  const bodies = [body, ...processes.map((each) => each.body), ...procedures.map((each) => each.body)];
  if (allStatements(bodies.flat()).some((each) => each.kind === 'goto' && each.target === 'Done')) return false;
  return processes.length === 0 ? isInfiniteLoop(body) : processes.some((each) => isInfiniteLoop(each.body));
}

/** No program counter is needed if each process is a single step in an infinite loop. */
function needsNoPc(algorithm: Algorithm): boolean {
  const { processes, procedures, body } = algorithm;
  const bodies = processes.length === 0 ? [body] : processes.map((each) => each.body);
  return procedures.length === 0 && bodies.every((each) => isInfiniteLoop(each) && isOneStep(each));
}

/** Whether the whole body is one `while TRUE` loop. */
function isInfiniteLoop(body: readonly Statement[]): boolean {
  const [only] = body;
  if (body.length !== 1 || only?.kind !== 'while' || only.condition.kind !== 'boolean') return false;
  const { source, end } = only.condition.at;
  // TLC's translator does not recognize `while (TRUE) do` as infinite, and keeps an unnecessary pc.
  return only.condition.value && !/^\s*\)\s*do\b/.test(source.text.slice(end, end + 100));
}

function isOneStep([loop]: readonly Statement[]): boolean {
  const inside = loop === undefined ? [] : allStatements(innerBodies(loop).flat());
  return inside.every(({ label, kind }) => label === undefined && kind !== 'goto');
}

// ---------------------------------------------------------------- Spec

/** Spec: Init, [][Next]_vars, and the fairness conditions from `fair` and the label modifiers. */
function specFormula(translation: Translation): Expression {
  const { algorithm, at } = translation;
  const subscript = nameNode(at, 'vars');
  const next = nameNode(at, 'Next');
  const steps: Expression = { kind: 'step', at, changing: false, action: next, subscript };
  return junction(at, 'and', [
    nameNode(at, 'Init'),
    { kind: 'unary', at, operator: '[]', operand: steps },
    ...(algorithm.isFair ? [fair(translation, next, false)] : []),
    ...algorithm.processes
      .filter(({ fairness }) => fairness !== 'unfair')
      .map((each) => fairProcess(translation, each)),
  ]);
}

function fair({ at }: Translation, action: Expression, strong: boolean): Expression {
  return { kind: 'fairness', at, strong, subscript: nameNode(at, 'vars'), action };
}

/** Fairness of a process and the procedures that it calls, excluding labels L:- and with strong fairness for L:+. */
function fairProcess(translation: Translation, process: Process): Expression {
  const { algorithm, at } = translation;
  const { identity, isSet, fairness, name, body } = process;
  const self = isSet ? nameNode(at, 'self') : identity;
  const called = new Set(callsIn(body));
  // Transitive closure: the set grows while it is iterated.
  for (const each of called) {
    for (const inner of callsIn(algorithm.procedures.find((procedure) => procedure.name === each)?.body ?? []))
      called.add(inner);
  }
  const items = [
    ...fairBody(translation, name, body, self, isSet ? [self] : [], fairness === 'strong'),
    ...algorithm.procedures
      .filter((each) => called.has(each.name))
      .flatMap((each) => fairBody(translation, each.name, each.body, self, [self], fairness === 'strong')),
  ];
  const all = items.length === 1 ? (items[0] as Expression) : junction(at, 'and', items);
  if (!isSet) return all;
  return quantifiedSelf(at, '\\A', identity, all);
}

function fairBody(
  translation: Translation,
  name: string,
  body: readonly Statement[],
  self: Expression,
  args: readonly Expression[],
  strong: boolean,
): Expression[] {
  const { at } = translation;
  const action = nameNode(at, name, args);
  const excluded = labelsWith(body, '-').map((label) => text(at, label));
  const [only] = excluded;
  const pc: Expression = { kind: 'apply', at, function: nameNode(at, 'pc'), arguments: [self] };
  const isElsewhere: Expression =
    excluded.length === 1 && only !== undefined
      ? { kind: 'binary', at, operator: '#', left: pc, right: only }
      : { kind: 'binary', at, operator: '\\notin', left: pc, right: { kind: 'set', at, items: excluded } };
  return [
    fair(translation, excluded.length === 0 ? action : junction(at, 'and', [isElsewhere, action]), strong),
    ...(strong ? [] : labelsWith(body, '+').map((label) => fair(translation, nameNode(at, label, args), true))),
  ];
}

function labelsWith(statements: readonly Statement[], modifier: '+' | '-'): string[] {
  return labelsIn(statements).flatMap((label) => (label.modifier === modifier ? [label.name] : []));
}

function callsIn(statements: readonly Statement[]): string[] {
  return allStatements(statements).flatMap((each) => (each.kind === 'call' ? [each.procedure] : []));
}
