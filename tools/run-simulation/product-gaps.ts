/** States where the simulated protocol does not behave like the named product. */

import { settingsOf } from '../../src/catalog/products/catalog.ts';
import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import { splitSettings } from '../../src/catalog/products/settings.ts';
import type { NodeSelector } from '../../src/engines/protocols/kit/fault.ts';
import { type Findings, NO_GAPS, type ProductGaps } from './findings.ts';
import { crashesMajority, onlyCrashes, outageGaps } from './outage-gaps.ts';
import { partitionGaps } from './partition-gaps.ts';
import { describeProductFailover, toleratedOutage } from './product-timings.ts';
import type { SimulationToolRequest } from './schema.ts';
import { staleReads } from './stale-reads.ts';
import { requestedFaults } from './verdict.ts';

export function productGaps(findings: Findings, input: SimulationToolRequest): ProductGaps {
  const { product, prepared, metrics } = findings;
  if (product === undefined) return staleReads(findings);
  const { modeled: settings } = splitSettings(product, input.settings);
  const model = product.simulation?.(settingsOf(product, settings), prepared.request.nodes);
  if (model === undefined) return NO_GAPS;
  const { title } = product;
  const outage = outageGaps(findings, product, { ...input, settings });
  const reads = staleReads(findings, settings);
  const restart = shortRestart(findings, title, model);
  const partition = partitionGaps(findings, title, model);
  const failoverGaps = [outage, restart, partition];
  const tolerated = failoverGaps.some((gaps) => gaps.mayNotFailOver) ? NO_GAPS : toleratedOutage(findings, input);
  const unmodeled = [
    ...tolerated.unmodeled,
    ...partition.unmodeled,
    ...outage.unmodeled,
    ...reads.unmodeled,
    ...clockFault(findings, model),
    ...slowLeaderDisk(findings, title, model),
    ...unpersistedRestart(findings, model),
    ...majorityRestart(findings, model),
    ...missedFailover(findings, title, model),
    ...emptyRestart(findings, title),
    ...restart.unmodeled,
    ...(model.unmodeled === undefined ? [] : [model.unmodeled]),
  ];
  const mayNotFailOver = [...failoverGaps, tolerated].some((gaps) => gaps.mayNotFailOver === true);
  // These notes qualify the verdict and the metrics, which a summary without a verdict omits.
  const hasVerdict = unmodeled.length === 0 || (findings.example !== undefined && !mayNotFailOver);
  const hasFailover = hasVerdict && metrics.failoverMs !== undefined;
  return {
    unmodeled,
    mayNotFailOver,
    conditions: [...(hasVerdict ? (reads.conditions ?? []) : []), ...(hasFailover ? (tolerated.conditions ?? []) : [])],
    notes: [
      ...outage.notes,
      ...(hasVerdict ? [...partition.notes, ...silentFollower(findings, model)] : []),
      ...(model.differs === undefined || model.unmodeled !== undefined
        ? []
        : [`The simulation differs from ${title}: ${model.differs}.`]),
      ...(hasFailover ? [describeProductFailover(input.system ?? product.id, product)] : []),
    ],
  };
}

function clockFault({ prepared }: Findings, { clockSkew }: SimulationModel): string[] {
  return clockSkew !== undefined && requestedFaults(prepared).some(({ kind }) => kind === 'clock')
    ? ['Clock skew can affect the product in ways that the simulation does not model.']
    : [];
}

/** The first node is the initial leader. */
function includesLeader(selector: NodeSelector): boolean {
  return selector === 'leader' || selector === 'minority' || selector === 0;
}

function slowLeaderDisk({ prepared }: Findings, title: string, model: SimulationModel): string[] {
  const isRequested = requestedFaults(prepared).some(
    (fault) => fault.kind === 'slow-disk' && fault.nodes.some(includesLeader),
  );
  if (!isRequested) return [];
  if (model.slowLeaderDisk !== undefined)
    return [`The simulation does not model how a slow disk affects the leader of ${title}.`];
  return model.protocol === 'raft'
    ? [`The simulated leader keeps committing while its own disk stalls, whereas writes to ${title} may stall.`]
    : [];
}

/** A violation already shows a loss, so only clean runs need this sentence. */
function unpersistedRestart({ prepared, example }: Findings, model: SimulationModel): string[] {
  if (model.unpersistedRestart === undefined || example !== undefined) return [];
  // The leader of a lock is the client that holds it, and every server stores the lock.
  const losesState = model.protocol === 'lease-lock' ? (node: NodeSelector) => node !== 'leader' : includesLeader;
  const isRequested = requestedFaults(prepared).some(
    (fault) =>
      fault.kind === 'crash' && fault.untilMs !== undefined && !fault.losesDisk && fault.nodes.some(losesState),
  );
  return isRequested
    ? ['The simulated nodes persist every write, so the simulation does not model what the product loses in a restart.']
    : [];
}

function majorityRestart({ prepared }: Findings, model: SimulationModel): string[] {
  const hasRestart = requestedFaults(prepared).some((fault) => fault.kind === 'crash' && fault.untilMs !== undefined);
  return model.majorityRestart && hasRestart && crashesMajority(prepared)
    ? ['The simulated nodes recover from a crashed majority by themselves, whereas the product may need an operator.']
    : [];
}

/** The fault of a named scenario lasts a share of the run, so a short run can end it before the failover. */
function missedFailover({ prepared, runs }: Findings, title: string, { settings }: SimulationModel): string[] {
  const isAboutFailover = ['split-brain', 'majority-partition', 'asymmetric-partition', 'pause'].includes(
    prepared.request.scenario,
  );
  const canLoseWrites = settings.mode === 'asynchronous' && settings.failover === undefined;
  return isAboutFailover && canLoseWrites && runs.every(({ elections }) => elections <= 1)
    ? [`No run had a failover, in which ${title} can lose acknowledged writes: raise duration_ms.`]
    : [];
}

function silentFollower({ prepared }: Findings, model: SimulationModel): string[] {
  const isRequested = requestedFaults(prepared).some(
    (fault) =>
      (fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'partition') &&
      fault.atMs > 0 &&
      !fault.nodes.some(includesLeader),
  );
  return model.silentFollower && isRequested
    ? ['An unresponsive follower can delay the writes of the product for much longer than in the simulation.']
    : [];
}

/** A node's behavior after a restart with an empty disk depends on the product's code, not on its protocol. */
function emptyRestart({ prepared }: Findings, title: string): string[] {
  if (
    !requestedFaults(prepared).some((fault) => fault.kind === 'crash' && fault.losesDisk && fault.untilMs !== undefined)
  )
    return [];
  return [`The simulation does not model what ${title} does when a node restarts with an empty disk.`];
}

/** The simulator's timeouts are short, so it fails over during a restart that the product would wait for. */
function shortRestart({ prepared, metrics }: Findings, title: string, model: SimulationModel): ProductGaps {
  if (model.shortRestart === undefined || metrics.failoverMs === undefined) return NO_GAPS;
  const { withinMs } = model.shortRestart;
  const isShort = prepared.request.faults.some(
    (fault) =>
      fault.kind === 'crash' &&
      !fault.losesDisk &&
      fault.untilMs !== undefined &&
      fault.untilMs - fault.atMs < withinMs,
  );
  if (!isShort) return NO_GAPS;
  // The crash of a named scenario stands for one that is long enough for a failover.
  const crashes = prepared.request.scenario === 'none' ? onlyCrashes(prepared) : [];
  const downtimeMs = crashes.reduce((sum, { atMs, untilMs = Infinity }) => sum + untilMs - atMs, 0);
  return {
    unmodeled: [`The simulation fails over sooner than ${title}, which may not fail over at all.`],
    notes: [],
    mayNotFailOver: crashes.length > 0 && downtimeMs < withinMs,
  };
}
