/**
 * The sentences around a simulation.
 */

import { bibliography } from '../../src/catalog/knowledge/bibliography.ts';
import { protocolCards } from '../../src/catalog/knowledge/protocol-cards.ts';
import type { Prepared } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { roundFigure } from '../../src/kernel/figures.ts';
import { formatPercent, plural } from '../../src/kernel/format.ts';
import type { Reference } from '../../src/runtime/schemas/answer.ts';
import type { Findings } from './findings.ts';
import { summariseGivenStates } from './given-states.ts';
import { countFinished } from './invariants.ts';
import { settingsOfProducts } from './product.ts';

const PERCENT_DIGITS = 3;

export function simulationSummary({ prepared, runs, measures, invariants, example, product }: Findings): string {
  const { definition, request } = prepared;
  const variant = request.variant === undefined ? '' : ` with the mistake ${request.variant}`;
  const title = product === undefined ? definition.title : `${product.title}, run as ${definition.title}`;
  const ran = `${title}${variant}, ${plural(request.nodes, 'node')}, ${plural(countFinished(runs), 'run')} (${measures.events} events)`;
  return [
    summariseGivenStates(prepared) ?? '',
    example === undefined ? refusals(measures) : '',
    `${ran}: ${outcome(invariants)}${cutShort(request, runs)}.`,
    lossesOf(measures, runs.length),
    example === undefined ? measured(measures) : shortest(example),
    product === undefined ? settingsOfProducts(request) : '',
  ]
    .filter((sentence) => sentence !== '')
    .join(' ');
}

/** Below this, that writes fail is the news, and not that nothing else broke. */
const AVAILABILITY_EXPECTED = 0.5;

function refusals({ availability }: Findings['measures']): string {
  if (availability === undefined || availability.mean >= AVAILABILITY_EXPECTED) return '';
  return `Writes failed most of the time: they succeeded in ${formatPercent(roundFigure(availability.mean))} of it.`;
}

function outcome(invariants: Findings['invariants']): string {
  const broken = invariants.filter(({ verdict }) => verdict === 'violated');
  if (broken.length === 0) return 'no property was broken';
  const names = broken.map(({ name, broken_in: brokenIn }) => `${name} (in ${plural(brokenIn, 'run')})`);
  return `broken: ${names.join(', ')}`;
}

/** How many is said where it is none, too. */
function lossesOf({ lostWrites }: Findings['measures'], runs: number): string {
  if (lostWrites === undefined) return '';
  const { count, runs: losing } = lostWrites;
  return count === 0
    ? '0 acknowledged writes were lost.'
    : `${plural(count, 'acknowledged write')} ${count === 1 ? 'was' : 'were'} lost, in ${losing} of ${plural(runs, 'run')}.`;
}

/** How far it got, where the budget ended it. */
function cutShort({ runs: wanted, durationMs, settleMs }: SimulationRequest, runs: Findings['runs']): string {
  const cut = runs.filter(({ exhausted }) => exhausted !== undefined);
  const done = countFinished(runs);
  if (done >= wanted) return '';
  const [first] = cut;
  const at =
    first === undefined ? '' : `, and ${Math.floor(first.durationMs)} of ${durationMs + settleMs} ms of another`;
  return `; ${first?.exhausted ?? 'the time limit was reached'} after ${done} of ${wanted} runs${at}`;
}

function shortest({ request, broken, after }: NonNullable<Findings['example']>): string {
  if (request.schedule !== undefined) return `The schedule leads there: ${broken.text}.`;
  return `Reduced to ${plural(after.faults, 'fault')} and ${plural(after.operations, 'operation')}: ${broken.text}.`;
}

function measured({ writeLatencyMs, availability, failoverMs }: Findings['measures']): string {
  const digits = (value: number): string => String(Number(value.toPrecision(PERCENT_DIGITS)));
  const parts = [
    ...(writeLatencyMs === undefined
      ? []
      : [`writes took ${digits(writeLatencyMs.p50)} ms (median), ${digits(writeLatencyMs.p99)} ms (99th percentile)`]),
    ...(availability === undefined ? [] : [`they succeeded in ${digits(100 * availability.mean)}% of the time`]),
    ...(failoverMs === undefined ? [] : [`failover took ${digits(failoverMs.p50)} ms (median)`]),
  ];
  return parts.length === 0 ? '' : `${parts.join('; ').replace(/^./, (first) => first.toUpperCase())}.`;
}

export function simulationAssumptions({ prepared, product }: Findings): string[] {
  const { request, definition } = prepared;
  const { network, workload, scenario, given, schedule } = request;
  if (schedule !== undefined)
    return [
      `The run is a schedule of ${plural(schedule.length, 'step')}, one per millisecond; nothing else happens, and times are meaningless.`,
      `${definition.title} is run as its paper describes it, not as any product implements it; computing takes no time.`,
      'One schedule without a violation proves nothing.',
    ];
  const delays =
    network.regions.length > 0
      ? `Delays are half the round-trip times of ${network.dataset} between ${[...new Set(network.regions)].join(', ')}`
      : `One-way delays are ${network.distribution}, ${network.oneWayMs} ms with ${network.spreadMs} ms of spread`;
  const load =
    workload.ratePerSecond === undefined
      ? `${plural(workload.clients, 'client')} with one operation at a time and ${workload.thinkMs} ms between operations`
      : `${workload.ratePerSecond} operations per second over ${plural(workload.clients, 'client')}`;
  return [
    `${delays}.`,
    `${load}; ${Math.round(100 * workload.readFraction)}% read.`,
    scenario === 'swarm'
      ? 'Faults, their number and their length are drawn at random from the seed of each run.'
      : `Faults: ${scenario === 'none' ? 'those given, if any' : `the scenario ${scenario}`}.`,
    ...(given === undefined ? [] : ['The cluster starts in the given states, with no message in flight.']),
    product === undefined
      ? `${definition.title} is run as its paper describes it, not as any product implements it; computing takes no time.`
      : `${product.title} is run as ${definition.title} with ${describeSettings(request.settings)}: its protocol, not its code.`,
    'Runs are samples of all schedules: finding no violation is evidence, not proof.',
  ];
}

function describeSettings(settings: SimulationRequest['settings']): string {
  const given = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  return given.length === 0 ? 'the standard settings' : given.join(', ');
}

export function simulationReferences({ definition, config }: Prepared): Reference[] {
  const card = protocolCards().find(({ id }) => id === definition.card);
  const sources = definition.protocol
    .properties(config)
    .flatMap(({ source }) => (source === undefined ? [] : [source]));
  const ids = new Set<string>([...(card?.references ?? []), ...sources]);
  return bibliography().filter(({ id }) => ids.has(id));
}

export function simulationNextSteps({ prepared, example, runs }: Findings): string[] {
  const { request, definition } = prepared;
  const call = (extra: object): string =>
    `run_simulation ${JSON.stringify({ protocol: request.protocol, nodes: request.nodes, ...extra })}`;
  const vacuous = runs.length > 0 && request.scenario === 'none' && request.faults.length === 0;
  if (request.schedule !== undefined)
    return [
      '"include":["space_time_svg"] draws the schedule, "page_html" makes a page of it, "shiviz" a log for ShiViz.',
    ];
  const replay =
    example === undefined ? [] : ['Replay the counterexample with "include":["space_time_svg"] to see it drawn.'];
  // A call that repeated the given states would be longer than the answer; one without them would be another cluster.
  if (request.given !== undefined)
    return [...replay, ...(vacuous ? ['Add faults to the same call: "scenario":"swarm","runs":100.'] : [])];
  return [
    ...replay,
    ...(vacuous ? [`Add faults: ${call({ scenario: 'swarm', runs: 100 })}.`] : []),
    ...(request.variant === undefined && definition.variants[0] !== undefined && example === undefined
      ? [
          `See the checks catch a known mistake: ${`run_simulation ${JSON.stringify({ protocol: request.protocol, variant: definition.variants[0].name })}`}.`,
        ]
      : []),
    ...(request.runs < 1000 && example === undefined
      ? [`Try more schedules: ${call({ runs: 1000, scenario: request.scenario })}.`]
      : []),
  ];
}
