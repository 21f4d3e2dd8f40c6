/**
 * Converts the `run_simulation` arguments into a simulation request: applies defaults, resolves node names and rejects
 * conflicts.
 */

import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import { configFrom } from '../../src/engines/protocols/config-from.ts';
import type { AnyDefinition } from '../../src/engines/protocols/definition.ts';
import type { WorkloadRequest } from '../../src/engines/protocols/kit/conditions.ts';
import { stringifySettings } from '../../src/engines/protocols/settings.ts';
import { prepare } from '../../src/engines/simulator/prepare.ts';
import { readReplayToken } from '../../src/engines/simulator/replay-token.ts';
import {
  DEFAULT_NETWORK,
  DEFAULT_RETRY,
  DEFAULT_WORKLOAD,
  type SimulationRequest,
} from '../../src/engines/simulator/request.ts';
import { SEEDED_BUG_SEARCHES } from '../../src/engines/simulator/seeded-bug-search.ts';
import { camelCased } from '../../src/kernel/camel-cased.ts';
import { attempt, fail, renderReceived } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { faultFrom } from './faults.ts';
import { givenStatesFrom } from './given-states.ts';
import { asProtocol, nodesOfSites } from './product.ts';
import { withRunLength } from './run-length.ts';
import type { SimulationToolRequest } from './schema.ts';
import { lostSiteOf } from './site-loss.ts';

export function simulationRequestFrom(raw: SimulationToolRequest): SimulationRequest {
  if (raw.replay !== undefined) return readReplayToken(raw.replay);
  const input = asProtocol(raw);
  const definition = getProtocol(input.protocol ?? failNoProtocol());
  const nodes = input.nodes ?? input.given_states?.length ?? definition.nodes.default;
  checkDisk(input);
  const search = recordedSearch(input);
  if (search !== undefined) return { ...search, seed: input.seed, runs: Math.max(input.runs, search.runs) };
  const request: SimulationRequest = {
    protocol: definition.name,
    nodes,
    ...(lostSiteOf(raw) !== undefined && { sites: nodesOfSites(input.sites ?? {}) }),
    ...(input.variant === undefined ? {} : { variant: input.variant }),
    settings: stringifySettings(input.settings),
    seed: input.seed,
    runs: input.runs,
    durationMs: input.duration_ms,
    settleMs: input.settle_ms,
    network: input.network === undefined ? DEFAULT_NETWORK : camelCased(input.network),
    diskWriteMinMs: input.disk_write_min_ms,
    diskWriteMaxMs: Math.max(input.disk_write_min_ms, input.disk_write_max_ms),
    workload: workloadFrom(input.workload),
    scenario: input.faults !== undefined && input.scenario === 'swarm' ? 'none' : input.scenario,
    faults: (input.faults ?? []).map((fault, index) =>
      faultFrom(fault, `faults[${index}]`, nodeNames(definition, input, nodes)),
    ),
    stopAtViolation: input.variant !== undefined,
    ...(input.given_states === undefined
      ? {}
      : { given: givenStatesFrom(input.given_states, nodeNames(definition, input, nodes)) }),
  };
  return withRunLength(request, input.deployment !== undefined);
}

/**
 * For a seeded bug requested by name only, returns its recorded search: the nodes, network and faults under which a few
 * hundred short runs find it.
 */
export function recordedSearch(input: SimulationToolRequest): SimulationRequest | undefined {
  const { protocol, variant, nodes, settings, scenario } = input;
  const overrides = [input.faults, input.network, input.workload, input.given_states];
  const isCustomized = scenario !== 'swarm' || overrides.some((each) => each !== undefined);
  if (variant === undefined || isCustomized || Object.keys(settings).length > 0) return undefined;
  const recorded = searchFor(protocol, variant);
  return recorded === undefined || (nodes !== undefined && nodes !== recorded.nodes) ? undefined : recorded;
}

/**
 * The second attempt for a variant that random faults did not trigger: the faults of its recorded search, on the
 * caller's cluster. Undefined if the caller chose the faults, or if the recorded faults do not fit this cluster.
 */
export function withVariantFaults(
  input: SimulationToolRequest,
  original: SimulationRequest,
): SimulationRequest | undefined {
  const recorded = searchFor(original.protocol, original.variant);
  const isFixed = input.replay !== undefined || recordedSearch(input) !== undefined;
  if (recorded === undefined || isFixed || original.scenario !== 'swarm') return undefined;
  const request = {
    ...original,
    scenario: recorded.scenario,
    faults: recorded.faults,
    runs: Math.max(original.runs, recorded.runs),
    durationMs: recorded.durationMs,
    settleMs: recorded.settleMs,
    diskWriteMaxMs: Math.max(original.diskWriteMaxMs, recorded.diskWriteMaxMs),
    settings: { ...recorded.settings, ...original.settings },
    network: input.network === undefined ? recorded.network : original.network,
    workload: input.workload === undefined ? recorded.workload : original.workload,
  };
  return attempt(() => prepare(request)).ok ? request : undefined;
}

function searchFor(protocol: string | undefined, variant: string | undefined): SimulationRequest | undefined {
  if (protocol === undefined) return undefined;
  return SEEDED_BUG_SEARCHES.find(
    ({ request }) => request.protocol === getProtocol(protocol).name && request.variant === variant,
  )?.request;
}

function nodeNames(
  definition: AnyDefinition,
  { settings, variant }: SimulationToolRequest,
  nodes: number,
): readonly string[] {
  return definition.nodeNames(configFrom(definition, { nodes, settings: stringifySettings(settings), variant }));
}

function workloadFrom(raw: SimulationToolRequest['workload']): WorkloadRequest {
  if (raw === undefined) return DEFAULT_WORKLOAD;
  const { timeout_ms: timeoutMs, attempts, ...workload } = raw;
  return { ...camelCased(workload), retry: { ...DEFAULT_RETRY, timeoutMs, attempts } };
}

/** The maximum may be omitted, in which case it equals the minimum. */
function checkDisk({ disk_write_min_ms: min, disk_write_max_ms: max }: SimulationToolRequest): void {
  if (max === 0 || min <= max) return;
  fail('input/conflict', {
    message: 'the minimum disk write time exceeds the maximum',
    path: 'disk_write_min_ms',
    received: renderReceived(min),
    expected: `at most disk_write_max_ms, which is ${max}`,
    nextStep: text`Set e.g. ${arg('disk_write_max_ms', min)}.`,
  });
}

function failNoProtocol(): never {
  return fail('input/missing', {
    message: 'either protocol or replay is required',
    path: 'protocol',
    expected: 'the name of a protocol',
    ...suggestCall('For example', 'run_simulation', { protocol: 'raft', nodes: 5 }),
  });
}
