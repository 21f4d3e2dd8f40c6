/** Built-in operators of the standard modules. All other operators are defined in TLA+ in the modules themselves. */

import { permutationsOf, sizeOfCollection } from '../values/collections.ts';
import { append, concatenate, head, isPrefix, mergeFunctions, subsequence, tail } from '../values/functions.ts';
import { renderJson } from '../values/render-json.ts';
import { renderValue } from '../values/render-value.ts';
import { ValueError } from '../values/value-error.ts';
import { FIRST_REFERENCE, INFINITE, KIND, type ValueStore } from '../values/value-store.ts';
import type { BuiltInCall } from './built-in-call.ts';
import { argumentOf, integer } from './built-in-call.ts';
import { js } from './code.ts';
import { literal } from './constants.ts';
import { deserialize, environment, parseInteger } from './external-inputs.ts';
import type { Evaluate, Machine, Test } from './machine.ts';
import { compilePrint } from './print.ts';
import { randomElement, randomSetOfSubsets, randomSubset } from './random.ts';
import { readRegister, writeRegister } from './registers.ts';
import { findIndex, fold, selectSequence, sortSequence } from './sequence-operators.ts';
import { assertError, cachedValue, fingerprintOf, modelValueNamed } from './tlc-extensions.ts';
import { UnsupportedError } from './unsupported.ts';

type Operation = (store: ValueStore, a: number, b: number, c: number) => number;

/** Lifts a binary integer operation, with a fast path for small integers. */
function arithmetic(compute: (a: number, b: number) => number): Operation {
  return (store, a, b) => {
    const result =
      a < FIRST_REFERENCE && b < FIRST_REFERENCE ? compute(a, b) : compute(integer(store, a), integer(store, b));
    return store.integer(result);
  };
}

function quotient(a: number, b: number): number {
  if (b === 0) throw new ValueError(`division by zero: ${a} \\div 0`);
  return Math.floor(a / b);
}

function remainder(a: number, b: number): number {
  if (b <= 0) throw new ValueError(`${a} % ${b}: the divisor must be positive`);
  return ((a % b) + b) % b;
}

function power(a: number, b: number): number {
  if (b < 0) throw new ValueError(`${a} ^ ${b}: the exponent must not be negative`);
  return a ** b;
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  '+': (store, a, b) => store.integer(integer(store, a) + integer(store, b)),
  '-': (store, a, b) => store.integer(integer(store, a) - integer(store, b)),
  '*': arithmetic((a, b) => a * b),
  '\\div': arithmetic(quotient),
  '%': arithmetic(remainder),
  '^': arithmetic(power),
  '-.': (store, a) => store.integer(-integer(store, a)),
  '..': (store, a, b) => store.interval(integer(store, a), integer(store, b)),
  '\\o': concatenate,
  Append: append,
  Head: head,
  Tail: tail,
  SubSeq: (store, sequence, from, to) => subsequence(store, sequence, integer(store, from), integer(store, to)),
  Len: (store, sequence) => sizeOfCollection(store, sequence, KIND.tuple),
  Cardinality: (store, set) => sizeOfCollection(store, set, KIND.set),
  Seq: (store, set) => store.infinite(INFINITE.sequences, set),
  ':>': (store, argument, value) => {
    store.push(argument);
    const domain = store.set(1);
    store.push(value);
    return store.functionOn(domain, 1);
  },
  '@@': mergeFunctions,
  Permutations: permutationsOf,
  ToString: (store, value) => store.string(renderValue(store, value)),
  ToJson: (store, value) => store.string(renderJson(store, value)),
  ToJsonArray: (store, value) => store.string(renderJson(store, value)),
  ToJsonObject: (store, value) => store.string(renderJson(store, value)),
  atoi: parseInteger,
  TLCEval: (_, value) => value,
  TLCModelValue: modelValueNamed,
  TLCFP: fingerprintOf,
};

const COMPARISONS: Readonly<Record<string, (store: ValueStore, a: number, b: number) => boolean>> = {
  '<': (store, a, b) => integer(store, a) < integer(store, b),
  '>': (store, a, b) => integer(store, a) > integer(store, b),
  '<=': (store, a, b) => integer(store, a) <= integer(store, b),
  '>=': (store, a, b) => integer(store, a) >= integer(store, b),
  IsSequencePrefix: isPrefix,
};

const INFINITE_SETS: Readonly<Record<string, number>> = {
  Nat: INFINITE.naturals,
  Int: INFINITE.integers,
  Real: INFINITE.reals,
  Any: INFINITE.anything,
};

/** Operators that are higher-order, read search statistics or have side effects. */
const SPECIAL: Readonly<Record<string, (machine: Machine, call: BuiltInCall) => Evaluate>> = {
  SelectSeq: selectSequence,
  SortSeq: sortSequence,
  TLCGet: readRegister,
  TLCSet: writeRegister,
  IOEnv: environment,
  JsonDeserialize: deserialize,
  ndJsonDeserialize: deserialize,
  FindIndex: findIndex,
  FoldSequence: fold,
  FoldElements: fold,
  Print: (machine, call) => {
    const print = compilePrint(machine, call);
    const result = argumentOf(machine, call, 1);
    return () => {
      print();
      return result();
    };
  },
  TLCCache: cachedValue,
  AssertError: assertError,
  RandomElement: randomElement,
  RandomSubset: randomSubset,
  RandomSetOfSubsets: randomSetOfSubsets,
};

/** Modules whose operators perform I/O. */
const IO_MODULES: ReadonlySet<string> = new Set(['IOUtils', 'Json', 'CSV']);

export function callBuiltIn(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const { name, module } = call.operator;
  const infinite = INFINITE_SETS[name];
  if (infinite !== undefined) return literal(machine, store.infinite(infinite));
  const special = SPECIAL[name];
  if (special !== undefined) return special(machine, call);
  const operation = OPERATIONS[name];
  if (operation !== undefined) return operationValue(machine, call, operation);
  const test = testBuiltIn(machine, call);
  if (test !== undefined) return () => store.boolean(test());
  if (IO_MODULES.has(module))
    throw new UnsupportedError(
      `${name} is not allowed: a specification may read JSON files and IOEnv, but not access other files or run programs`,
      call.at,
    );
  const placeholder = name === 'Unsupported' ? call.arguments[0]?.expression : undefined;
  const subject =
    placeholder?.kind === 'string'
      ? `${placeholder.value} of the module ${call.at.source.name}`
      : `${name} of the module ${module}`;
  throw new UnsupportedError(`${subject} cannot be evaluated`, call.at);
}

function operationValue(machine: Machine, call: BuiltInCall, operation: Operation): Evaluate {
  const { store } = machine;
  const [a, b, c] = call.arguments.map((_, index) => argumentOf(machine, call, index));
  if (a === undefined) return literal(machine, operation(store, 0, 0, 0));
  if (b === undefined) return js`${operation}(${store}, ${a}())`;
  if (c === undefined) return js`${operation}(${store}, ${a}(), ${b}())`;
  return js`${operation}(${store}, ${a}(), ${b}(), ${c}())`;
}

export function testBuiltIn(machine: Machine, call: BuiltInCall): Test | undefined {
  const { store } = machine;
  const { name } = call.operator;
  const compare = COMPARISONS[name];
  if (compare !== undefined) {
    const a = argumentOf(machine, call, 0);
    const b = argumentOf(machine, call, 1);
    return js`${compare}(${store}, ${a}(), ${b}())`;
  }
  switch (name) {
    case 'IsFiniteSet': {
      const set = argumentOf(machine, call, 0);
      return () => store.isKind(set(), KIND.set);
    }
    case 'PrintT':
      return compilePrint(machine, call);
    case 'Assert':
      return assertion(machine, call);
    default:
      return undefined;
  }
}

function assertion(machine: Machine, call: BuiltInCall): Test {
  const [condition, text] = call.arguments;
  if (condition === undefined || text === undefined) throw new ValueError('Assert needs two arguments', call.at);
  const holds = machine.compileTest(condition.expression, { ...call.scope, names: condition.names });
  const message = machine.compileValue(text.expression, { ...call.scope, names: text.names });
  const { store } = machine;
  return () => {
    if (holds()) return true;
    const value = message();
    throw new AssertionError(store.isKind(value, KIND.string) ? store.nameOf(value) : renderValue(store, value));
  };
}

/** A failed Assert, which is reported as a violation. */
export class AssertionError extends ValueError {}
