/**
 * An arm in which a model answers, with or without tools. All such arms use the same loop and answer format.
 */
import { join } from 'node:path';
import * as z from 'zod';
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { defined } from '../../../kernel/defined.ts';
import { renderFailure, renderReceived } from '../../../kernel/failure.ts';
import type { RunReader, RunWriter } from '../../../runtime/registry/define-tool.ts';
import type { AgentTool } from '../../agent/agent-tools.ts';
import { type AskLimits, type AskResult, ask, formatRefusal } from '../../agent/ask.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import type { Entry } from '../../agent/conversation.ts';
import { isFree } from '../../agent/cost.ts';
import { FINAL_ANSWER } from '../../agent/final-answer.ts';
import type { AnswerFields } from '../cases/case-schema.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import type { Arm, ArmAnswer, ArmContext, Step } from './arm.ts';
import { CODE_TOOL } from './code-tool.ts';

export interface AgentArmOptions {
  readonly name: string;
  readonly backend: ModelBackend;
  readonly system: string;
  /** The tools for a question whose files are in `directory`. */
  readonly toolsIn: (directory: string) => readonly AgentTool[];
  readonly runs: RunWriter & RunReader;
  readonly limits: Partial<AskLimits>;
  /** Time limit per question. */
  readonly timeLimitMs: number;
  readonly onRemark: (text: string) => void;
}

export function createAgentArm(options: AgentArmOptions): Arm {
  const { name, backend, system, toolsIn, runs, limits, timeLimitMs, onRemark } = options;
  const tools = toolsIn('.').map(({ name: tool, description, inputSchema }) => ({ tool, description, inputSchema }));
  return {
    name,
    identity: { model: backend.name, limits, system: fingerprint(system), tools: fingerprint(tools) },
    isPaid: true,
    model: backend.name,
    isFree: isFree(backend),
    recordsCalls: tools.some(({ tool }) => tool !== CODE_TOOL),
    answer: async (evalCase, { directory, signal }) => {
      const caseTools = toolsIn(directory);
      const entries: Entry[] = [];
      const result = await ask(questionFor(evalCase, caseTools.length > 0, directory), {
        backend,
        system,
        tools: caseTools,
        runs,
        limits,
        form: answerSchemaOf(evalCase.answer),
        signal: AbortSignal.any([signal, AbortSignal.timeout(timeLimitMs)]),
        record: (entry) => void entries.push(entry),
        watch: (event) => event.kind === 'remark' && onRemark(event.text),
      });
      return answerOf(result, entries.flatMap(stepsOf));
    },
  };
}

/** A model with tools gets the file paths; a model without tools gets the contents that the question lacks. */
function questionFor({ question, files }: EvalCase, canRead: boolean, directory: ArmContext['directory']): string {
  const names = Object.keys(files);
  if (names.length === 0) return question;
  if (canRead) return `${question}\n\nThe files: ${names.map((name) => join(directory, name)).join(', ')}`;
  const texts = Object.entries(files).map(([name, text]) => `${name}:\n${text}`);
  return [question, ...texts.filter((text) => !question.includes(text))].join('\n\n');
}

/** The answer schema. The field names and types are all that the model sees of the answer key. */
export function answerSchemaOf(answer: AnswerFields): z.ZodObject {
  return z.strictObject(Object.fromEntries(Object.entries(answer).map(([field, value]) => [field, schemaOf(value)])));
}

function schemaOf(value: unknown): z.ZodType {
  if (typeof value === 'number') return z.number();
  if (typeof value === 'boolean') return z.boolean();
  if (Array.isArray(value)) return z.array(value.length === 0 ? z.union([z.string(), z.number()]) : schemaOf(value[0]));
  if (typeof value === 'object' && value !== null) return z.record(z.string(), schemaOf(Object.values(value)[0]));
  return z.string();
}

function answerOf(result: AskResult, steps: readonly Step[]): ArmAnswer {
  const { ending, answer, prose, failure, refusal, usage, costUsd } = result;
  const reply = prose === undefined ? '' : `; the model replied in prose: ${renderReceived(prose)}`;
  const reason =
    failure === undefined ? `${ending.replace('_', ' ')}${formatRefusal(refusal)}${reply}` : renderFailure(failure);
  return {
    steps,
    tokens: { input: usage.input + usage.cacheRead + usage.cacheWrite, output: usage.output },
    // A question that exceeds the context counts against the model, not against the connection.
    isInfrastructure: ending === 'interrupted' || (ending === 'failed' && failure?.code !== 'input/too_large'),
    ...defined({ answer, costUsd, failure: answer === undefined ? reason : undefined }),
  };
}

/** Omits the accepted final answer, which is reported separately. Rejected final answers count as steps. */
function stepsOf(entry: Entry): Step[] {
  if (entry.kind === 'turn') {
    return entry.turn.blocks.flatMap((block) => (block.type === 'text' ? [{ said: block.text }] : []));
  }
  if (entry.kind !== 'results') return [];
  return entry.calls
    .filter(({ name, outcome }) => name !== FINAL_ANSWER || !outcome.ok)
    .map(({ name, input, outcome }) => ({
      tool: name,
      input,
      output: outcome.ok ? outcome.value : { failure: outcome.failure },
    }));
}
