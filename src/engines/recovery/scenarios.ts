/**
 * What a runbook can be asked for, by the names that people and `interpret_logs` use.
 */

import { FAILURE_MODES, type FailureModeId } from '../../catalog/knowledge/knowledge.generated.ts';
import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { plainName } from '../../kernel/plain-name.ts';

/**
 * Who is in trouble: `one` node at a time, while the others go on; a `majority` of them; or `any` number, all unless
 * said.
 */
export type Extent = 'one' | 'majority' | 'any';

export const SCENARIOS = {
  'quorum-lost': 'majority',
  'all-down': 'any',
  'member-lost': 'one',
  'split-brain': 'one',
  'leader-corrupted': 'one',
  'replica-diverged': 'one',
  'disk-full': 'any',
  'clock-skew': 'any',
  partition: 'any',
  'leader-unstable': 'any',
  'node-slow': 'any',
  'transaction-blocked': 'any',
  misconfigured: 'any',
  'addresses-changed': 'any',
  'cluster-id-mismatch': 'any',
  'shards-unavailable': 'any',
} as const satisfies Record<string, Extent>;

export type Scenario = keyof typeof SCENARIOS;

/** Where each failure that logs can show leads to; a new one does not compile until it is here. */
const OF_FAILURE_MODES: Readonly<Record<FailureModeId, Scenario>> = {
  'split-brain': 'split-brain',
  'stale-leader': 'split-brain',
  'unsafe-bootstrap': 'split-brain',
  'quorum-loss': 'quorum-lost',
  'node-crash': 'member-lost',
  'node-crash-leader-failover': 'member-lost',
  'replica-lost': 'member-lost',
  'disk-error': 'member-lost',
  'planned-restart': 'member-lost',
  'leader-corruption': 'leader-corrupted',
  'data-divergence': 'replica-diverged',
  'state-transfer-failure': 'replica-diverged',
  'data-loss-risk': 'replica-diverged',
  'replication-topology-error': 'replica-diverged',
  'disk-full-quota': 'disk-full',
  'resource-alarm': 'disk-full',
  'clock-skew': 'clock-skew',
  'clock-jump': 'clock-skew',
  'timestamp-oracle-fallback': 'clock-skew',
  'network-partition': 'partition',
  'partial-partition': 'partition',
  'membership-flapping': 'partition',
  'dcs-unavailable': 'partition',
  'leader-flapping': 'leader-unstable',
  'election-failed': 'leader-unstable',
  'election-livelock': 'leader-unstable',
  'leader-starvation-or-network': 'leader-unstable',
  'leadership-transfer': 'leader-unstable',
  'no-failover': 'member-lost',
  'disk-stall': 'node-slow',
  'process-pause': 'node-slow',
  'replication-lag': 'node-slow',
  'stale-read': 'node-slow',
  overload: 'node-slow',
  deadlock: 'transaction-blocked',
  'membership-mistake': 'misconfigured',
  'configuration-mistake': 'misconfigured',
  'dns-failure': 'misconfigured',
  'auth-failure': 'misconfigured',
};

/** Words that settle it where the whole name is not known; the first that fits counts. */
const BY_WORDS: readonly (readonly [RegExp, Scenario])[] = [
  [
    /(?:address|host|ip)[a-z]*-(?:has-|have-)?(?:changed|moved|new)|(?:new|changed|other)-(?:ip|host|address)|clusterdown|not-a-member/,
    'addresses-changed',
  ],
  [/(?:cluster|system)-?id|another-cluster/, 'cluster-id-mismatch'],
  [/\bred\b|shards?\b|unassigned|(?:offline|unavailable|leaderless)-partition/, 'shards-unavailable'],
  [/split|(?:two|2|both|multiple|several)-(?:active-)?(?:leaders|masters|primar|clusters)|dual/, 'split-brain'],
  [/quorum|majority|no-(?:primary|leader|master)|leaderless|read-only/, 'quorum-lost'],
  [/total|full-(?:crash|cluster|outage)|\b(?:all|every)\b|whole|bootstrap|power|blackout/, 'all-down'],
  [/slow|stall|pause|overload|lag|latency|behind/, 'node-slow'],
  [/disk|space|full|quota|storage/, 'disk-full'],
  [/clock|time-(?:drift|skew)|ntp|skew/, 'clock-skew'],
  [/partition|network|isolat/, 'partition'],
  [
    /(?:replica|follower|secondary|standby).*corrupt|corrupt.*(?:replica|follower|secondary|standby)/,
    'replica-diverged',
  ],
  [/corrupt/, 'leader-corrupted'],
  [/diverg|inconsisten|out-of-sync|rollback|stale/, 'replica-diverged'],
  [/flap|election|unstable|chang/, 'leader-unstable'],
  [/lock|in-doubt|transaction/, 'transaction-blocked'],
  [/config|\b(?:dns|auth|join)\b/, 'misconfigured'],
  // A node that is merely mentioned may be healthy, and these steps remove it.
  [/hardware|replac|failover|crash|\b(?:dead|died|gone|down|lost)\b/, 'member-lost'],
];

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** `2 of 3 nodes dead`: what is left decides. */
function byCount(name: string): Scenario | undefined {
  const digits = name.replaceAll(/[a-z]+/g, (word) => (NUMBERS.includes(word) ? String(NUMBERS.indexOf(word)) : word));
  const [, lost, all] = /\b(\d+)-(?:[a-z]+-)?(?:(?:out-)?of-)(?:the-)?(\d+)\b/.exec(digits) ?? [];
  if (lost === undefined || Number(lost) > Number(all)) return undefined;
  if (lost === all) return 'all-down';
  return 2 * (Number(all) - Number(lost)) > Number(all) ? 'member-lost' : 'quorum-lost';
}

const SKIPS_THE_COPY = /(?:skip|omit|leave-out)[a-z-]*(?:cop(?:y|ies)|backup|snapshot)/;

function failOnSkippedCopy(given: string): never {
  fail('input/invalid', {
    message: 'no runbook leaves out the copy; it is the only way back from the steps that destroy',
    path: 'scenario',
    received: renderReceived(given),
    expected: 'what happened, e.g. "quorum-lost"',
    nextStep:
      'Call it again with the scenario alone. If there is no room for a copy, name another disk as topology.settings.backup_dir.',
  });
}

/** Whether the scenario was named, and not guessed from a description. */
export function isNamedScenario(given: string): boolean {
  const name = plainName(given);
  return Object.hasOwn(SCENARIOS, name) || Object.hasOwn(OF_FAILURE_MODES, name);
}

/** The scenario that is meant; fails with all that are known. */
export function findScenario(given: string): Scenario {
  const name = plainName(given);
  if (Object.hasOwn(SCENARIOS, name)) return name as Scenario;
  if (SKIPS_THE_COPY.test(name)) failOnSkippedCopy(given);
  if (Object.hasOwn(OF_FAILURE_MODES, name)) return OF_FAILURE_MODES[name as FailureModeId];
  const described = byCount(name) ?? BY_WORDS.find(([words]) => words.test(name))?.[1];
  if (described !== undefined) return described;
  const known = Object.keys(SCENARIOS);
  return fail('input/invalid', {
    message: 'there is no runbook for this scenario',
    path: 'scenario',
    received: renderReceived(given),
    expected: `one of ${known.join(', ')}, or a mode that interpret_logs found`,
    nextStep: `Call it again with scenario="${closestName(name, [...known, ...Object.keys(FAILURE_MODES)]) ?? 'member-lost'}".`,
  });
}
