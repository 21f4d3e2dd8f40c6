/** The loss of a whole site: which site a scenario means, and what the product's voting rules say of it. */
import { coordinatorDelayMs } from '../../src/catalog/products/leader-outage.ts';
import type { DeploymentAnalysis } from '../../src/deployment/survival/analysis.ts';
import { regionRttMs } from '../../src/engines/simulator/latency/region-rtt.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { fail } from '../../src/kernel/failure.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Findings, SiteLoss } from './findings.ts';
import { DOWN } from './product.ts';
import { analyzeCrashes } from './product-model.ts';
import type { SimulationToolRequest } from './schema.ts';

const SCENARIO = 'site-down';
const CRASH_MS = 2000;

/** The scenario takes the site of the leader, unless the loss of another one stops the cluster. */
export function resolveSiteLoss(request: SimulationToolRequest): Adjustment<SimulationToolRequest> | undefined {
  const { scenario, sites = {}, faults = [], replay } = request;
  if (scenario !== SCENARIO || replay !== undefined) return undefined;
  if (Object.keys(sites).length < 2)
    fail('input/missing', {
      message: 'the loss of a site needs the number of nodes at each site',
      path: 'sites',
      expected: 'at least two sites',
      nextStep: text`Pass e.g. ${arg('sites', { 'us-east-1': 2, 'us-west-2': 2, 'eu-west-1': 1 })}.`,
    });
  const fatal = Object.keys(sites).find((site) => analyzeLoss(request, site)?.isWritable === false);
  if (fatal === undefined) return undefined;
  // The first site has the leader, whose loss is the worst case. Other faults rely on the given order of the nodes.
  const ordered = faults.length + (request.down?.length ?? 0) > 0 ? sites : { [fatal]: 0, ...sites };
  return {
    change: { scenario: 'none', sites: ordered, faults: [...faults, { ...DOWN, at_ms: CRASH_MS, nodes: [fatal] }] },
  };
}

interface LostSite {
  /** Undefined for the site of the leader. */
  readonly name?: string;
  readonly kind: string;
}

/** Undefined unless the only fault stops or isolates one whole site. */
export function lostSiteOf(request: SimulationToolRequest): LostSite | undefined {
  const { scenario, down, faults = [], replay } = request;
  const { sites = {} } = request.deployment ?? request;
  const [fault, ...others] = [...(down?.length ? [{ ...DOWN, nodes: down }] : []), ...faults];
  if (Object.keys(sites).length < 2 || replay !== undefined || others.length > 0) return undefined;
  if (fault === undefined) return scenario === SCENARIO ? { kind: 'pause' } : undefined;
  const { kind, nodes: [name = '', ...more] = [], direction, loses_disk: losesDisk } = fault;
  const isWhole = kind in EVENTS && direction === 'both' && !losesDisk && !fault.graceful && !isPartial(fault);
  const isOnlyFault = ['swarm', 'none'].includes(scenario) && more.length === 0;
  return isWhole && isOnlyFault && Object.hasOwn(sites, name) ? { name, kind } : undefined;
}

function isPartial({ from, flap_period_ms: period }: NonNullable<SimulationToolRequest['faults']>[number]): boolean {
  return (from ?? period) !== undefined;
}

const EVENTS: Readonly<Record<string, string>> = {
  crash: 'fails',
  pause: 'stops responding',
  partition: 'is isolated',
};

export function siteLossOf(request: SimulationToolRequest): SiteLoss | undefined {
  const lost = lostSiteOf(request);
  if (lost === undefined) return undefined;
  const site = lost.name ?? Object.keys(request.sites ?? {})[0] ?? '';
  const analysis = lost.kind === 'partition' ? undefined : analyzeLoss(request, site);
  return {
    event: `${lost.name === undefined ? 'the leader’s site' : `site ${lost.name}`} ${EVENTS[lost.kind]}`,
    analysis,
    isFatal: analysis?.isWritable === false,
  };
}

function analyzeLoss({ deployment }: SimulationToolRequest, site: string): DeploymentAnalysis | undefined {
  const analysis = deployment?.product && analyzeCrashes(deployment.product, { sites: deployment.sites }, [site]);
  return analysis?.ok === true ? analysis.value : undefined;
}

/** The simulated coordinator never fails, but the real one can have its leader at the lost site. */
export function describeCoordinatorLoss({ siteLoss, calibration, prepared }: Findings): string | undefined {
  if (siteLoss === undefined || siteLoss.isFatal || calibration?.coordinator === undefined) return undefined;
  const delayMs = coordinatorDelayMs(calibration, longestRoundTripMs(prepared.request.network));
  return `If ${calibration.coordinator.leader} is at that site too, add up to ${formatSeconds(delayMs / 1000)}.`;
}

export function longestRoundTripMs({ regions, dataset, oneWayMs }: SimulationRequest['network']): number {
  return Math.max(2 * oneWayMs, ...regions.flatMap((from) => regions.map((to) => regionRttMs(dataset, from, to))));
}
