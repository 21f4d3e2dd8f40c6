/** Names the mechanism behind a simulated outage or loss in the product's terms, and the setting that changes it. */
import type { Fault } from '../../engines/protocols/kit/fault.ts';
import { isPlanned } from '../../engines/simulator/faults/fault-traits.ts';
import type { FaultClass } from '../../engines/simulator/outages/fault-class.ts';
import type { SimulatedOutage } from '../../engines/simulator/outages/measure-outages.ts';
import { formatSeconds } from '../../kernel/outage.ts';
import { CALIBRATIONS } from './calibration.ts';
import { sentinelSwitchover } from './redis-sentinel/switchover.ts';
import type { NamedRelease } from './replication.ts';

export interface Explanation {
  /** A clause. */
  readonly cause: string;
  /** A sentence. */
  readonly remedy: string;
  /** A sentence about a second effect. */
  readonly detail?: string;
  /** The number of replicas that the remedy sets, which a simulation must have as nodes. */
  readonly replicas?: number;
}

/** The settings of the simulated protocol. */
type Settings = Readonly<Record<string, string>>;
type Product = NamedRelease & { readonly id: string };
type Explainer = (outage: SimulatedOutage, settings: Settings) => Explanation | undefined;

const seconds = (ms: string | number | undefined): string => formatSeconds(Number(ms) / 1000);

/** Undefined if no timeout of the product decided the length of the outage. */
export function explainOutage(product: Product, outage: SimulatedOutage, settings: Settings): Explanation | undefined {
  if (outage.median.isOngoing) return undefined;
  return isPlanned(outage.median.injected.fault)
    ? explainPlanned(product, outage, settings)
    : EXPLAINERS[product.id]?.(outage, settings);
}

const PLANNED_REMEDY = 'Writes in progress can fail, so clients must retry.';

function explainPlanned(product: Product, outage: SimulatedOutage, settings: Settings): Explanation | undefined {
  const { faultClass, median } = outage;
  const planned = CALIBRATIONS[product.id]?.planned;
  const cause = faultClass === 'switchover' ? planned?.switchover : planned?.shutdown;
  const waitsForFollowers = settings.timers !== 'kraft' || settings.acks === 'all' || faultClass !== 'switchover';
  if (cause === undefined || faultClass === 'follower_stopped' || !waitsForFollowers) return undefined;
  if (settings.manager !== 'sentinel' || faultClass === 'switchover')
    return median.outlastsFault ? undefined : { cause, remedy: PLANNED_REMEDY };
  const wait =
    median.leaderAfter === median.injected.leader
      ? `the primary returns within down-after-milliseconds (${seconds(settings.lease_ms)})`
      : `the Sentinels wait for down-after-milliseconds (${seconds(settings.lease_ms)})`;
  return {
    cause: `${cause}, and ${wait}`,
    remedy: `Before you stop the primary, replace it: ${sentinelSwitchover(product)}`,
  };
}

/** Undefined unless Sentinel manages the failover. Any other loss in a planned failover is that of an unplanned one. */
export function explainPlannedLoss(
  product: NamedRelease,
  { faultClass, median }: SimulatedOutage,
  settings: Settings,
): Explanation | undefined {
  if (settings.manager !== 'sentinel') return undefined;
  const afterShutdown =
    median.injected.fault.untilMs === undefined
      ? 'the primary exits before its replicas have every write'
      : 'the old primary restarts as a primary';
  return {
    cause:
      faultClass === 'switchover'
        ? 'the old primary accepts writes until the Sentinels make it a replica'
        : afterShutdown,
    remedy: `To avoid the loss, ${faultClass === 'switchover' ? '' : 'replace the primary before you stop it: '}${sentinelSwitchover(product)}`,
  };
}

const EXPLAINERS: Readonly<Record<string, Explainer>> = {
  etcd: (outage, settings) => {
    if (outage.median.isRejoin && settings.pre_vote === 'false')
      return {
        cause: 'the returning member has a higher term, which deposes the leader',
        remedy: 'Set pre-vote=true on every member.',
      };
    return failover(
      outage,
      'the followers wait one to two times',
      'election-timeout',
      settings.election_timeout_min_ms,
    );
  },
  mongodb: (outage, settings) => {
    const election = failover(
      outage,
      'the secondaries wait for',
      'electionTimeoutMillis',
      settings.election_timeout_min_ms,
    );
    if (election === undefined || outage.faultClass === 'leader_killed') return election;
    return {
      cause: `${election.cause}, and then for their requests to the silent primary to time out`,
      remedy: 'Let clients retry for longer than the outage. A lower electionTimeoutMillis shortens only a part of it.',
    };
  },
  'redis-sentinel': (outage, settings) =>
    failover(outage, 'the Sentinels wait for', 'down-after-milliseconds', settings.lease_ms),
  zookeeper: (outage, settings) => {
    const limitMs = Number(settings.sync_limit) * Number(settings.tick_ms);
    if (outage.faultClass !== 'leader_killed' || outage.median.outlastsFault)
      return failover(outage, 'the followers wait for', 'syncLimit × tickTime', limitMs);
    return {
      cause: 'the followers see the connection close, and elect a leader at once',
      remedy:
        'A host that fails silently is detected only after syncLimit × tickTime ' +
        `(${seconds(limitMs)}), so clients must retry for longer than that.`,
    };
  },
  kafka: explainKafka,
  patroni: explainPatroni,
};

function failover(
  { median, faultClass }: SimulatedOutage,
  subject: string,
  setting: string,
  ms: string | number | undefined,
): Explanation | undefined {
  if (median.leaderAfter === median.injected.leader || faultClass === 'restart_all' || isFollowerFault(faultClass))
    return undefined;
  return waitFor(subject, setting, ms);
}

function waitFor(subject: string, setting: string, ms: string | number | undefined): Explanation {
  return {
    cause: `${subject} ${setting} (${seconds(ms)})`,
    remedy:
      'Unacknowledged writes can fail, so let clients retry for longer than the outage. ' +
      `Lower ${setting} only if no normal stall comes close to it.`,
  };
}

function isFollowerFault(faultClass: FaultClass | undefined): boolean {
  return faultClass === 'cut_link' || faultClass?.startsWith('follower') === true;
}

function explainKafka(outage: SimulatedOutage, settings: Settings): Explanation | undefined {
  const { faultClass, median } = outage;
  if (!isFollowerFault(faultClass))
    return failover(outage, 'the controller waits for', 'broker.session.timeout.ms', settings.session_ms);
  const subject = 'acks=all waits for the follower, which stays in the ISR for';
  return faultClass === 'cut_link' ||
    Number(settings.lag_ms) < Math.min(median.lengthMs, Number(settings.session_ms) / 1.5)
    ? waitFor(`${subject} up to 1.5 times`, 'replica.lag.time.max.ms', settings.lag_ms)
    : waitFor(subject, 'broker.session.timeout.ms', settings.session_ms);
}

/** The shortest ttl that Patroni accepts. */
const TTL_MS_MIN = 20_000;

function explainPatroni(outage: SimulatedOutage, settings: Settings): Explanation | undefined {
  const { faultClass, median } = outage;
  if (isFollowerFault(faultClass) && (median.isRejoin || median.outlastsFault) && faultClass !== 'follower_killed') {
    const cause = 'commits wait for the synchronous standby, whose connection stalls until the next TCP retransmission';
    return { ...explainStandby(faultClass, settings), cause };
  }
  if (isFollowerFault(faultClass)) return explainStandby(faultClass, settings);
  const expiry = failover(
    outage,
    'counting from its last renewal, the leader key expires after',
    'ttl',
    settings.lease_ms,
  );
  const isShortest = Number(settings.lease_ms) <= TTL_MS_MIN;
  const takeover =
    expiry && isShortest
      ? { ...expiry, remedy: 'Let clients retry for longer than the outage: ttl is at its minimum.' }
      : expiry;
  if (median.stepDownMs === undefined || median.injected.fault.kind !== 'partition') return takeover;
  const demotion =
    `the primary demotes itself after about ${seconds(median.stepDownMs)}, ` +
    'because the DCS does not answer within retry_timeout';
  const raise = 'raise retry_timeout above the length of the fault (ttl must cover loop_wait + 2 × retry_timeout)';
  if (faultClass === 'coordinator_lost') return { cause: demotion, remedy: `Enable failsafe_mode, or ${raise}.` };
  if (takeover === undefined) return { cause: demotion, remedy: `To avoid the demotion, ${raise}.` };
  return { ...takeover, detail: `Independently, ${demotion}.` };
}

/** The cause without a time, for a fault that is not calibrated, such as an outage of the whole DCS. */
export function explainDemotion(
  { median: { stepDownMs, injected }, faultClass }: SimulatedOutage,
  settings: Settings,
): Explanation | undefined {
  if (settings.timers === 'kraft' && faultClass === 'coordinator_lost')
    return {
      cause: 'the controller moves the leadership after broker.session.timeout.ms',
      remedy: 'Keep the producers’ retries on, so that they find the new leader.',
    };
  const isLeaderHit = injected.nodes.some((node) => node === injected.leader);
  if (settings.manager !== 'patroni' || stepDownMs === undefined || isLeaderHit) return undefined;
  return {
    cause: 'the primary demotes itself, because the DCS does not answer within retry_timeout',
    remedy: 'With failsafe_mode, it stays primary as long as it reaches all other members.',
  };
}

function explainStandby(faultClass: FaultClass | undefined, settings: Settings): Explanation {
  const limits: Partial<Record<FaultClass, string>> = {
    follower_killed: `loop_wait (${seconds(settings.heartbeat_ms)})`,
    cut_link: `wal_sender_timeout (${seconds(settings.backup_silence_ms)})`,
  };
  const limit = (faultClass && limits[faultClass]) ?? `ttl (${seconds(settings.lease_ms)}) or wal_sender_timeout`;
  return {
    cause: `commits wait for the synchronous standby, which Patroni drops only after ${limit}`,
    remedy:
      `Lower ${faultClass === 'follower_killed' ? 'loop_wait' : 'wal_sender_timeout'}, ` +
      'or use synchronous_mode=quorum with at least two standbys.',
  };
}

/** A sentence about the writes that a former leader acknowledges after its return, for `durationMs`. */
export function explainReturnLoss(settings: Settings, durationMs: number | undefined): string {
  const length = durationMs === undefined ? '' : ` for about ${seconds(durationMs)}`;
  const exposed =
    settings.manager === 'sentinel' ? '. A client that asks the Sentinels for the master sends it none' : '';
  return `When the old leader returns, it accepts writes${length}, which are lost too${exposed}.`;
}

const UNREPLICATED = 'the leader acknowledges writes before its successor has them';

/** `restart` is the crash after which the old leader resumed. Undefined if the settings do not explain a loss. */
export function explainLoss(product: string, settings: Settings, restart?: Fault): Explanation | undefined {
  if (settings.manager === 'sentinel' && restart?.kind === 'crash') {
    const cause = 'the primary returns without its data before any failover, and the replicas copy it';
    // A restart that waits for the failover is no remedy, because the failover also loses writes.
    if (restart.losesDisk)
      return { cause, remedy: 'To prevent the loss, keep its data on a persistent disk, with appendonly=yes.' };
    const unsaved = restart.isGraceful ? ' and no shutdown snapshot (save, shutdown-on-sigterm)' : '';
    return { cause: `with appendonly no${unsaved}, ${cause}`, remedy: ENABLE_AOF };
  }
  const isUnclean = settings.unclean_election === 'true';
  if (isUnclean && settings.acks === 'all')
    return { cause: 'an out-of-sync replica can become leader', remedy: `To prevent the loss, use ${CLEAN_ELECTION}.` };
  const isEarly =
    settings.mode === 'asynchronous' ||
    (settings.acks === '1' && settings.mode === undefined) ||
    'write_copies' in settings;
  if (!isEarly) return undefined;
  if (product.startsWith('redis-')) return { cause: UNREPLICATED, remedy: REDIS_REMEDY };
  const durable = DURABLE_SETTINGS[product];
  if (durable === undefined) return undefined;
  const remedy = `To prevent the loss, use ${isUnclean ? `${CLEAN_ELECTION}, ` : ''}${durable}.`;
  return { cause: UNREPLICATED, remedy, ...(['kafka', 'redpanda'].includes(product) && { replicas: 3 }) };
}

/** A server that first reads appendonly from its file at a restart finds no AOF, and starts empty. */
const ENABLE_AOF =
  'To prevent the loss, use appendonly=yes. Before any restart, run CONFIG SET appendonly yes on every server, ' +
  'wait until INFO shows no AOF rewrite in progress or scheduled, and run CONFIG REWRITE. ' +
  'Change a flag or chart value for appendonly too, because it overrides the file.';

const CLEAN_ELECTION = 'unclean.leader.election.enable=false';

const REDIS_REMEDY =
  'No setting prevents this loss: min-replicas-to-write with a low ' +
  'min-replicas-max-lag limits it, and WAIT reports unreplicated writes.';

/** tools/run-simulation/remedies.long.test.ts applies these settings, and expects that no write is lost. */
const DURABLE_SETTINGS: Readonly<Record<string, string>> = {
  kafka: 'acks=all with min.insync.replicas=2 and replication.factor=3',
  redpanda: 'acks=all with replication.factor=3',
  mongodb: 'w=majority',
  patroni: 'synchronous_mode=on, synchronous_mode_strict=true and synchronous_commit=on',
  postgresql:
    'synchronous_standby_names="ANY 1 (*)" with synchronous_commit=on, and promote the most advanced of all standbys',
};
