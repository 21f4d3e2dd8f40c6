/** Evaluates a workload module, and validates what it exports. `WorkloadDefinition` in `quorate/test` documents the fields. */

import { closestName, isMisspelling } from '../../../kernel/closest-name.ts';
import { describeValue, isPlainObject } from '../../../kernel/javascript-values.ts';
import type { Body } from '../message.ts';
import type { ModuleGuard } from './module-guard.ts';
import type { ScriptContext } from './sessions.ts';

type UserGenerator = (context: ScriptContext) => unknown;

export interface Definition {
  readonly property?: string;
  readonly reads?: readonly string[];
  readonly session: UserGenerator;
  readonly setup?: UserGenerator;
  readonly final?: UserGenerator;
  readonly outcome?: (response: Body, request: Body) => unknown;
  readonly key?: (request: Body) => unknown;
  readonly model?: Readonly<Record<string, unknown>> & { readonly reads?: readonly string[] };
  readonly check?: (run: object) => unknown;
}

const FUNCTION = { expected: 'a function', test: (value: unknown): boolean => typeof value === 'function' };

const FIELDS: Readonly<Record<keyof Definition, typeof FUNCTION>> = {
  property: { expected: 'a string', test: (value) => typeof value === 'string' },
  reads: {
    expected: 'a list of request types',
    test: (value) => Array.isArray(value) && value.every((type) => typeof type === 'string'),
  },
  session: FUNCTION,
  setup: FUNCTION,
  final: FUNCTION,
  outcome: FUNCTION,
  key: FUNCTION,
  model: { expected: 'an object with initial and step', test: isPlainObject },
  check: FUNCTION,
};
const NAMES = Object.keys(FIELDS) as (keyof Definition)[];
const MODEL_NAMES = ['name', 'initial', 'step', 'reads', 'describeState'];

const EXAMPLE =
  "For example: export default { *session() { yield { type: 'read' }; }, check({ history }) { /* return a message */ } }";

/** The fields are those of the default export, or named exports. */
export function loadDefinition(guard: ModuleGuard): Definition {
  const {
    default: main = {},
    __esModule: _,
    ...named
  } = guard.call('its top-level code', () => guard.module.evaluate());
  if (!isPlainObject(main)) return guard.reject(`the default export is ${describeValue(main)}, not an object`, EXAMPLE);
  const hasDefault = Object.keys(main).length > 0;
  // Beside a default export, a module may export constants and helpers for other files, but not a part of the workload.
  const stray = hasDefault ? NAMES.find((name) => name in named && named[name] !== main[name]) : undefined;
  if (stray !== undefined)
    guard.reject(`it exports ${stray} beside its default export`, `Move ${stray} into that object.`);
  rejectMisplacedExports(named, main, guard);
  const fields = hasDefault ? main : named;
  rejectUnknown(fields, NAMES, 'it has', guard);
  for (const name of NAMES) {
    const { expected, test } = FIELDS[name];
    if (fields[name] !== undefined && !test(fields[name]))
      guard.reject(`${name} is ${describeValue(fields[name])}, not ${expected}`, EXAMPLE);
  }
  const definition = fields as Partial<Definition>;
  const { session, model, check, key } = definition;
  if (session === undefined) return guard.reject('it has no session, so it sends no request', EXAMPLE);
  if (model === undefined && check === undefined)
    guard.reject('it has no model and no check, so it checks nothing', EXAMPLE);
  if (model === undefined && key !== undefined) guard.reject('key has no effect without a model', 'Remove key.');
  if (model !== undefined) rejectUnknown(model, MODEL_NAMES, 'its model has', guard);
  return { ...definition, session };
}

function rejectMisplacedExports(named: Record<string, unknown>, main: object, guard: ModuleGuard): void {
  const used: unknown[] = Object.values(main);
  const absent = NAMES.filter((name) => !(name in main));
  for (const [name, value] of Object.entries(named)) {
    if (used.length === 0 && isPlainObject(value) && 'session' in value)
      guard.reject(`it exports the workload as ${name}`, 'Make it the default export.');
    if (used.length > 0 && typeof value === 'function' && !used.includes(value) && isMisspelling(name, absent))
      guard.reject(
        `it exports ${name}, which quorate does not call`,
        `Move it into the default export as ${closestName(name, absent)}, or do not export it.`,
      );
  }
}

function rejectUnknown(fields: object, known: readonly string[], subject: string, guard: ModuleGuard): void {
  const unknown = Object.keys(fields).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const closest = closestName(unknown, known);
  guard.reject(
    `${subject} the unknown field ${unknown}`,
    closest === undefined ? `Use only ${known.join(', ')}.` : `Rename it to ${closest}.`,
  );
}
