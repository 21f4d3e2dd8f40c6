/** Lists the named scenarios that an informal name, given as a slug, can mean. */

export const LEADER = /leader|primary|master/;
export const FOLLOWER = /follower|replica(?!tion)|standby|secondar|slave|minority/;
export const EMPTY_DISK = /empty|disk-loss|wipe|(?:no|without)-persistence/;
export const PERMANENT = /permanent|forever|for-good|never/;
export const RETURNS = /restart|reboot|\b(?:return|recover|rejoin|back\b|temporar)/;

const KILLED = /crash|kill|\bdie[sd]?\b|\bdead\b/;
const FAILED = /\bfail(?!-?over)|(?<!(?:shut|step)-)\bdown\b|outage|\blos[st]\b|\bloses\b|power/;
const STOPPED = /restart|reboot|shut-?down/;
const PLANNED =
  /rolling|\b(?:planned|graceful|clean)|upgrad|maintenance|patching|rollout|switch-?over|step-?down|hand-?o(?:ver|ff)|transfer|move-leader|preferred/;

/** The scenarios of a kind of fault, by the role that the name gives. */
interface FaultKind {
  readonly words: RegExp;
  readonly leader?: readonly string[];
  readonly follower?: readonly string[];
}

const forAnyRole = (words: RegExp, ...names: string[]): FaultKind => ({ words, leader: names, follower: names });

/** Within a group, the first match is the most specific one. */
const KIND_GROUPS: readonly (readonly FaultKind[])[] = [
  [
    forAnyRole(/split-?brain/, 'split-brain'),
    { words: /asymmetric/, leader: ['asymmetric-partition'] },
    { words: /one-way/, leader: ['asymmetric-partition', 'deaf-leader'] },
    forAnyRole(/partial-(?:network|partition|netsplit|connect)/, 'partial-partition'),
    { words: /(?:leader|primary|master).*minority/, leader: ['majority-partition'] },
    { words: /partition|isolat|netsplit/, leader: ['split-brain'], follower: ['minority-partition'] },
  ],
  [{ words: /pause|\bgc\b|freeze|\bhang/, leader: ['pause'] }],
  [forAnyRole(/clock.*(?:jump|step)/, 'clock-jump'), { words: /clock/, leader: ['clock-skew'] }],
  [{ words: /\blag/, follower: ['replication-lag'] }],
  [forAnyRole(/(?:packet|message)-loss/, 'message-loss')],
  [{ words: /slow-disk|disk-(?:slow|latency)/, leader: ['disk-stall'] }],
];

const QUORUM_LOST = /(?:quorum|majority)-(?:lost|loss|down)|los[st]-(?:of-)?(?:quorum|majority)/;
/** A failure of one of these is not the crash of a node. */
const COMPONENT = /network|link|connection|disk|\bdata\b|\bwrites?\b/;

const SEVERAL = /\b(?:two|2|three|3|both|all|every|multiple|(?:zone|region|site|rack|cent(?:er|re))s)\b/;

/** With any other word, as in "manual failover", an operator may have started it. */
const UNPLANNED_FAILOVER =
  /^(?:(?:an?|the|leader|primary|master|node|broker|database|db|auto|automatic|unplanned|test)-)*fail-?over(?:-(?:test|time|drill|scenario))?$/;

/**
 * The scenarios that the name can mean, with the one to simulate first. Empty if no named scenario fits. A name with
 * several faults has a list for each.
 */
export function scenarioReadings(name: string): readonly (readonly string[])[] {
  const kinds = KIND_GROUPS.flatMap((group) => group.find(({ words }) => words.test(name)) ?? []);
  const crashes = kinds.length === 0 || KILLED.test(name) ? crashReadings(name) : [];
  const faults = [...kinds.map((kind) => readingsOf(kind, name)), ...crashes];
  return faults.some(({ length }) => length === 0) ? [] : faults;
}

/** For a name with a word such as "region": true if the site of the leader, or any one site, fails as a whole. */
export function isSiteLoss(name: string): boolean {
  const isOther =
    KIND_GROUPS.flat().some(({ words }) => words.test(name)) ||
    [COMPONENT, FOLLOWER, PLANNED, SEVERAL].some((words) => words.test(name.replace(/data-cent/, '')));
  return !isOther && (KILLED.test(name) || FAILED.test(name) || /fail-?over/.test(name));
}

/** True if the name can mean a shutdown on purpose. */
export function mayBeCleanRestart(name: string): boolean {
  if (EMPTY_DISK.test(name)) return false;
  const mayBeSwitchover = /fail-?over/.test(name) && scenarioReadings(name).length === 0;
  return PLANNED.test(name) || mayBeSwitchover || (STOPPED.test(name) && !KILLED.test(name) && !FAILED.test(name));
}

/** The planned scenario for a name that passes `mayBeCleanRestart`. Undefined if it stops a follower or several nodes. */
export function plannedReading(name: string): string | undefined {
  if (/rolling|rollout|one-(?:by-one|at-a-time)/.test(name)) return 'graceful-rolling-restart';
  const isOneNode = LEADER.test(name) || /\b(?:node|broker|server|member)\b/.test(name);
  if (FOLLOWER.test(name) && !LEADER.test(name) && !/over\b|preferred/.test(name)) return undefined;
  if (SEVERAL.test(name) || (/cluster|whole|entire/.test(name) && STOPPED.test(name) && !isOneNode)) return undefined;
  if (STOPPED.test(name) || /\bstop/.test(name)) return 'leader-shutdown';
  if (/upgrad|maintenance|patching/.test(name)) return isOneNode ? 'leader-shutdown' : 'graceful-rolling-restart';
  return 'switchover';
}

function readingsOf({ leader = [], follower = [] }: Omit<FaultKind, 'words'>, name: string): string[] {
  if (LEADER.test(name)) return [...leader];
  return FOLLOWER.test(name) ? [...follower] : [...new Set([...leader, ...follower])];
}

/** Without a role, a crash is that of any one node. */
function crashReadings(name: string): readonly (readonly string[])[] {
  const byRole = (leader: string, follower: string): string[] =>
    readingsOf({ leader: [leader], follower: [follower] }, name).toReversed();
  if (/rolling/.test(name)) return [['rolling-restart']];
  if (EMPTY_DISK.test(name)) return [byRole('leader-down', 'amnesia')];
  if (QUORUM_LOST.test(name)) return [['f-plus-one-nodes-down']];
  const leader = PERMANENT.test(name) ? 'leader-lost' : 'leader-down';
  const isCrash = KILLED.test(name) || STOPPED.test(name) || (FAILED.test(name) && !COMPONENT.test(name));
  if (UNPLANNED_FAILOVER.test(name) || (isCrash && /fail-?over/.test(name))) return [[leader]];
  if (!isCrash) return [[]];
  return LEADER.test(name) && FOLLOWER.test(name) ? [[leader], ['one-node-down']] : [byRole(leader, 'one-node-down')];
}
