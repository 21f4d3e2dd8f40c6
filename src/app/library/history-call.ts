/** Adapts `check_history` to operations in memory and to custom models. */
import * as z from 'zod';
import { checkCustomModel } from '../../../tools/check-history/handler.ts';
import { type HistoryRequest, historyRequestSchema } from '../../../tools/check-history/schema.ts';
import { checkHistory } from '../../../tools/check-history/tool.ts';
import { compileModel } from '../../engines/histories/models/custom-model.ts';
import { type ParsedHistory, readHistory } from '../../engines/histories/readers/read-history.ts';
import type { Json } from '../../kernel/canonical-json.ts';
import { fail } from '../../kernel/failure.ts';
import { expectKeys, expectObject, type Fields, failOnArgument } from '../../kernel/javascript-values.ts';
import type { ToolContext } from '../../runtime/registry/define-tool.ts';
import type { AnyTool } from '../../runtime/registry/tool-registry.ts';
import { toJson } from './arguments.ts';

const EXAMPLE = "checkHistory({ history: [{ process: 1, f: 'write', input: 5, start_ns: 0, end_ns: 10 }] })";
const CUSTOM_MODEL_KEYS = ['history', 'model', 'include', 'time_limit_ms', 'response_format'];
const OPERATION_KEYS = ['process', 'f', 'key', 'input', 'output', 'start_ns', 'end_ns', 'outcome'];

/** The tool limits the length of `history` for the sake of MCP messages. */
const UNLIMITED_TOOL: AnyTool = {
  ...checkHistory,
  input: historyRequestSchema.extend({ history: z.string().min(1).optional() }),
};

type JsonOperation = Readonly<Record<string, Json>>;

interface HistoryCall {
  readonly tool: AnyTool;
  readonly input: Fields;
  /** Replaces the command in the result, since no command can run a custom model. */
  readonly reproduce?: string;
}

export function prepareHistoryCall(check: unknown): HistoryCall {
  const fields = expectObject('check', check, EXAMPLE);
  const { history, model, ...settings } = fields;
  if (model === undefined || typeof model === 'string') {
    const isText = history === undefined || typeof history === 'string';
    return { tool: UNLIMITED_TOOL, input: { ...fields, history: isText ? history : toLines(operationsOf(history)) } };
  }
  const compiled = compileModel(model);
  expectKeys('check', fields, CUSTOM_MODEL_KEYS, 'checkHistory({ history: recorder.history(), model })');
  const parsed = parseVerbatim(operationsOf(history));
  const run = (input: HistoryRequest, context: ToolContext) => checkCustomModel(parsed, compiled, input, context);
  return { tool: { ...UNLIMITED_TOOL, run }, input: settings, reproduce: 'checkHistory({ history, model })' };
}

function operationsOf(history: unknown): JsonOperation[] {
  if (!Array.isArray(history)) return failOnArgument('history', history, 'an array of operations', EXAMPLE);
  if (history.length === 0) {
    fail('history/empty', {
      message: 'the history has no operations',
      path: 'history',
      nextStep: 'Await the clients before calling recorder.history().',
    });
  }
  return Array.from(history, (operation, index) => {
    const path = `history[${index}]`;
    return toJson(expectObject(path, operation, EXAMPLE), path) as JsonOperation;
  });
}

function toLines(operations: readonly object[]): string {
  return operations.map((operation) => JSON.stringify(operation)).join('\n');
}

/**
 * The reader orders and pairs the events, but it also normalizes names and values for the built-in models. A custom
 * model must see them as they were recorded, so they bypass the reader.
 */
function parseVerbatim(operations: readonly JsonOperation[]): ParsedHistory {
  const timings = operations.map((operation, index) => {
    expectKeys(`history[${index}]`, operation, OPERATION_KEYS, EXAMPLE);
    const { process, f, start_ns, end_ns, outcome } = operation;
    if (typeof f !== 'string') failOnArgument(`history[${index}].f`, f, 'the name of the operation', EXAMPLE);
    return { process, f: 'call', start_ns, end_ns, outcome };
  });
  const history = readHistory([toLines(timings)]);
  return {
    ...history,
    operations: history.operations.map((operation) => {
      const { f, key, input = null, output = null } = operations[operation.invokedLine - 1] as JsonOperation;
      return { ...operation, f: f as string, key, input, output: operation.outcome === 'ok' ? output : null };
    }),
  };
}
