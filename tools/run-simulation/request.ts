/**
 * From the arguments of `run_simulation` to a request of the simulator: defaults, names of nodes, what cannot go
 * together.
 */

import { protocolNamed } from '../../src/engines/protocols/catalogue.ts';
import { configFrom } from '../../src/engines/protocols/config-from.ts';
import type { AnyDefinition } from '../../src/engines/protocols/definition.ts';
import type { WorkloadRequest } from '../../src/engines/protocols/kit/conditions.ts';
import { settingTexts } from '../../src/engines/protocols/settings.ts';
import { MISTAKE_SEARCHES } from '../../src/engines/simulator/mistake-search.ts';
import { prepare } from '../../src/engines/simulator/prepare.ts';
import { readReplayToken } from '../../src/engines/simulator/replay-token.ts';
import {
  type SimulationRequest,
  STANDARD_NETWORK,
  STANDARD_RETRY,
  STANDARD_WORKLOAD,
} from '../../src/engines/simulator/request.ts';
import { camelCased } from '../../src/kernel/camel-cased.ts';
import { attempt, fail, renderReceived } from '../../src/kernel/failure.ts';
import { faultFrom } from './faults.ts';
import { givenStatesFrom } from './given-states.ts';
import { asProtocol } from './product.ts';
import type { SimulationToolRequest } from './schema.ts';

export function simulationRequestFrom(given: SimulationToolRequest): SimulationRequest {
  if (given.replay !== undefined) return readReplayToken(given.replay);
  const input = asProtocol(given);
  const definition = protocolNamed(input.protocol ?? failNoProtocol());
  const nodes = input.nodes ?? input.given_states?.length ?? definition.nodes.standard;
  checkDisk(input);
  const search = knownSearch(input);
  if (search !== undefined) return { ...search, seed: input.seed, runs: Math.max(input.runs, search.runs) };
  return {
    protocol: definition.name,
    nodes,
    ...(input.variant === undefined ? {} : { variant: input.variant }),
    settings: settingTexts(input.settings),
    seed: input.seed,
    runs: input.runs,
    durationMs: input.duration_ms,
    settleMs: input.settle_ms,
    network: input.network === undefined ? STANDARD_NETWORK : camelCased(input.network),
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
}

/**
 * A known mistake asked for by its name alone is looked for where it shows: with the nodes, network and faults under
 * which a search of a few hundred short runs finds it.
 */
export function knownSearch(input: SimulationToolRequest): SimulationRequest | undefined {
  const { protocol, variant, nodes, settings, scenario } = input;
  const more = [input.faults, input.network, input.workload, input.given_states];
  const saysMore = scenario !== 'swarm' || more.some((each) => each !== undefined);
  if (variant === undefined || saysMore || Object.keys(settings).length > 0) return undefined;
  const found = searchFor(protocol, variant);
  return found === undefined || (nodes !== undefined && nodes !== found.nodes) ? undefined : found;
}

/**
 * The second attempt for a variant that random faults did not trigger: the faults of its known search, on the caller's
 * cluster. Undefined if the caller chose the faults, or if those of the search do not fit this cluster.
 */
export function withVariantFaults(
  input: SimulationToolRequest,
  asked: SimulationRequest,
): SimulationRequest | undefined {
  const known = searchFor(asked.protocol, asked.variant);
  const isFixed = input.replay !== undefined || knownSearch(input) !== undefined;
  if (known === undefined || isFixed || asked.scenario !== 'swarm') return undefined;
  const request = {
    ...asked,
    scenario: known.scenario,
    faults: known.faults,
    runs: Math.max(asked.runs, known.runs),
    durationMs: known.durationMs,
    settleMs: known.settleMs,
    diskWriteMaxMs: Math.max(asked.diskWriteMaxMs, known.diskWriteMaxMs),
    settings: { ...known.settings, ...asked.settings },
    network: input.network === undefined ? known.network : asked.network,
    workload: input.workload === undefined ? known.workload : asked.workload,
  };
  return attempt(() => prepare(request)).ok ? request : undefined;
}

function searchFor(protocol: string | undefined, variant: string | undefined): SimulationRequest | undefined {
  return MISTAKE_SEARCHES.find(({ request }) => request.protocol === protocol && request.variant === variant)?.request;
}

function nodeNames(
  definition: AnyDefinition,
  { settings, variant }: SimulationToolRequest,
  nodes: number,
): readonly string[] {
  return definition.nodeNames(configFrom(definition, { nodes, settings: settingTexts(settings), variant }));
}

function workloadFrom(given: SimulationToolRequest['workload']): WorkloadRequest {
  if (given === undefined) return STANDARD_WORKLOAD;
  const { timeout_ms: timeoutMs, attempts, ...workload } = given;
  return { ...camelCased(workload), retry: { ...STANDARD_RETRY, timeoutMs, attempts } };
}

/** Only the most may be left out: then it is the least. */
function checkDisk({ disk_write_min_ms: least, disk_write_max_ms: most }: SimulationToolRequest): void {
  if (most === 0 || least <= most) return;
  fail('input/conflict', {
    message: 'the fastest disk write is slower than the slowest',
    path: 'disk_write_min_ms',
    received: renderReceived(least),
    expected: `at most disk_write_max_ms, which is ${most}`,
    nextStep: `Set e.g. "disk_write_max_ms":${least}.`,
  });
}

function failNoProtocol(): never {
  return fail('input/missing', {
    message: 'neither a protocol nor a replay token is given',
    path: 'protocol',
    expected: 'the name of a protocol',
    nextStep: 'Call e.g. run_simulation {"protocol":"raft","nodes":5}.',
  });
}
