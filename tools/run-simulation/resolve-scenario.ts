/** Maps an informal scenario to a named one or to a crash fault, and refuses a name with several faults. */

import type { Calibration } from '../../src/catalog/products/calibration.ts';
import { calibrationOf } from '../../src/deployment/detector.ts';
import { declaredOrList, LIST } from '../../src/engines/protocols/names.ts';
import { SCENARIOS } from '../../src/engines/simulator/faults/scenarios.ts';
import { type PreparedSimulation, prepare } from '../../src/engines/simulator/prepare.ts';
import { minor } from '../../src/kernel/answer.ts';
import { attempt, fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import { DOWN } from './product.ts';
import { simulationRequestFrom } from './request.ts';
import { neededDurationMs } from './run-length.ts';
import {
  EMPTY_DISK,
  FOLLOWER,
  isSiteLoss,
  LEADER,
  mayBeCleanRestart,
  PERMANENT,
  plannedReading,
  RETURNS,
  scenarioReadings,
} from './scenario-readings.ts';
import { SIMULATED_NODES_MAX, type SimulationToolRequest } from './schema.ts';

type Adjusted = Adjustment<SimulationToolRequest> | undefined;

const SITE =
  /\b(?:zones?|regions?|regional|az|dc|data-?cent(?:er|re)s?|sites?|racks?)\b(?!-(?:leader|node|cluster|gc))/;
/** No named scenario affects a dependency of the product, or fills a disk. */
const COORDINATOR = /\b(?:dcs|etcd|zookeeper|controllers?|sentinels?)\b(?!-(?:leader|node|cluster|gc))/;
const DISK_FAULT = /\b(?:full|corrupt\w*)\b(?!-(?:leader|node|cluster|gc))/;
const CRASHES = ['leader-down', 'one-node-down', 'amnesia'];
const RESTARTS = ['leader-down', 'one-node-down', 'f-plus-one-nodes-down'];

const saysRestart = (name: string): boolean =>
  RETURNS.test(name) && !PERMANENT.test(name) && !/\b(?:no|not|t|without)\b/.test(name);

/** A name without any reading stays as it is, and fails later with the list of scenarios. */
export function resolveScenario(request: SimulationToolRequest): Adjusted {
  const { scenario, deployment } = request;
  const names = ['swarm', LIST, ...SCENARIOS.map((each) => each.name)];
  const name = slugify(declaredOrList(scenario, names));
  const calibration = calibrationOf(deployment?.product?.detector);
  if (calibration !== undefined && (name === 'rolling-restart' || name === 'switchover'))
    return plannedScenario(name, calibration, request);
  if (names.includes(name)) return name === scenario ? undefined : { change: { scenario: name } };
  if (DISK_FAULT.test(name)) return undefined;
  if (COORDINATOR.test(name)) return refuseCoordinatorFault(request, name);
  if (SITE.test(name)) return siteScenario(request, name);
  if (deployment !== undefined && mayBeCleanRestart(name))
    // Without a calibration, there is no verdict, whichever nodes restart.
    return calibration === undefined
      ? { change: { scenario: 'rolling-restart' } }
      : plannedScenario(name, calibration, request);
  const faults = scenarioReadings(name);
  const readings = [...new Set(faults.flat())].flatMap((each) => SCENARIOS.find((named) => named.name === each) ?? []);
  const [match, ...others] = readings;
  if (match === undefined && /fail-?over/.test(name)) {
    const nextStep = text`Pass ${arg('scenario', 'switchover')}, or ${arg('scenario', 'leader-lost')} for a crash.`;
    return refuse(scenario, 'the failover may be planned, or follow a crash', nextStep);
  }
  if (match === undefined) return undefined;
  const count = countIn(name);
  const isCrash = readings.every((each) => CRASHES.includes(each.name));
  if (isCrash && (count > 1 || (EMPTY_DISK.test(name) && LEADER.test(name)))) return crashOf(request, name, count);
  // The only permanent named crash is leader-lost.
  if (
    PERMANENT.test(name) &&
    faults.length === 1 &&
    (RESTARTS.includes(match.name) || (match.name === 'leader-lost' && count > 1))
  )
    return crashOf(request, name, match.name === 'f-plus-one-nodes-down' ? 'quorum' : count);
  if (count > 1 && match.name !== 'rolling-restart') return undefined;
  if (faults.length > 1) {
    const calls = readings.map((each) => text`${arg('scenario', each.name)} (${each.description})`);
    return refuse(
      scenario,
      'the scenario has several faults',
      text`Pass ${listText(calls, 'or')}, or combine them in ${arg('faults')}.`,
    );
  }
  return {
    change: {
      scenario: match.name,
      otherScenarios: others.map((each) => each.name),
      isRestartAssumed: RESTARTS.includes(match.name) && !saysRestart(name),
    },
    conditions: [`Assumed scenario: ${match.name} (${match.description}).`],
    nextSteps: [minor(text`${arg('scenario', LIST)} shows the other scenarios.`)],
    otherReadings: others.map((each) => ({ meaning: `the scenario ${each.name}`, change: { scenario: each.name } })),
  };
}

/** The operation of a calibrated product that a name such as "controlled shutdown" or "upgrade" means. */
function plannedScenario(name: string, { planned }: Calibration, { scenario: given }: SimulationToolRequest): Adjusted {
  const meant = plannedReading(name);
  if (meant === undefined) {
    const fault = { kind: 'crash', graceful: true, at_ms: 5000, until_ms: 10_000, nodes: ['follower'] };
    return refuse(
      given,
      'no named scenario shuts down these nodes',
      text`Name them, e.g. ${arg('faults', [fault])}, or pass ${arg('scenario', 'rolling-restart')}.`,
    );
  }
  if (meant === 'switchover' && planned.switchover === undefined)
    return {
      change: { scenario: 'leader-shutdown' },
      conditions: ['It has no switchover, so the leader is restarted.'],
    };
  const description = SCENARIOS.find((each) => each.name === meant)?.description;
  return { change: { scenario: meant }, conditions: name === meant ? [] : [`Assumed scenario: ${description}.`] };
}

function siteScenario({ scenario, sites = {} }: SimulationToolRequest, name: string): Adjusted {
  if (isSiteLoss(name)) return { change: { scenario: 'site-down' } };
  const fault = { kind: 'partition', at_ms: 2000, nodes: [Object.keys(sites)[0] ?? 'a'] };
  return refuse(
    scenario,
    'no named scenario has this fault of a site',
    text`Pass ${arg('scenario', 'site-down')}, or name one of the ${arg('sites')} in a fault: ${arg('faults', [fault])}.`,
  );
}

/** The simulated coordinator is one node after the replicas. The Sentinels run on the replicas. */
function refuseCoordinatorFault(request: SimulationToolRequest, name: string): Adjusted {
  const cluster = clusterOf(request);
  const coordinator = cluster?.names[cluster.request.nodes];
  if (coordinator === undefined || name.includes('sentinel')) return undefined;
  const fault = { kind: 'crash', at_ms: 5000, nodes: [coordinator] };
  return refuse(
    request.scenario,
    `no named scenario stops the coordinator, which is the node ${coordinator}`,
    text`Replace the scenario with ${arg('faults', [fault])}.`,
  );
}

/** Undefined if the request is invalid for another reason, which a later step reports. */
function clusterOf(request: SimulationToolRequest): PreparedSimulation | undefined {
  const cluster = attempt(() =>
    prepare(simulationRequestFrom({ ...request, scenario: 'leader-down', faults: undefined })),
  );
  return cluster.ok ? cluster.value : undefined;
}

function refuse(scenario: string, message: string, nextStep: Text): never {
  const expected = 'a named scenario, which "list" shows, or faults';
  return fail('input/invalid', { message, path: 'scenario', received: renderReceived(scenario), expected, nextStep });
}

const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven'];
const NUMBER = `(\\d+|${NUMBERS.join('|')})`;
const COUNTED = new RegExp(
  `\\b${NUMBER}-(?:of|out|nodes|brokers|servers|members|replicas|followers|standbys|secondaries|masters)\\b`,
);
const CLUSTER_SIZE = new RegExp(`\\b${NUMBER}-(?:out-)?of-${NUMBER}\\b`);

const numberOf = (word: string): number => NUMBERS.indexOf(word) + 1 || Number(word);

/** The number of affected nodes: 2 in "2 of 3 nodes down", and Infinity in "all nodes crash". */
function countIn(name: string): number {
  const counted = COUNTED.exec(name)?.[1];
  if (counted !== undefined) return numberOf(counted);
  if (LEADER.test(name) || /failover|\bone\b/.test(name)) return 1;
  if (/\b(?:all|every|both|whole|entire)\b/.test(name)) return Infinity;
  const isAboutOneNode = FOLLOWER.test(name) || /\b(?:node|broker|server|member)\b/.test(name);
  return /\b(?:cluster|power)\b/.test(name) && !isAboutOneNode ? Infinity : 1;
}

const FLUSH_NOTE = 'Simulated nodes flush every write. A product that acknowledges before fsync can lose more.';

/** The nodes are down from 20% to 50% of the run, as in the named scenarios. */
function crashOf(given: SimulationToolRequest, name: string, count: number | 'quorum'): Adjusted {
  const [, , total] = CLUSTER_SIZE.exec(name) ?? [];
  const takesSize =
    total !== undefined && (given.nodes ?? given.sites) === undefined && numberOf(total) <= SIMULATED_NODES_MAX;
  const request = takesSize ? { ...given, nodes: numberOf(total) } : given;
  const cluster = clusterOf(request);
  if (cluster === undefined) return undefined;
  const { definition, config } = cluster;
  const { nodes: size, durationMs } = cluster.request;
  const namedSize = numberOf(total ?? String(size));
  if (namedSize !== size)
    refuse(request.scenario, `the cluster has ${plural(size, 'node')}`, text`Pass ${arg('nodes', namedSize)}.`);
  const crashed = count === 'quorum' ? Math.ceil(size / 2) : Math.min(count, size);
  const isFollower = FOLLOWER.test(name) && !LEADER.test(name);
  const nodes =
    crashed === 1
      ? [isFollower ? 'follower' : 'leader']
      : Array.from({ length: crashed }, (_, index) => `n${index + 1}`);
  const span = { at_ms: 0.2 * durationMs, until_ms: 0.5 * durationMs };
  // The first nodes include the leader. "All replicas" does too, whereas "two replicas" may not.
  if (isFollower && count !== 1 && !(crashed === size && /replica/.test(name))) {
    const fault = { kind: 'crash', ...span, nodes: ['n2', 'n3'].slice(0, size - 1) };
    refuse(
      request.scenario,
      'the scenario does not say which nodes crash',
      text`Name them, e.g. ${arg('faults', [fault])}.`,
    );
  }
  const losesDisk = EMPTY_DISK.test(name);
  const isPermanent = PERMANENT.test(name);
  const crash = {
    ...DOWN,
    ...(isPermanent ? { at_ms: span.at_ms } : span),
    nodes,
    loses_disk: losesDisk,
    torn_write: /power/.test(name),
  };
  const subject =
    crashed === 1
      ? isFollower
        ? 'a follower'
        : 'the leader'
      : `${crashed} of ${plural(size, 'node')} (${formatList(nodes)})`;
  const neededMs = neededDurationMs(cluster);
  const isUndecided = durationMs < neededMs && definition.acknowledgesEarly?.(config) === true;
  return {
    change: {
      scenario: 'none',
      nodes: request.nodes,
      faults: [...(request.faults ?? []), crash],
      isRestartAssumed: !losesDisk && !saysRestart(name),
    },
    conditions: [
      `Assumed scenario: a ${isPermanent ? 'permanent crash' : 'crash and restart'} of ${subject}${losesDisk ? ' with an empty disk' : ''}.`,
      crashed === size ? FLUSH_NOTE : undefined,
    ],
    ...(isUndecided && {
      remedy: text`Set ${arg('duration_ms', neededMs)}.`,
      undecided: {
        reason: 'The crash can end before a failover, so there is no verdict.',
        assumption: 'the crash is that short',
      },
    }),
  };
}
