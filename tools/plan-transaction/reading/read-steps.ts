/**
 * Reads steps in the forms that callers use: names alone, or objects whose members have many possible names. A
 * compensation may be a member of its step, or a separate step that names it.
 */

import { orderSteps } from '../../../src/engines/transactions/order-steps.ts';
import type { Action, Step } from '../../../src/engines/transactions/step.ts';
import { COUNTERMEASURES } from '../../../src/engines/transactions/step.ts';
import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { listedCompensations, nameOf } from './listed-compensations.ts';
import { LooseFields, type LooseRecord, type LooseValue } from './loose-fields.ts';
import { ACTIONS, COMPENSATIONS, DEPENDS_ON, IDEMPOTENT, NAMES, PARTICIPANT, TECHNOLOGY } from './member-names.ts';
import { concludeKinds, type KindlessStep, readKind } from './step-kinds.ts';

export type GivenStep = string | Readonly<Record<string, LooseValue>>;

export interface ReadSteps {
  readonly steps: readonly Step[];
  /** Paths of members that were not recognized. */
  readonly unread: readonly string[];
}

/** `places` are separately listed participants: one for all steps, or one for each. */
export function readSteps(given: readonly GivenStep[], places: readonly string[] = []): ReadSteps {
  const fields = given.map((step, index) => {
    return new LooseFields(typeof step === 'string' ? { name: step } : step, `steps[${index}]`);
  });
  const compensations = listedCompensations(fields);
  const listed = new Set(compensations.map(({ place }) => place));
  const steps = fields.flatMap((each, index) =>
    listed.has(index) ? [] : [readStep(each, index, placeOf(index, given.length, places))],
  );
  checkNames(steps);
  for (const compensation of compensations) checkKnown(compensation.of, steps, compensation.path);
  for (const [index, each] of fields.entries())
    for (const name of each.texts(DEPENDS_ON)) checkKnown(name, steps, `steps[${index}].depends_on`);
  const areInOrder = compensations.every(({ place }) => place >= steps.length);
  const whole = steps.map((step): KindlessStep => {
    const own = compensations.find(({ of }) => of === step.name);
    if (own === undefined) return step;
    return { ...step, compensation: own.action, ...(areInOrder ? { undoneAt: own.place } : {}) };
  });
  return { steps: concludeKinds(orderSteps(whole)), unread: fields.flatMap((each) => each.unread()) };
}

const MEANINGLESS = ['description', 'comment', 'notes', 'order', 'index'];

function placeOf(index: number, steps: number, places: readonly string[]): string | undefined {
  return places.length === steps ? places[index] : places.length === 1 ? places[0] : undefined;
}

function readStep(fields: LooseFields, index: number, place: string | undefined): KindlessStep {
  const name = nameOf(fields, index);
  const action = fields.text(ACTIONS) ?? name;
  const kind = readKind(fields);
  const compensation = readAction(fields, COMPENSATIONS, `undo ${name}`, [
    'compensation idempotent',
    'compensating idempotent',
    'cancel idempotent',
    'idempotent compensation',
  ]);
  const idempotent = fields.value(IDEMPOTENT);
  const isKey = typeof idempotent === 'string' && !['true', 'false', 'yes', 'no', 'none'].includes(idempotent);
  fields.skip(MEANINGLESS);
  return {
    name,
    action,
    participant: readPlace(fields) ?? place ?? name,
    dependsOn: fields.texts(DEPENDS_ON),
    isOutside: isOutside(fields, `${name} ${action}`, compensation),
    ...defined({
      kind,
      compensation,
      confirmation: readAction(fields, ['confirm', 'confirmation'], `confirm ${name}`, ['confirm idempotent']),
      isIdempotent: isKey ? true : fields.flag(IDEMPOTENT),
      timeoutMs:
        fields.durationMs(['timeout ms', 'timeout']) ?? seconds(fields.number(['timeout s', 'timeout seconds'])),
      maxAttempts: readAttempts(fields),
      countermeasure: readCountermeasure(fields),
      hasFence: fields.flag(['fence', 'fenced', 'has fence', 'fence table']),
    }),
  };
}

/** A name, or an object that also gives its technology. */
function readPlace(fields: LooseFields): string | undefined {
  const value = fields.value(PARTICIPANT);
  if (typeof value !== 'object' || Array.isArray(value)) return fields.text(PARTICIPANT);
  const own = fields.nested(PARTICIPANT, value as LooseRecord);
  const name = own.text(NAMES);
  const system = own.text(TECHNOLOGY);
  return name !== undefined && system !== undefined ? `${name} (${system})` : (name ?? system);
}

/** A name, `true` for an unnamed one, or an object with more details. */
function readAction(
  fields: LooseFields,
  names: readonly string[],
  standard: string,
  idempotentNames: readonly string[],
): Action | undefined {
  const given = fields.value(names);
  const value = Array.isArray(given) && given.length === 1 ? given[0] : given;
  const isIdempotent = fields.flag(idempotentNames);
  if (value === undefined || value === false || value === '' || value === 'none') return undefined;
  if (value === true) return { name: standard, ...defined({ isIdempotent }) };
  if (typeof value === 'string') return { name: value, ...defined({ isIdempotent }) };
  if (typeof value === 'number' || Array.isArray(value)) return fields.fail(names, value, 'the name of an action');
  const own = fields.nested(names, value as LooseRecord);
  own.skip(MEANINGLESS);
  const name = own.text([...NAMES, ...ACTIONS]) ?? standard;
  return { name, ...defined({ isIdempotent: own.flag(IDEMPOTENT) ?? isIdempotent }) };
}

/** Messages to people cannot be undone; other external effects can if they have a compensation. */
const TO_PEOPLE = /\b(e ?mails?|mail|sms|notify|notification|push|newsletter|tweet)\b/;
const LEAVES = /\b(ship|dispatch|print|webhook|launch)\b/;

function isOutside(fields: LooseFields, text: string, compensation: Action | undefined): boolean {
  const said = fields.value([
    'external effect',
    'external effects',
    'external',
    'side effect',
    'irreversible',
    'effect',
  ]);
  if (said !== undefined) return said !== false && said !== 'none';
  const words = wordsOf(text);
  return TO_PEOPLE.test(words) || (LEAVES.test(words) && compensation === undefined);
}

const RETRY = ['retry', 'retry policy'];

/** `retries` do not count the first attempt; `retry` may be their number, or an object that contains it. */
function readAttempts(fields: LooseFields): number | undefined {
  const retry = fields.value(RETRY);
  const isObject = typeof retry === 'object' && !Array.isArray(retry);
  const own = isObject ? fields.nested(RETRY, retry as LooseRecord) : fields;
  const attempts = own.number(['max attempts', 'attempts', 'maximum attempts']);
  const retries = own.number(isObject ? ['retries', 'max retries'] : ['retries', 'max retries', 'retry']);
  return attempts ?? (retries === undefined ? undefined : retries + 1);
}

function readCountermeasure(fields: LooseFields): Step['countermeasure'] {
  const names = ['countermeasure', 'isolation'];
  const text = fields.text(names);
  if (text === undefined || text === 'none') return undefined;
  const words = wordsOf(text);
  const found = COUNTERMEASURES.find((each) => wordsOf(each) === words);
  return found ?? fields.fail(names, text, `one of ${COUNTERMEASURES.join(', ')}`);
}

const seconds = (count: number | undefined): number | undefined => (count === undefined ? undefined : 1000 * count);

function checkNames(steps: readonly KindlessStep[]): void {
  const twice = steps.find(({ name }, index) => steps.findIndex((each) => each.name === name) !== index);
  if (twice === undefined) return;
  fail('input/conflict', {
    message: 'two steps have the same name',
    path: `steps[${steps.lastIndexOf(twice)}].name`,
    received: JSON.stringify(twice.name),
    expected: 'a unique name for each step',
    nextStep: `Rename one of them, e.g. to "${twice.name} again".`,
  });
}

function checkKnown(name: string, steps: readonly KindlessStep[], path: string): void {
  const names = steps.map((step) => step.name);
  if (names.includes(name)) return;
  fail('input/invalid', {
    message: 'there is no step with that name',
    path,
    received: JSON.stringify(name),
    expected: `one of ${names.join(', ')}`,
    nextStep: `Did you mean "${closestName(name, names) ?? names[0]}"?`,
  });
}
