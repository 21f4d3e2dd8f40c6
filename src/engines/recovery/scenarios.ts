/**
 * What a runbook can be asked for, by the names that people and `interpret_logs` use.
 */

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

/** Maps the id of a failure mode, as `interpret_logs` reports it, to a scenario. */
export type FailureModeScenarios = Readonly<Record<string, Scenario>>;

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
export function isNamedScenario(given: string, failureModes: FailureModeScenarios): boolean {
  const name = plainName(given);
  return Object.hasOwn(SCENARIOS, name) || Object.hasOwn(failureModes, name);
}

/** The scenario that is meant; fails with all that are known. */
export function findScenario(given: string, failureModes: FailureModeScenarios): Scenario {
  const name = plainName(given);
  if (Object.hasOwn(SCENARIOS, name)) return name as Scenario;
  if (SKIPS_THE_COPY.test(name)) failOnSkippedCopy(given);
  if (Object.hasOwn(failureModes, name)) return failureModes[name] as Scenario;
  const described = byCount(name) ?? BY_WORDS.find(([words]) => words.test(name))?.[1];
  if (described !== undefined) return described;
  const known = Object.keys(SCENARIOS);
  return fail('input/invalid', {
    message: 'there is no runbook for this scenario',
    path: 'scenario',
    received: renderReceived(given),
    expected: `one of ${known.join(', ')}, or a mode that interpret_logs found`,
    nextStep: `Call it again with scenario="${closestName(name, [...known, ...Object.keys(failureModes)]) ?? 'member-lost'}".`,
  });
}
