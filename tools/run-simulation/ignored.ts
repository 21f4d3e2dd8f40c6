/** Finds the `run_simulation` arguments that have no effect because of other arguments or the protocol. */

import { LIST } from '../../src/engines/protocols/names.ts';
import { type PreparedSimulation, prepare } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { type IgnoredArgument, ignoredWhen } from '../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { recordedSearch, simulationRequestFrom } from './request.ts';
import type { SimulationToolRequest } from './schema.ts';

type FaultInput = NonNullable<SimulationToolRequest['faults']>[number];

const USED_WITH_REPLAY = ['replay', 'safety_only', 'include', 'time_limit_ms', 'response_format'];

const FAULT_FIELDS: Readonly<Record<FaultInput['kind'], readonly (keyof FaultInput)[]>> = {
  partition: ['until_ms', 'nodes', 'from', 'direction', 'flap_period_ms'],
  crash: ['until_ms', 'nodes', 'loses_disk', 'graceful', 'torn_write'],
  pause: ['until_ms', 'nodes'],
  slow: ['until_ms', 'nodes', 'delay_ms'],
  'slow-disk': ['until_ms', 'nodes', 'delay_ms'],
  clock: ['until_ms', 'nodes', 'clock_rate', 'jump_ms'],
  link: ['until_ms', 'delay_ms', 'loss_probability', 'duplication_probability', 'reordering_probability'],
  command: ['nodes', 'command', 'command_nodes'],
};

export function ignoredBySimulation(input: SimulationToolRequest): IgnoredArgument[] {
  if ([input.protocol, input.variant, input.scenario].includes(LIST)) return [];
  if (input.replay !== undefined) {
    const others = Object.keys(input).filter((name) => !USED_WITH_REPLAY.includes(name));
    return ignoredWhen(true, others, 'a replay token fixes the whole run');
  }
  const request = simulationRequestFrom(input);
  const timing = ['duration_ms', 'settle_ms', 'disk_write_min_ms', 'disk_write_max_ms'];
  const isKnownSearch = recordedSearch(input) !== undefined;
  return [
    ...ignoredWhen(
      isKnownSearch,
      timing,
      'a variant given alone runs under the conditions that are known to trigger it',
    ),
    ...ignoredInLongerRun(input, request),
    ...ignoredWhen(
      request.runs > input.runs,
      ['runs'],
      `it was raised to ${request.runs}, which this variant needs to manifest`,
    ),
    ...ignoredWhen(
      request.scenario !== input.scenario && !isKnownSearch,
      ['scenario'],
      text`${arg('faults')} or ${arg('down')} replace random faults`,
    ),
    ...(input.faults ?? []).flatMap(ignoredInFault),
    ...ignoredInNetwork(input.network),
    ...(input.workload === undefined ? [] : ignoredInWorkload(prepare(request))),
  ];
}

function ignoredInLongerRun(
  input: SimulationToolRequest,
  { durationMs, settleMs, workload }: SimulationRequest,
): IgnoredArgument[] {
  const reason = `the timeouts and faults need runs of ${durationMs} ms, and ${settleMs} ms to settle`;
  return [
    ...ignoredWhen(durationMs !== input.duration_ms, ['duration_ms'], reason),
    ...ignoredWhen(settleMs !== input.settle_ms, ['settle_ms'], reason),
    ...ignoredWhen(workload.thinkMs !== input.workload?.think_ms, ['workload.think_ms'], reason),
  ];
}

function ignoredInFault(fault: FaultInput, index: number): IgnoredArgument[] {
  const used: readonly string[] = ['kind', 'at_ms', ...FAULT_FIELDS[fault.kind]];
  const pathOf = (name: string): string => `faults[${index}].${name}`;
  const unused = Object.keys(fault).filter((name) => !used.includes(name));
  const delaysNothing = fault.kind === 'link' && fault.reordering_probability + fault.duplication_probability === 0;
  return [
    ...ignoredWhen(true, unused.map(pathOf), `a ${fault.kind} fault has no such setting`),
    ...ignoredWhen(
      fault.kind === 'crash' && fault.graceful,
      ['loses_disk', 'torn_write'].map(pathOf),
      'a clean shutdown keeps the disk intact',
    ),
    ...ignoredWhen(delaysNothing, [pathOf('delay_ms')], 'a link fault delays only reordered and duplicated messages'),
  ];
}

function ignoredInNetwork(network: SimulationToolRequest['network']): IgnoredArgument[] {
  if (network === undefined) return [];
  const hasRegions = network.regions.length > 0;
  const delaysNothing = network.reordering_probability + network.duplication_probability === 0;
  return [
    ...ignoredWhen(
      hasRegions,
      ['distribution', 'one_way_ms', 'spread_ms'],
      text`${arg('network.regions')} sets the delays`,
    ),
    ...ignoredWhen(!hasRegions, ['client_regions', 'dataset'], text`${arg('network.regions')} is not set`),
    ...ignoredWhen(network.distribution === 'constant', ['spread_ms'], 'the distribution is constant'),
    ...ignoredWhen(delaysNothing, ['reordering_ms'], text`${arg('network.reordering_probability')} is 0`),
    ...ignoredWhen(network.reordering_ms === 0, ['reordering_probability'], text`${arg('network.reordering_ms')} is 0`),
  ].map(({ path, reason }) => ({ path: `network.${path}`, reason }));
}

/** Probes the protocol's workload generator to find out which options it reads. */
function ignoredInWorkload({ definition, config, request }: PreparedSimulation): IgnoredArgument[] {
  let usesKeys = false;
  const key = (): number => {
    usesKeys = true;
    return 0;
  };
  const commandAt = (readFraction: number): string => {
    const rng = { nextInt: (bound: number) => bound - 1, nextFloat: () => 0.5, key };
    return JSON.stringify(definition.workload.command(rng, 1, { keys: 1, readFraction, zipf: 0 }, config));
  };
  const hasReads = commandAt(0) !== commandAt(1);
  return [
    ...ignoredWhen(!hasReads, ['read_fraction'], `the clients of ${definition.title} do not read`),
    ...ignoredWhen(!usesKeys, ['keys', 'zipf'], `the clients of ${definition.title} do not choose keys`),
    ...ignoredWhen(
      request.workload.ratePerSecond !== undefined,
      ['think_ms'],
      text`${arg('workload.rate_per_second')} sets the pace`,
    ),
  ].map(({ path, reason }) => ({ path: `workload.${path}`, reason }));
}
