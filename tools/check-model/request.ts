/**
 * Converts the `check_model` arguments into a check request: applies defaults, resolves node names and rejects
 * conflicts.
 */

import type { CheckRequest, SearchRequest, Subject } from '../../src/engines/model-checker/check-request.ts';
import { modelNamed } from '../../src/engines/model-checker/models/catalog.ts';
import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import type { AnyDefinition } from '../../src/engines/protocols/definition.ts';
import type { ClusterBounds, FaultBudget } from '../../src/engines/protocols/kit/conditions.ts';
import type { Command } from '../../src/engines/protocols/protocol.ts';
import { readSettings, stringifySettings } from '../../src/engines/protocols/settings.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import type { ModelCheckToolRequest } from './schema.ts';

/** The memory limit per search. A server handles several calls concurrently. */
const BYTES_MAX = 3 * 1024 ** 3;
const DEFAULT_STATES_MAX = 20_000_000;
const DEFAULT_NODES = 3;
const DEPTH_MAX = 1_000_000;

export const DEFAULT_BOUNDS = { max_term: 2, messages_per_link: 1, attempts: 1 } as const;

export function defaultNodes({ nodes }: AnyDefinition): number {
  return Math.max(nodes.min, Math.min(DEFAULT_NODES, nodes.max));
}

export function checkRequestFrom(input: ModelCheckToolRequest): CheckRequest {
  const { properties, only, fairness, first_steps: firstSteps } = input;
  return defined({ subject: subjectFrom(input), search: searchFrom(input), properties, only, fairness, firstSteps });
}

/**
 * A call that names only a protocol gets small bounds, so that it finishes in seconds. A call that also sets a variant,
 * faults, operations or similar does not, because narrow bounds could hide the violation that the caller is looking
 * for.
 */
export function withQuickBounds(input: ModelCheckToolRequest): ModelCheckToolRequest {
  const { protocol, bounds, faults, variant, settings, operations, first_steps: firstSteps } = input;
  const isCustomized = [bounds, faults, variant, settings, operations, firstSteps].some((each) => each !== undefined);
  if (protocol === undefined || isCustomized || input.properties.length > 0 || input.search !== 'breadth_first')
    return input;
  const { defaultBounds } = getProtocol(protocol);
  if (defaultBounds === undefined) return input;
  const { timeouts, lateSteps } = defaultBounds;
  return { ...input, bounds: { timeouts, ...(lateSteps === undefined ? {} : { late_steps: lateSteps }) } };
}

function searchFrom(input: ModelCheckToolRequest): SearchRequest {
  return {
    order: input.search,
    isExact: input.exact,
    usesSymmetry: input.symmetry,
    usesSleepSets: input.sleep_sets,
    statesMax: input.max_states ?? DEFAULT_STATES_MAX,
    depthMax: input.bounds?.max_depth ?? DEPTH_MAX,
    bytesMax: BYTES_MAX,
    continueAfterViolation: input.full_space,
    seed: input.seed,
    walks: input.walks,
  };
}

function subjectFrom(input: ModelCheckToolRequest): Subject {
  const { protocol, model } = input;
  if (protocol !== undefined && model !== undefined)
    return fail('input/conflict', {
      message: 'protocol and model are mutually exclusive',
      path: 'model',
      received: renderReceived(model),
      expected: 'one of the two',
      ...suggestCall('Omit one of them', 'check_model', { model }),
    });
  if (model !== undefined) return modelSubject(input, model);
  if (protocol !== undefined) return protocolSubject(input, protocol);
  return fail('input/missing', {
    message: 'either protocol or model is required',
    path: 'protocol',
    expected: 'the name of a protocol, or of a model',
    ...suggestCall('For example', 'check_model', { protocol: 'raft', nodes: 3 }),
  });
}

function modelSubject(input: ModelCheckToolRequest, model: string): Subject {
  for (const field of ['nodes', 'variant', 'settings', 'faults', 'operations'] as const)
    if (input[field] !== undefined) failProtocolOnly(model, field, input[field]);
  return { kind: 'model', model, config: stringifySettings(input.config ?? {}) };
}

function protocolSubject(input: ModelCheckToolRequest, protocol: string): Subject {
  if (input.config !== undefined)
    return fail('input/conflict', {
      message: 'config is for reference models; a protocol uses settings',
      path: 'config',
      expected: 'settings',
      ...suggestCall('For example', 'check_model', { protocol, settings: {} }),
    });
  const definition = getProtocol(protocol);
  const { variant, network } = input;
  const nodes = input.nodes ?? defaultNodes(definition);
  const settings = readSettings(definition.name, definition.settings, stringifySettings(input.settings ?? {}));
  const config = definition.configure(defined({ nodes, settings, variant }));
  return {
    kind: 'protocol',
    cluster: defined({
      protocol: definition.name,
      nodes,
      variant,
      settings,
      network,
      bounds: boundsFrom(input.bounds),
      faults: faultsFrom(input.faults),
      operations: operationsFrom(definition, config, input.operations),
      checksHistory: definition.history(config) === 'linearizable',
      exploresIdleDeliveries: input.skip_idle_deliveries ? undefined : true,
    }),
  };
}

function boundsFrom(input: ModelCheckToolRequest['bounds']): ClusterBounds {
  return defined({
    termMax: input?.max_term ?? DEFAULT_BOUNDS.max_term,
    messagesPerLinkMax: input?.messages_per_link ?? DEFAULT_BOUNDS.messages_per_link,
    timeoutsMax: input?.timeouts,
    lateStepsMax: input?.late_steps,
    attemptsMax: input?.attempts ?? DEFAULT_BOUNDS.attempts,
  });
}

function faultsFrom(input: ModelCheckToolRequest['faults']): FaultBudget {
  return {
    crashes: input?.crashes ?? 0,
    diskLosses: input?.disk_losses ?? 0,
    losses: input?.losses ?? 0,
    partitions: input?.partitions ?? 0,
  };
}

function operationsFrom(
  definition: AnyDefinition,
  config: unknown,
  input: ModelCheckToolRequest['operations'],
): readonly (readonly Command[])[] {
  if (input === undefined) return [[defaultWrite(definition, config)]];
  const names = definition.nodeNames(config);
  return input.map((commands, client) =>
    commands.map(({ nodes, ...command }, at) => {
      const indices = nodes?.map((name) => indexOfNode(names, name, `operations[${client}][${at}].nodes`));
      return defined({ ...command, nodes: indices });
    }),
  );
}

/** The first non-read operation of the protocol's workload, on key 0. */
function defaultWrite({ workload }: AnyDefinition, config: unknown): Command {
  const rng = { nextInt: (bound: number) => bound - 1, nextFloat: () => 0.5, key: () => 0 };
  return workload.command(rng, 1, { keys: 1, readFraction: 0, zipf: 0 }, config);
}

function indexOfNode(names: readonly string[], name: string, path: string): number {
  const index = names.indexOf(name);
  if (index !== -1) return index;
  return fail('input/invalid', {
    message: 'unknown node',
    path,
    received: renderReceived(name),
    expected: `one of ${names.join(', ')}`,
    nextStep: `Pass e.g. ["${names[0]}"].`,
  });
}

function failProtocolOnly(model: string, field: string, received: unknown): never {
  const settings = modelNamed(model).settings.map(({ name }) => name);
  return fail('input/conflict', {
    message: `${field} is for protocols; a reference model uses config`,
    path: field,
    received: renderReceived(received),
    expected: settings.length === 0 ? 'no such argument' : `config with ${settings.join(', ')}`,
    ...suggestCall(`Omit ${field}`, 'check_model', { model }),
  });
}
