/** The arms by name: the tools alone, then a model with increasing levels of assistance. */

import { closestName } from '../../../kernel/closest-name.ts';
import { fail } from '../../../kernel/failure.ts';
import type { RunReader, RunWriter } from '../../../runtime/registry/define-tool.ts';
import type { ToolListing } from '../../../runtime/registry/tool-registry.ts';
import { withDefaultFormat } from '../../../runtime/threads/response-format.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { type AgentTool, registryTools } from '../../agent/agent-tools.ts';
import { ASK_FORMAT, ASK_LIMITS, type AskLimits } from '../../agent/ask.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import { createAgentArm } from './agent-arm.ts';
import type { Arm } from './arm.ts';
import { createCodeTool } from './code-tool.ts';
import { createOfflineArm } from './offline-arm.ts';

export const OFFLINE = 'offline';
/** A model without tools. It answers in one turn, so it can use the batch API. */
export const MODEL_ALONE = 'model';

export interface ArmServices {
  readonly registry: ToolListing;
  /** The executor for model arms, with the same limits as the server. */
  readonly executor: ToolExecutor;
  /** For the offline arm; allows longer calls. */
  readonly offlineExecutor: ToolExecutor;
  readonly runs: RunWriter & RunReader;
  readonly version: string;
  /** The system prompt of the product's own agent. */
  readonly persona: string;
  /** Time limit per question, for model arms. */
  readonly timeLimitMs: number;
  /** Receives notices that explain delays. */
  readonly onRemark: (text: string) => void;
}

/** A generic system prompt. Its hash is part of the arm identity, so editing it invalidates stored results. */
const PLAIN_SYSTEM =
  'You answer questions about distributed systems. Be exact: your answer is compared with the right one field by field. Where a question is about something else, or ' +
  'lacks what the answer depends on, say that instead of guessing. Answer by calling final_answer.';

interface ModelArmConfig {
  readonly toolsIn: (directory: string, services: ArmServices) => readonly AgentTool[];
  readonly limits: Partial<AskLimits>;
  readonly hasPersona?: true;
}

/** Without `read_run`, a model could not retrieve what compaction removes. The number of turns is that of all arms. */
const UNCOMPACTED = { turns: ASK_LIMITS.turns, contextTokens: 200_000 };

/** The tools, result format and limits that `quorate ask` has by default. */
const AS_SHIPPED: ModelArmConfig = {
  toolsIn: (_, { registry, executor }) => registryTools(registry, withDefaultFormat(ASK_FORMAT, executor)),
  limits: ASK_LIMITS,
};

const MODEL_ARMS: Readonly<Record<string, ModelArmConfig>> = {
  [MODEL_ALONE]: { toolsIn: () => [], limits: UNCOMPACTED },
  'model+code': { toolsIn: (directory) => [createCodeTool(directory)], limits: UNCOMPACTED },
  'model+tools': AS_SHIPPED,
  'model+tools+persona': { ...AS_SHIPPED, hasPersona: true },
};

export const ARM_NAMES: readonly string[] = [OFFLINE, ...Object.keys(MODEL_ARMS)];

/** Creates one arm per model. The offline arm has none, and does not call `createBackends`. */
export async function createArms(
  name: string,
  services: ArmServices,
  createBackends: () => Promise<readonly ModelBackend[]>,
): Promise<Arm[]> {
  if (name === OFFLINE) return [createOfflineArm(services.offlineExecutor, services.version)];
  const config = Object.hasOwn(MODEL_ARMS, name) ? MODEL_ARMS[name] : undefined;
  const { toolsIn, limits, hasPersona } = config ?? failUnknownArm(name);
  return (await createBackends()).map((backend) =>
    createAgentArm({
      name,
      backend,
      system: hasPersona === true ? services.persona : PLAIN_SYSTEM,
      toolsIn: (directory) => toolsIn(directory, services),
      runs: services.runs,
      limits,
      timeLimitMs: services.timeLimitMs,
      onRemark: services.onRemark,
    }),
  );
}

function failUnknownArm(name: string): never {
  return fail('input/invalid', {
    message: 'unknown arm',
    path: '--arm',
    received: JSON.stringify(name),
    expected: `one of ${ARM_NAMES.join(', ')}`,
    nextStep: `For example: --arm ${closestName(name, ARM_NAMES) ?? OFFLINE}`,
  });
}
