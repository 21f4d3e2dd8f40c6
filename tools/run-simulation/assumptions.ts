/** The assumptions of the model and the method. A brief result keeps those that decide the figures. */

import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { minor, type Note } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Findings } from './findings.ts';

export function simulationAssumptions(
  { prepared, product, measurement, calibration }: Findings,
  model: SimulationModel | undefined,
): (Note | undefined)[] {
  const { request, definition } = prepared;
  const { network, workload, scenario, given, schedule } = request;
  const textbook = `${definition.title} follows its paper, not any product's implementation. Computation takes no time.`;
  if (schedule !== undefined)
    return [
      `The run is a schedule of ${plural(schedule.length, 'step')}, one per millisecond. Nothing else happens, and times are meaningless.`,
      textbook,
      minor('One schedule without a violation proves nothing.'),
    ];
  const delays =
    network.regions.length > 0
      ? `Delays are half the round-trip times of ${network.dataset} between ${[...new Set(network.regions)].join(', ')}`
      : `One-way delays are ${network.distribution}, ${network.oneWayMs} ms with ${network.spreadMs} ms of spread`;
  const load =
    workload.ratePerSecond === undefined
      ? `${plural(workload.clients, 'client')} with one operation at a time and ${workload.thinkMs} ms between operations`
      : `${workload.ratePerSecond} operations per second over ${plural(workload.clients, 'client')}`;
  const setup = [`${delays}.`, `${load}; ${Math.round(100 * workload.readFraction)}% reads.`];
  const briefCount = given !== undefined ? 0 : measurement === undefined ? setup.length : 1;
  return [
    calibration && model?.differs && `The simulation differs from ${product?.title}: ${model.differs}.`,
    measurement && 'Outages are for clients that try every server, and exclude startup, recovery and client timeouts.',
    ...setup.map((sentence, index) => (index < briefCount ? sentence : minor(sentence))),
    minor(
      scenario === 'swarm'
        ? "The kind, number and duration of faults are random, derived from each run's seed."
        : `Faults: ${scenario === 'none' ? 'only those listed, if any' : `the scenario ${scenario}`}.`,
    ),
    given && minor('The cluster starts in the given states, with no message in flight.'),
    minor(
      product === undefined
        ? textbook
        : `${product.title} is simulated as ${definition.title} with ${describeSettings(request.settings)}: its protocol, not its code.`,
    ),
    product &&
      minor(
        `Each run lasts ${request.durationMs} ms, and a crash kills the process. A pause stands for a host that stops responding.`,
      ),
    minor('Runs are samples of all schedules: finding no violation is evidence, not proof.'),
  ];
}

function describeSettings(settings: SimulationRequest['settings']): string {
  const assignments = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  return assignments.length === 0 ? 'the default settings' : assignments.join(', ');
}
