/**
 * Makes a closure of an expression, once, so that millions of states are judged without walking the tree: names are
 * resolved to slots beforehand, and the steps that an element of a quantifier costs are counted beforehand (the parts
 * of its body). No code is generated: every closure is one of those below. What can be said against the expression
 * before any state is seen is said on the way (`check-expression.ts`).
 */

import { closestName } from '../../../kernel/closest-name.ts';
import { bindValue, demandKind, demandVariable } from './check-expression.ts';
import { compileAs } from './compile-as.ts';
import { compileBinary } from './compile-operators.ts';
import { compileQuantified, reduceNumbers } from './compile-quantified.ts';
import { type Context, type Evaluate, type Frame, failOn, spend } from './evaluation.ts';
import type { Expression, Part } from './expression.ts';
import { listNames } from './expression-source.ts';
import {
  isEqual,
  isList,
  isRecord,
  kindOf,
  memberNames,
  memberOf,
  memberReader,
  namedKinds,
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
    case 'member':
      return compileMember(context, expression);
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
      const rule = 'a condition is true or false';
      const why = '"if" takes a condition';
      const condition = compileAs(context, expression.condition, ['boolean'], why, rule);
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
  demandVariable(context, expression);
  const read = memberReader(name);
  return (frame) => {
    const value = read(frame.state);
    if (value !== undefined) return value;
    return failOn(context, frame, expression, undefined, {
      problem: `the state has no ${JSON.stringify(name)}`,
      expected: `one of ${listNames(memberNames(frame.state))}`,
    });
  };
}

function compileUnary(context: Context, { operator, operand }: Part<'unary'>): Evaluate {
  if (operator === 'not') {
    const condition = compileAs(context, operand, ['boolean'], '"not" takes a condition', '"not" takes a boolean');
    return (frame) => !condition(frame);
  }
  const number = compileAs(context, operand, ['number'], '"-" takes a number');
  // Zero has no sign here.
  return (frame) => 0 - number(frame);
}

/**
 * Access to what is inside a value: members of records, items and slices of lists. Only what is there is found, never
 * what objects inherit.
 */
function compileMember(context: Context, expression: Part<'member'>): Evaluate {
  const { of, name, isSafe } = expression;
  const evaluate = compileExpression(context, of);
  demandKind(context, of, ['record'], `only a record has members, such as .${name}`);
  const read = memberReader(name);
  return (frame) => {
    const record = evaluate(frame);
    if (isRecord(record)) {
      const value = read(record);
      if (value !== undefined) return value;
      return isSafe ? null : failOnMember(context, frame, expression, record);
    }
    if (isSafe && (record === null || record === undefined)) return null;
    return failOn(context, frame, of, record, {
      problem: `a ${kindOf(record)} has no members, so no .${name}`,
      expected: 'a record',
      ...(isList(record)
        ? { nextStep: `Name its items, as in all x in list: x.${name}, or one, as in list[0].${name}.` }
        : {}),
    });
  };
}

function failOnMember(
  context: Context,
  frame: Frame,
  { of, name }: Part<'member'>,
  record: Readonly<Record<string, unknown>>,
): never {
  const known = memberNames(record);
  const closest = closestName(name, known);
  return failOn(context, frame, of, record, {
    problem: `there is no member ${JSON.stringify(name)}`,
    expected: `one of ${listNames(known)}`,
    nextStep: closest === undefined ? `Write .${name}? for null where it is absent.` : `Did you mean .${closest}?`,
  });
}

function compileItem(context: Context, expression: Part<'item'>): Evaluate {
  const { of, index, isSafe } = expression;
  const evaluateList = compileExpression(context, of);
  demandKind(context, of, ['list', 'record'], 'only a list or a record has items');
  const evaluateIndex = compileExpression(context, index);
  demandKind(context, index, ['number', 'string'], 'an index must be a number or the name of a member');
  return (frame) => {
    const list = evaluateList(frame);
    const place = evaluateIndex(frame);
    const value = itemAt(list, place);
    if (value !== undefined) return value;
    const mayLack = isList(list)
      ? typeof place === 'number'
      : isRecord(list)
        ? typeof place === 'string'
        : list === null;
    return isSafe && mayLack ? null : failOnItem(context, frame, expression, list, place);
  };
}

function itemAt(list: unknown, place: unknown): unknown {
  if (isList(list)) return typeof place === 'number' ? list[place] : undefined;
  return isRecord(list) && typeof place === 'string' ? memberOf(list, place) : undefined;
}

function failOnItem(context: Context, frame: Frame, { of, index }: Part<'item'>, list: unknown, place: unknown): never {
  if (isList(list)) {
    const expected = list.length === 0 ? 'nothing: the list is empty' : `0 to ${list.length - 1}`;
    return failOn(context, frame, index, place, {
      problem: 'the list has no item there',
      expected,
      nextStep: 'The first item has index 0; write [index]? for null where there is none.',
    });
  }
  if (isRecord(list)) {
    const expected = `one of ${listNames(memberNames(list))}`;
    return failOn(context, frame, index, place, { problem: 'the record has no member of that name', expected });
  }
  return failOn(context, frame, of, list, { problem: 'this value has no items', expected: 'a list or a record' });
}

function compileSlice(context: Context, { of, from, to }: Part<'slice'>): Evaluate {
  const list = compileAs(context, of, ['list'], 'only a list can be sliced');
  const [begin, end] = [from, to].map((each) => (each === undefined ? undefined : compileEnd(context, each)));
  return (frame) => {
    const items = list(frame);
    const slice = items.slice(begin?.(frame) ?? 0, end?.(frame) ?? items.length);
    spend(frame, slice.length, context);
    return slice;
  };
}

function compileEnd(context: Context, expression: Expression): (frame: Frame) => number {
  const evaluate = compileAs(context, expression, ['number'], 'a slice lies between numbers');
  return (frame) => {
    const value = evaluate(frame);
    if (Number.isInteger(value) && value >= 0) return value;
    const problem = 'the end of a slice is not an index';
    return failOn(context, frame, expression, value, { problem, expected: 'a whole number from 0' });
  };
}

/** Calls of the language's functions: plain ones over lists, records and numbers. */
function compileCall(context: Context, call: Part<'call'>): Evaluate {
  const { function: name, arguments: items } = call;
  const only = items[0] as Expression;
  const given = <Kind extends ValueKind>(...kinds: readonly Kind[]): ((frame: Frame) => Values[Kind]) =>
    compileAs(context, only, kinds, `"${name}" takes ${namedKinds(kinds)}`);
  switch (name) {
    case 'len': {
      const value = given('list', 'record', 'string');
      return (frame) => {
        const whole = value(frame);
        return isRecord(whole) ? memberNames(whole).length : whole.length;
      };
    }
    case 'last': {
      const list = given('list');
      return (frame) => {
        const all = list(frame);
        if (all.length > 0) return all.at(-1);
        return failOn(context, frame, only, all, { problem: '"last" of an empty list', expected: 'at least one item' });
      };
    }
    case 'distinct': {
      const list = given('list');
      return (frame) => distinct(list(frame), () => spend(frame, 1, context));
    }
    case 'abs': {
      const number = given('number');
      return (frame) => Math.abs(number(frame));
    }
    case 'keys':
    case 'values': {
      const record = given('record');
      return (frame) => {
        const whole = record(frame);
        const names = memberNames(whole);
        spend(frame, names.length, context);
        return name === 'keys' ? names : names.map((each) => whole[each]);
      };
    }
    default: {
      const numbers = compileNumbers(context, call);
      return (frame) => reduceNumbers(context, frame, call, name, numbers(frame));
    }
  }
}

/** Each value once, in the order of first occurrence. */
function distinct(list: readonly unknown[], pay: () => void): readonly unknown[] {
  const found: unknown[] = [];
  for (const item of list) if (!found.some((each) => isEqual(each, item, pay))) found.push(item);
  return found;
}

/** One list of numbers, or the numbers one by one. */
function compileNumbers(
  context: Context,
  { function: name, arguments: items }: Part<'call'>,
): (frame: Frame) => readonly number[] {
  const rule = `"${name}" takes a list of numbers, or two or more numbers`;
  if (items.length > 1) {
    const numbers = items.map((item) => compileAs(context, item, ['number'], `"${name}" takes numbers`, rule));
    return (frame) => numbers.map((number) => number(frame));
  }
  const only = items[0] as Expression;
  const list = compileAs(context, only, ['list'], rule);
  return (frame) => {
    const all = list(frame);
    spend(frame, all.length, context);
    if (all.every((item) => typeof item === 'number')) return all;
    const problem = `"${name}" takes a list of numbers, and this one holds others`;
    return failOn(context, frame, only, all, { problem, expected: 'numbers alone' });
  };
}
