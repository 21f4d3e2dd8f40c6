/** Loads the user's stub module. Its errors end the test without a verdict, so that the service is never blamed for them. */
import { validateHeaderName, validateHeaderValue } from 'node:http';
import * as z from 'zod';
import type { Json } from '../../../kernel/canonical-json.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { loadUserModule } from '../../sandboxes/javascript/user-module.ts';
import { guardStubBuiltin } from '../host/isolation/module-guard.ts';
import type { StubContext, StubHandler } from './stub-module.ts';

const ITERATIONS_MAX = 100_000_000;

const json = z.unknown().transform((value): Json => JSON.parse(JSON.stringify(value) ?? 'null'));
const headers = z.record(z.string(), z.string()).superRefine(validateHeaders).optional();
const RESPONSE = z
  .strictObject({
    status: z.int().min(200).max(599).optional(),
    headers,
    json: json.optional(),
    body: z.string().optional(),
    idempotent: z.boolean().optional(),
  })
  .optional()
  .describe('the handler must return { status, headers, json or body } or undefined');
const EVENT = z
  .strictObject({ type: z.string().min(1), json, headers })
  .describe('webhook takes { type, json, headers }');
const OUTCOMES = z
  .array(z.string().min(1).max(100))
  .min(1)
  .describe("choose takes names, as in choose('approved', 'declined')");
const DELAY = z.number().min(0).describe('after takes milliseconds and a function');

/** Each call of the result evaluates the module again. */
export function loadUserHandler(stub: string, path: string): () => StubHandler {
  const module = loadUserModule(path, guardStubBuiltin, 'the id, now and choose that the handler receives');
  const guarded = <Result>(when: string, call: () => Result): Result => {
    try {
      return module.guarded(ITERATIONS_MAX, call);
    } catch (error) {
      throw new Inconclusive(
        'stub/failed',
        `The stub ${stub} failed ${when} (${String(error).slice(0, 400)}): correct ${module.placeOf(error) ?? 'its module'}.`,
      );
    }
  };
  const checked = (context: StubContext): StubContext => ({
    ...context,
    webhook: (event) => context.webhook(parse(EVENT, event)),
    choose: (...outcomes) => {
      parse(OUTCOMES, outcomes);
      return context.choose(...outcomes);
    },
    after: (ms, callback) =>
      context.after(parse(DELAY, ms), () => guarded('in a timer', () => synchronous(callback()))),
  });
  return () => {
    const handler = guarded('to load', () => defaultExport(module.evaluate()));
    return (request, context) =>
      guarded(`on ${request.method} ${request.path}`, () =>
        parse(RESPONSE, synchronous(handler(request, checked(context)))),
      );
  };
}

function defaultExport(exports: Readonly<Record<string, unknown>>): StubHandler {
  const handler = exports.default ?? exports;
  if (typeof handler !== 'function') throw new TypeError('expected export default (request, context) => response');
  return handler as StubHandler;
}

function synchronous(result: unknown): unknown {
  if (!(result instanceof Promise)) return result;
  result.catch(() => {});
  throw new TypeError('a stub cannot be async');
}

function parse<Value>(schema: z.ZodType<Value>, value: unknown): Value {
  const result = schema.safeParse(value);
  if (!result.success) throw new TypeError(`${schema.description}, not ${renderReceived(value)}`);
  return result.data;
}

function validateHeaders(fields: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(fields)) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
  }
}
