/**
 * Compiles an expression into closures, so that millions of states can be checked without walking the AST. Names are
 * resolved to slots, and the step cost of each quantifier body is computed, at compile time. No source code is
 * generated. The static checks (`check-expression.ts`) run in the same pass.
 */

import { closestName } from '../../../kernel/closest-name.ts';
import { bindValue, requireKind, requireVariable } from './check-expression.ts';
import { compileAs } from './compile-as.ts';
import { compileBinary } from './compile-operators.ts';
import { compileQuantified, reduceNumbers } from './compile-quantified.ts';
import { type Context, type Evaluate, type Frame, failOn, spend } from './evaluation.ts';
import type { Expression, Part } from './expression.ts';
import { listNames } from './expression-source.ts';
import {
  describeKinds,
  fieldNames,
  fieldOf,
  fieldReader,
  isEqual,
  isList,
  isRecord,
  kindOf,
  type ValueKind,
  type Values,
} from './values.ts';

export function compileExpression(context: Context, expression: Expression): Evaluate {
  switch (expression.kind) {
    case 'literal': {
      const { value } = expression;
      return () => value;
    }
    case 'name':
      return compileName(context, expression);
    case 'list': {
      const items = expression.items.map((item) => compileExpression(context, item));
      return (frame) => items.map((item) => item(frame));
    }
    case 'field':
      return compileField(context, expression);
    case 'item':
      return compileItem(context, expression);
    case 'slice':
      return compileSlice(context, expression);
    case 'unary':
      return compileUnary(context, expression);
    case 'binary':
      return compileBinary(context, expression);
    case 'call':
      return compileCall(context, expression);
    case 'quantified':
      return compileQuantified(context, expression);
    case 'if': {
      const rule = 'a condition must be true or false';
      const problem = '"if" takes a condition';
      const condition = compileAs(context, expression.condition, ['boolean'], problem, rule);
      const then = compileExpression(context, expression.then);
      const otherwise = compileExpression(context, expression.else);
      return (frame) => (condition(frame) ? then(frame) : otherwise(frame));
    }
    case 'let': {
      const slot = context.scope.length;
      const evaluate = compileExpression(context, expression.value);
      const inner = compileExpression(bindValue(context, expression), expression.body);
      return (frame) => {
        frame.slots[slot] = evaluate(frame);
        return inner(frame);
      };
    }
  }
}

function compileName(context: Context, expression: Part<'name'>): Evaluate {
  const { name } = expression;
  const slot = context.scope.indexOf(name);
  if (slot >= 0) return ({ slots }) => slots[slot];
  requireVariable(context, expression);
  const read = fieldReader(name);
  return (frame) => {
    const value = read(frame.state);
    if (value !== undefined) return value;
    return failOn(context, frame, expression, undefined, {
      problem: `the state has no ${JSON.stringify(name)}`,
      expected: `one of ${listNames(fieldNames(frame.state))}`,
    });
  };
}

function compileUnary(context: Context, { operator, operand }: Part<'unary'>): Evaluate {
  if (operator === 'not') {
    const condition = compileAs(context, operand, ['boolean'], '"not" takes a condition', '"not" takes a boolean');
    return (frame) => !condition(frame);
  }
  const number = compileAs(context, operand, ['number'], '"-" takes a number');
  // Subtracting avoids negative zero.
  return (frame) => 0 - number(frame);
}

/** Compiles a field access. Only own fields are visible, never inherited properties. */
function compileField(context: Context, expression: Part<'field'>): Evaluate {
  const { of, name, isSafe } = expression;
  const evaluate = compileExpression(context, of);
  requireKind(context, of, ['record'], `only a record has fields, such as .${name}`);
  const read = fieldReader(name);
  return (frame) => {
    const record = evaluate(frame);
    if (isRecord(record)) {
      const value = read(record);
      if (value !== undefined) return value;
      return isSafe ? null : failOnField(context, frame, expression, record);
    }
    if (isSafe && (record === null || record === undefined)) return null;
    return failOn(context, frame, of, record, {
      problem: `a ${kindOf(record)} has no field .${name}`,
      expected: 'a record',
      ...(isList(record)
        ? { nextStep: `Quantify over the list, as in all x in list: x.${name}, or index it, as in list[0].${name}.` }
        : {}),
    });
  };
}

function failOnField(
  context: Context,
  frame: Frame,
  { of, name }: Part<'field'>,
  record: Readonly<Record<string, unknown>>,
): never {
  const fields = fieldNames(record);
  const closest = closestName(name, fields);
  return failOn(context, frame, of, record, {
    problem: `unknown field ${JSON.stringify(name)}`,
    expected: `one of ${listNames(fields)}`,
    nextStep:
      closest === undefined ? `Write .${name}? to get null if the field is missing.` : `Did you mean .${closest}?`,
  });
}

function compileItem(context: Context, expression: Part<'item'>): Evaluate {
  const { of, index, isSafe } = expression;
  const evaluateList = compileExpression(context, of);
  requireKind(context, of, ['list', 'record'], 'only a list or a record can be indexed');
  const evaluateIndex = compileExpression(context, index);
  requireKind(context, index, ['number', 'string'], 'an index must be a number or a field name');
  return (frame) => {
    const list = evaluateList(frame);
    const key = evaluateIndex(frame);
    const value = itemAt(list, key);
    if (value !== undefined) return value;
    const isValidKey = isList(list)
      ? typeof key === 'number'
      : isRecord(list)
        ? typeof key === 'string'
        : list === null;
    return isSafe && isValidKey ? null : failOnItem(context, frame, expression, list, key);
  };
}

function itemAt(list: unknown, key: unknown): unknown {
  if (isList(list)) return typeof key === 'number' ? list[key] : undefined;
  return isRecord(list) && typeof key === 'string' ? fieldOf(list, key) : undefined;
}

function failOnItem(context: Context, frame: Frame, { of, index }: Part<'item'>, list: unknown, key: unknown): never {
  if (isList(list)) {
    const expected = list.length === 0 ? 'a non-empty list' : `0 to ${list.length - 1}`;
    return failOn(context, frame, index, key, {
      problem: 'list index out of range',
      expected,
      nextStep: 'Indexes start at 0. Write [index]? to get null if the item is missing.',
    });
  }
  if (isRecord(list)) {
    const expected = `one of ${listNames(fieldNames(list))}`;
    return failOn(context, frame, index, key, { problem: 'the record has no field with that name', expected });
  }
  return failOn(context, frame, of, list, { problem: 'this value cannot be indexed', expected: 'a list or a record' });
}

function compileSlice(context: Context, { of, from, to }: Part<'slice'>): Evaluate {
  const list = compileAs(context, of, ['list'], 'only a list can be sliced');
  const [begin, end] = [from, to].map((each) => (each === undefined ? undefined : compileSliceBound(context, each)));
  return (frame) => {
    const items = list(frame);
    const slice = items.slice(begin?.(frame) ?? 0, end?.(frame) ?? items.length);
    spend(frame, slice.length, context);
    return slice;
  };
}

function compileSliceBound(context: Context, expression: Expression): (frame: Frame) => number {
  const evaluate = compileAs(context, expression, ['number'], 'slice bounds must be numbers');
  return (frame) => {
    const value = evaluate(frame);
    if (Number.isInteger(value) && value >= 0) return value;
    const problem = 'invalid slice bound';
    return failOn(context, frame, expression, value, { problem, expected: 'a non-negative integer' });
  };
}

/** Compiles a call to a built-in function. */
function compileCall(context: Context, call: Part<'call'>): Evaluate {
  const { function: name, arguments: items } = call;
  const argument = items[0] as Expression;
  const compileArgument = <Kind extends ValueKind>(...kinds: readonly Kind[]): ((frame: Frame) => Values[Kind]) =>
    compileAs(context, argument, kinds, `"${name}" takes ${describeKinds(kinds)}`);
  switch (name) {
    case 'len': {
      const value = compileArgument('list', 'record', 'string');
      return (frame) => {
        const collection = value(frame);
        return isRecord(collection) ? fieldNames(collection).length : collection.length;
      };
    }
    case 'last': {
      const list = compileArgument('list');
      return (frame) => {
        const all = list(frame);
        if (all.length > 0) return all.at(-1);
        return failOn(context, frame, argument, all, {
          problem: '"last" of an empty list',
          expected: 'at least one item',
        });
      };
    }
    case 'distinct': {
      const list = compileArgument('list');
      return (frame) => distinct(list(frame), () => spend(frame, 1, context));
    }
    case 'abs': {
      const number = compileArgument('number');
      return (frame) => Math.abs(number(frame));
    }
    case 'keys':
    case 'values': {
      const record = compileArgument('record');
      return (frame) => {
        const collection = record(frame);
        const names = fieldNames(collection);
        spend(frame, names.length, context);
        return name === 'keys' ? names : names.map((each) => collection[each]);
      };
    }
    default: {
      const numbers = compileNumbers(context, call);
      return (frame) => reduceNumbers(context, frame, call, name, numbers(frame));
    }
  }
}

/** Removes duplicates, keeping the first occurrence of each value. */
function distinct(list: readonly unknown[], onCompare: () => void): readonly unknown[] {
  const unique: unknown[] = [];
  for (const item of list) if (!unique.some((each) => isEqual(each, item, onCompare))) unique.push(item);
  return unique;
}

/** Compiles the arguments of sum, min or max: one list of numbers, or several numbers. */
function compileNumbers(
  context: Context,
  { function: name, arguments: items }: Part<'call'>,
): (frame: Frame) => readonly number[] {
  const rule = `"${name}" takes a list of numbers, or two or more numbers`;
  if (items.length > 1) {
    const numbers = items.map((item) => compileAs(context, item, ['number'], `"${name}" takes numbers`, rule));
    return (frame) => numbers.map((number) => number(frame));
  }
  const argument = items[0] as Expression;
  const list = compileAs(context, argument, ['list'], rule);
  return (frame) => {
    const all = list(frame);
    spend(frame, all.length, context);
    if (all.every((item) => typeof item === 'number')) return all;
    const problem = `"${name}" takes a list of numbers, but this list contains other values`;
    return failOn(context, frame, argument, all, { problem, expected: 'only numbers' });
  };
}
