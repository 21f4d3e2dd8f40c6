/**
 * Compiles a user's model for the linearizability checker. A nondeterministic model is made deterministic by the subset
 * construction: the checker's state is the sorted list of the possible states, each as JSON text.
 */

import { attempt, FailureError, fail, renderReceived } from '../../../kernel/failure.ts';
import {
  copyJson,
  expectKeys,
  expectOptionalFunction,
  failOnArgument,
  isPlainObject,
} from '../../../kernel/javascript-values.ts';
import type { Exercised, Requirement } from '../../../kernel/verdict.ts';
import type { History, Operation, Value } from '../history.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { identityOf, sameValue } from '../values.ts';
import { wholeObjectOf } from './actions.ts';
import { findConstrainedAction, type ProbedModel, signatureOf } from './find-constrained-action.ts';
import type { Action, Model } from './model.ts';

const EXAMPLE = '{ initial: 0, step: (count) => ({ state: count + 1, output: count }) }';

/** `Model` of `quorate/histories`, before its results have been validated. */
interface UserModel {
  readonly name?: string;
  readonly initial: unknown;
  readonly reads?: readonly string[];
  step(state: unknown, operation: object): unknown;
  describeState?(state: unknown): string;
}

interface Exercise {
  readonly counts: Exercised;
  readonly requires: readonly [Requirement, ...Requirement[]];
}

interface CompiledEffect {
  /** JSON text. Key order is kept, because a model may depend on it. */
  readonly state: string;
  /** Undefined if any output is legal. */
  readonly output: Value | undefined;
}

export interface CompiledModel {
  readonly name: string;
  readonly model: Model;
  /** The effects of an action in any of the possible states, whatever output was recorded. */
  readonly effectsOf: (states: Value, action: Action) => readonly CompiledEffect[];
}

export function compileModel(candidate: unknown): CompiledModel {
  const user = checkModel(candidate);
  const effectsOf: CompiledModel['effectsOf'] = (states, action) =>
    (states as readonly string[]).flatMap((state) => applyStep(user, state, action));
  const model: Model = {
    name: 'custom',
    initial: [JSON.stringify(copyJson(user.initial, 'model.initial'))],
    interpret: (operation) => {
      const { f, input, output, outcome } = operation;
      const isRead = user.reads?.includes(f) === true;
      if (outcome === 'failed' || (isRead && outcome === 'open')) return undefined;
      const result = outcome === 'ok' ? output : undefined;
      return { f, argument: input, result, isRead, touches: wholeObjectOf(operation) };
    },
    step: (states, action) => {
      const legal = effectsOf(states, action).filter(
        ({ output }) => output === undefined || action.result === undefined || sameValue(output, action.result),
      );
      const after = [...new Set(legal.map(({ state }) => state))].sort();
      if (after.length > 1 && (user.reads ?? []).length > 0) failOnNondeterminism(action.f);
      return after.length === 0 ? undefined : after;
    },
    returns: (states, action) => {
      const effects = effectsOf(states, action);
      return effects.length === 1 ? effects[0]?.output : undefined;
    },
    describe: ({ f, argument, result }) =>
      `called ${f}(${argument === null ? '' : renderReceived(argument)})${result == null ? '' : ` and got ${renderReceived(result)}`}`,
    describeState: (states) => (states as readonly string[]).map((state) => describeState(user, state)).join(' or '),
  };
  return { name: user.name ?? 'custom model', model, effectsOf };
}

function checkModel(model: unknown): UserModel {
  if (!isPlainObject(model)) return failOnArgument('model', model, 'the name of a model, or an object', EXAMPLE);
  const { name, initial, step, reads, describeState } = model;
  if (typeof step !== 'function') failOnArgument('model.step', step, 'a function', EXAMPLE);
  if (initial === undefined) failOnArgument('model.initial', initial, 'the initial state, such as null', EXAMPLE);
  if (name !== undefined && typeof name !== 'string') failOnArgument('model.name', name, 'a string', EXAMPLE);
  if (reads !== undefined && !(Array.isArray(reads) && reads.every((f) => typeof f === 'string')))
    failOnArgument('model.reads', reads, 'an array of operation names', "reads: ['get']");
  expectOptionalFunction('model.describeState', describeState, 'describeState: (state) => state.join()');
  return model as unknown as UserModel;
}

function applyStep(user: UserModel, state: string, { f, argument, result, isRead }: Action): CompiledEffect[] {
  const operation = { f, input: structuredClone(argument), output: structuredClone(result) };
  const returned = callUser('step', `${f} in the state ${state}`, () => user.step(JSON.parse(state), operation));
  if (returned === undefined) return [];
  return [returned].flat().map((effect: unknown) => {
    if (!isPlainObject(effect) || effect.state === undefined) {
      const expected = '{ state, output? }, an array of them, or undefined for an illegal operation';
      return failOnArgument(`the result of model.step for ${f}`, effect, expected, EXAMPLE);
    }
    expectKeys(`the result of model.step for ${f}`, effect, ['state', 'output'], EXAMPLE);
    const after = JSON.stringify(copyJson(effect.state, `the state after ${f}`));
    if (isRead && !sameValue(JSON.parse(after), JSON.parse(state))) failOnChangingRead(f, state, after);
    const output = 'output' in effect ? copyJson(effect.output ?? null, `the output of ${f}`) : undefined;
    return { state: isRead ? state : after, output };
  });
}

function describeState(user: UserModel, state: string): string {
  return callUser('describeState', `the state ${state}`, () => user.describeState?.(JSON.parse(state)) ?? state);
}

/** Without this, the tool would report an exception of the model as its own bug. */
function callUser<Result>(method: string, subject: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    if (error instanceof FailureError) throw error;
    return fail('input/invalid', {
      message: `the model threw an exception for ${subject.slice(0, 200)}`,
      path: `model.${method}`,
      received: String(error),
      nextStep: 'The checker tries every operation in many states; return undefined from step where one is illegal.',
    });
  }
}

function failOnChangingRead(f: string, before: string, after: string): never {
  return fail('input/conflict', {
    message: `the operation ${f} is listed as a read, but it changes the state`,
    path: 'model.reads',
    received: `${before.slice(0, 100)} before and ${after.slice(0, 100)} after`,
    nextStep: `Remove ${f} from reads, or return the state unchanged.`,
  });
}

/** A read would rule out some of the possible states, but the checker assumes that it changes nothing. */
function failOnNondeterminism(f: string): never {
  return fail('input/conflict', {
    message: `reads requires a deterministic model, but ${f} has several possible states`,
    path: 'model.reads',
    nextStep: 'Remove reads from the model.',
  });
}

/**
 * A history exercises the model if one operation changes the state of a key, and the model could reject another that
 * completes on that key afterwards. An operation can be rejected if some reachable state makes it illegal or requires
 * an output.
 */
export function exerciseOfModel({ operations }: History, { model, effectsOf }: CompiledModel): Exercise {
  const constrains = (state: Value, action: Action): boolean =>
    effectsOf(state, action).some(({ output }) => output !== undefined) || model.step(state, action) === undefined;
  const all = interpretAll(operations, model);
  const firstWrites = new Map<Value, Operation>();
  let checked = all.filter(({ action, operation }) => {
    const key = identityOf(operation.key ?? null);
    const after = model.step(model.initial, action);
    if (after !== undefined && !sameValue(after, model.initial) && !firstWrites.has(key))
      firstWrites.set(key, operation);
    if (operation.outcome !== 'ok') return false;
    return after === undefined || constrains(model.initial, action) || model.step(after, action) === undefined;
  });
  const followsWrite = ({ operation: { id, key = null, completed, outcome } }: (typeof all)[number]): boolean => {
    const write = firstWrites.get(identityOf(key));
    return outcome === 'ok' && write !== undefined && write.id !== id && write.invoked < completed;
  };
  if (!checked.some(followsWrite)) {
    // The search visits states that the history never reaches, so an exception there is no error of the call.
    const probed: ProbedModel = {
      initial: model.initial,
      step: (state, action) => unlessFailed(() => model.step(state, action)),
      constrains: (state, action) => unlessFailed(() => constrains(state, action)) === true,
    };
    const actionsOf = (steps: typeof all): Action[] => steps.map(({ action }) => action);
    const found = findConstrainedAction(probed, actionsOf(all), actionsOf(all.filter(followsWrite)));
    const signature = found && signatureOf(found);
    checked = [
      ...checked,
      ...all.filter(({ action, operation }) => operation.outcome === 'ok' && signatureOf(action) === signature),
    ];
  }
  const observesWrite = checked.some(followsWrite);
  return {
    counts: { checked_operations: new Set(checked).size },
    requires: [
      {
        isMet: checked.length > 0,
        missing: 'The model accepted every operation without checking its output',
        remedy: 'record reads too, and return their expected output from step',
      },
      {
        isMet: observesWrite,
        missing: 'No operation could have observed a change of state',
        remedy: 'record writes, followed by reads of the same key',
      },
    ],
  };
}

function unlessFailed<Result>(call: () => Result): Result | undefined {
  const result = attempt(call);
  return result.ok ? result.value : undefined;
}

const STATES_TRIED_MAX = 300;

/**
 * Whether the model allows some operation named `f` in a state that the history's operations can reach, whatever it
 * returned. If not, the model has no case for it, and its rejection says nothing about the program.
 */
export function canAccept({ operations }: History, { model }: CompiledModel, f: string): boolean {
  const actions = interpretAll(operations, model).map(({ action }) => action);
  const candidates = actions.flatMap((action) => (action.f === f ? [action, { ...action, result: undefined }] : []));
  const states = new Map([[identityOf(model.initial), model.initial]]);
  for (const state of states.values()) {
    if (candidates.some((action) => unlessFailed(() => model.step(state, action)) !== undefined)) return true;
    for (const action of states.size < STATES_TRIED_MAX ? actions : []) {
      const after = unlessFailed(() => model.step(state, action));
      if (after !== undefined) states.set(identityOf(after), after);
    }
  }
  // A search that was cut short proves nothing.
  return states.size >= STATES_TRIED_MAX;
}
