/**
 * The settings that a solution claims, by what they mean: `quorum_size`, `quorumSize` and `write_quorum` are the same,
 * and so are 150 and "150 ms". Unrecognised settings are ignored.
 */
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';

export interface ClaimedSetting {
  /** Path into the solution, e.g. `configuration.quorum_size`. */
  readonly path: string;
  readonly value: number;
}

export type Meaning = keyof typeof NAMES;
export type ClaimedSettings = Readonly<Partial<Record<Meaning, ClaimedSetting>>>;

/** In lower case, with letters only. */
const NAMES = {
  nodes: ['nodes', 'nodecount', 'numberofnodes', 'clustersize', 'n', 'servers', 'members', 'voters'],
  replicas: ['replicas', 'replicationfactor', 'nreplicas', 'copies', 'groupsize'],
  failures: [
    'failuretolerance',
    'faulttolerance',
    'failures',
    'faults',
    'maxfailures',
    'maxfaults',
    'toleratedfailures',
    'toleratedfaults',
    'f',
  ],
  quorum: ['quorumsize', 'quorum', 'majority', 'majoritysize', 'commitquorum', 'votesneeded'],
  writeQuorum: ['writequorum', 'writequorumsize', 'w', 'writeconcern', 'writeconsistency', 'writeconsistencylevel'],
  readQuorum: ['readquorum', 'readquorumsize', 'r', 'readconsistency', 'readconsistencylevel'],
  electionMinMs: [
    'electiontimeoutminms',
    'electiontimeoutmin',
    'minelectiontimeoutms',
    'minelectiontimeout',
    'electiontimeoutms',
    'electiontimeout',
  ],
  electionMaxMs: ['electiontimeoutmaxms', 'electiontimeoutmax', 'maxelectiontimeoutms', 'maxelectiontimeout'],
  heartbeatMs: ['heartbeatintervalms', 'heartbeatinterval', 'heartbeatms', 'heartbeat'],
  attempts: ['maxattempts', 'attempts', 'maxretries', 'retries', 'numretries', 'maxretryattempts'],
  firstDelayMs: ['initialdelayms', 'initialdelay', 'initialbackoffms', 'initialbackoff', 'basedelayms'],
  longestDelayMs: ['maxdelayms', 'maxdelay', 'maxbackoffms', 'maxbackoff'],
  multiplier: ['multiplier', 'backoffmultiplier'],
  jitter: ['jitter'],
  attemptTimeoutMs: ['attempttimeoutms', 'attempttimeout', 'requesttimeoutms', 'requesttimeout'],
  deadlineMs: ['deadlinems', 'deadline', 'totaltimeoutms', 'totaltimeout'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** Do not count the first call: `retries` of got, `num_retries` of Envoy, `MaxRetryAttempts` of Polly. */
const WITHOUT_FIRST: ReadonlySet<string> = new Set(['maxretries', 'retries', 'numretries', 'maxretryattempts']);

const MEANINGS = new Map(
  Object.entries(NAMES).flatMap(([meaning, names]) =>
    names.map((name): [string, Meaning] => [name, meaning as Meaning]),
  ),
);

/** `nodes` are those of the problem, for settings such as "quorum" or "all" without a number. */
export function claimedSettings({ configuration = {} }: ProposedSolution, nodes?: number): ClaimedSettings {
  const settings: Partial<Record<Meaning, ClaimedSetting>> = {};
  const levels: { readonly meaning: Meaning; readonly path: string; readonly level: string }[] = [];
  const read = (values: Readonly<Record<string, unknown>>, prefix: string): void => {
    for (const [name, value] of Object.entries(values)) {
      const path = `${prefix}.${name}`;
      if (typeof value === 'object' && value !== null) read(value as Readonly<Record<string, unknown>>, path);
      const letters = name.toLowerCase().replaceAll(/[^a-z]/g, '');
      const meaning = MEANINGS.get(letters);
      const [first, second] = numbersIn(value);
      if ((meaning === 'writeQuorum' || meaning === 'readQuorum') && typeof value === 'string')
        levels.push({ meaning, path, level: value });
      if (meaning === undefined || first === undefined) continue;
      settings[meaning] ??= { path, value: WITHOUT_FIRST.has(letters) ? first + 1 : first };
      // "150-300 ms" for an election timeout.
      if (meaning === 'electionMinMs' && second !== undefined) settings.electionMaxMs ??= { path, value: second };
    }
  };
  read(configuration, 'configuration');
  const replicas = (settings.replicas ?? settings.nodes)?.value ?? nodes;
  for (const { meaning, path, level } of levels) {
    const value = nodesAtLevel(level, replicas);
    if (value !== undefined) settings[meaning] ??= { path, value };
  }
  return settings;
}

/**
 * How many replicas must answer for a consistency level of Cassandra and similar stores, or a write concern of MongoDB.
 */
function nodesAtLevel(level: string, replicas: number | undefined): number | undefined {
  const name = level
    .trim()
    .toLowerCase()
    .replace(/^local_/, '');
  const number = ['one', 'two', 'three'].indexOf(name) + 1;
  if (number > 0 || replicas === undefined) return number || undefined;
  if (name === 'quorum' || name === 'majority') return Math.floor(replicas / 2) + 1;
  return name === 'all' ? replicas : undefined;
}

const QUANTITY =
  /^\s*(\d+(?:\.\d+)?)\s*(?:ms)?\s*(?:(?:-|–|to|\.\.)\s*(\d+(?:\.\d+)?)\s*)?(?:ms|milliseconds|nodes?)?\s*$/i;

function numbersIn(value: unknown): number[] {
  if (typeof value === 'number') return [value];
  const match = typeof value === 'string' ? QUANTITY.exec(value) : null;
  return match === null ? [] : [match[1], match[2]].filter((text) => text !== undefined).map(Number);
}
