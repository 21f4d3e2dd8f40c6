/**
 * Abstract Raft without reconfiguration, as specified for MongoDB by W. Schultz, S. Zhou, I. Dardik and S. Tripakis
 * ("Design and Analysis of a Logless Dynamic Reconfiguration Protocol", OPODIS 2021; MongoStaticRaft in
 * will62794/logless-reconfig). An election is one atomic step, logs are pulled one entry at a time, and there are no
 * in-flight messages. The model cannot find message races, but it exposes bugs in the voting and commit rules in few
 * steps.
 *
 * The configuration is any fixed set of servers; non-members only replicate. The specification counts an election or a
 * commit once per quorum, even though all quorums of a commit lead to the same state.
 */
import { choice, type DeclaredValues, integer } from '../../protocols/settings.ts';
import type { Successors } from '../successors.ts';
import type { ActionDescription, TransitionSystem } from '../transition-system.ts';
import { defineModel, symmetrySetting } from './model-definition.ts';
import { codeOf, decodeAction, serverName } from './raft-servers.ts';
import { has, majoritiesOf, namesOf } from './server-sets.ts';
import { staticRaftProperties } from './static-raft-properties.ts';
import {
  asSecondary,
  committedIn,
  describeStaticRaft,
  entryAt,
  hasRestarted,
  isPrefix,
  isPrimary,
  lastTermOf,
  lengthOf,
  MEMBER,
  markRestarted,
  PRIMARY,
  type StaticRaftConfig,
  sortServers,
  termOf,
  upTo,
  withCommitted,
  withEntry,
} from './static-raft-state.ts';

const SEEDED_BUGS = [
  'none',
  'commit_earlier_terms',
  'vote_without_log_check',
  'copy_without_log_check',
  'vote_not_durable',
  'log_not_durable',
] as const;
type SeededBug = (typeof SEEDED_BUGS)[number];

const SETTINGS = {
  servers: integer('servers', 3, [1, 5])('is the number of servers'),
  maxTerm: integer('max_term', 4, [1, 7])('is the highest term explored'),
  maxLog: integer('max_log', 2, [1, 5])('is the maximum log length explored'),
  symmetry: symmetrySetting('orbits', 'order of the servers'),
  mistake: choice(
    'mistake',
    SEEDED_BUGS,
    'none',
  )(
    'seeds a bug: entries from earlier terms are committed by counting replicas (Figure 8 of the Raft paper), voting or replication skips the log check, or a restart loses the term and vote or the log',
  ),
};

export const staticRaftModel = defineModel({
  name: 'static_raft',
  title: 'Abstract Raft',
  description:
    'Raft with atomic elections and pulled logs, no reconfiguration (Schultz et al. 2021; MongoStaticRaft.tla).',
  settings: SETTINGS,
  seededBugs: [
    {
      buggy: { mistake: 'commit_earlier_terms' },
      violates: 'LeaderCompleteness',
      steps: 9,
      published: 'TLC on MongoStaticRaft of will62794/logless-reconfig, with the rule removed',
    },
  ],
  build,
});

const CLIENT_REQUEST = 0;
const GET_ENTRIES = 1;
const ROLLBACK_ENTRIES = 2;
const BECOME_LEADER = 3;
const COMMIT_ENTRY = 4;
const UPDATE_TERMS = 5;
const RESTART = 6;

interface Model extends StaticRaftConfig {
  readonly mistake: SeededBug;
  /** The majorities of each configuration, indexed by its bit set. */
  readonly quorums: readonly (readonly number[])[];
}

function build({ servers, maxTerm, maxLog, mistake, symmetry }: DeclaredValues<typeof SETTINGS>): TransitionSystem {
  const quorums = Array.from({ length: 1 << servers }, (_, members) => majoritiesOf(members));
  const mayRestart = mistake === 'vote_not_durable' || mistake === 'log_not_durable';
  const model: Model = { servers, maxTerm, maxLog, mayRestart, mistake, quorums };
  const system: TransitionSystem = {
    width: servers + maxLog,
    initial: (into) => initial(model, into),
    expand: (words, at, into) => expand(model, words, at, into),
    properties: staticRaftProperties(model),
    isWithinBoundary: (words, at) => isWithinBoundary(model, words, at),
    describeState: (words, at) => describeStaticRaft(model, words, at),
    describeAction: (words, at, action) => describeAction(model, words, at, action),
  };
  if (symmetry === 'none') return system;
  return { ...system, canonicalize: (words, at) => sortServers(model, words, at) };
}

/** One initial state per possible configuration. */
function initial({ servers, maxLog }: Model, into: Successors): void {
  const empty = new Int32Array(servers + maxLog);
  for (let members = 1; members < 1 << servers; members++) {
    const next = into.copy(empty, 0);
    for (let server = 0; server < servers; server++)
      if ((members & (1 << server)) !== 0) into.words[next + server] = MEMBER;
    into.keep(members - 1);
  }
}

function isWithinBoundary({ servers, maxTerm, maxLog }: Model, words: Int32Array, at: number): boolean {
  for (let index = at; index < at + servers; index++) {
    const server = words[index] as number;
    if (termOf(server) > maxTerm || lengthOf(server) > maxLog) return false;
  }
  return true;
}

function expand(model: Model, words: Int32Array, at: number, into: Successors): void {
  const quorums = model.quorums[membersOf(model, words, at)] as readonly number[];
  for (let i = 0; i < model.servers; i++) {
    const server = words[at + i] as number;
    if (isPrimary(server)) {
      into.keepWith(words, at, i, withEntry(server, termOf(server)), codeOf(CLIENT_REQUEST, i, 0));
      commitEntry(model, quorums, words, at, into, i);
    } else copyEntries(model, words, at, into, i);
    becomeLeader(model, quorums, words, at, into, i);
    updateTerms(model, words, at, into, i);
    if (model.mayRestart) restart(model, words, at, into, i);
  }
}

/** A restart loses state that should be durable: either the term (and with it the vote) or the log. */
function restart(model: Model, words: Int32Array, at: number, into: Successors, i: number): void {
  if (hasRestarted(model, words, at)) return;
  const server = words[at + i] as number;
  const next = into.copy(words, at);
  into.words[next + i] =
    model.mistake === 'log_not_durable' ? asSecondary(upTo(server, 0), termOf(server)) : asSecondary(server, 0);
  markRestarted(model, into.words, next);
  into.keep(codeOf(RESTART, i, 0));
}

/**
 * GetEntries and RollbackEntries: a secondary copies the next entry from another server, or removes its last entry if
 * its log has diverged.
 */
function copyEntries({ servers, mistake }: Model, words: Int32Array, at: number, into: Successors, i: number): void {
  const server = words[at + i] as number;
  const length = lengthOf(server);
  for (let j = 0; j < servers; j++) {
    const other = words[at + j] as number;
    const agrees = mistake === 'copy_without_log_check' || entryAt(other, length) === entryAt(server, length);
    if (lengthOf(other) > length && agrees)
      into.keepWith(words, at, i, withEntry(server, entryAt(other, length + 1)), codeOf(GET_ENTRIES, i, j));
    if (lastTermOf(server) < lastTermOf(other) && !isPrefix(server, other))
      into.keepWith(words, at, i, upTo(server, length - 1), codeOf(ROLLBACK_ENTRIES, i, j));
  }
}

function becomeLeader(
  { servers, mistake }: Model,
  quorums: readonly number[],
  words: Int32Array,
  at: number,
  into: Successors,
  i: number,
): void {
  const server = words[at + i] as number;
  const newTerm = termOf(server) + 1;
  let voters = 0;
  for (let j = 0; j < servers; j++) {
    const voter = words[at + j] as number;
    const isLogOk = mistake === 'vote_without_log_check' || isUpToDate(server, voter);
    if (termOf(voter) < newTerm && isLogOk) voters |= 1 << j;
  }
  for (const quorum of quorums) {
    if (!has(quorum, i) || (quorum & ~voters) !== 0) continue;
    const next = into.copy(words, at);
    for (let j = 0; j < servers; j++)
      if (has(quorum, j)) into.words[next + j] = asSecondary(words[at + j] as number, newTerm);
    into.words[next + i] = (into.words[next + i] as number) | PRIMARY;
    into.keep(codeOf(BECOME_LEADER, i, quorum));
  }
}

/** Section 5.4.1 of the Raft paper: a higher last term, or the same last term and at least as many entries. */
function isUpToDate(candidate: number, voter: number): boolean {
  const difference = lastTermOf(candidate) - lastTermOf(voter);
  return difference > 0 || (difference === 0 && lengthOf(candidate) >= lengthOf(voter));
}

/** A primary commits its last entry if that entry is from its own term and a quorum in that term has it. */
function commitEntry(
  { servers, mistake }: Model,
  quorums: readonly number[],
  words: Int32Array,
  at: number,
  into: Successors,
  i: number,
): void {
  const server = words[at + i] as number;
  const index = lengthOf(server);
  const term = lastTermOf(server);
  const inTerm = termOf(server);
  if (index === 0 || (term !== inTerm && mistake !== 'commit_earlier_terms')) return;
  const wordIndex = servers + index - 1;
  if (committedIn(words[at + wordIndex] as number, term) !== 0) return;
  let holders = 0;
  for (let j = 0; j < servers; j++) {
    const other = words[at + j] as number;
    if (entryAt(other, index) === term && termOf(other) === inTerm) holders |= 1 << j;
  }
  for (const quorum of quorums) {
    if ((quorum & ~holders) !== 0) continue;
    const committed = withCommitted(words[at + wordIndex] as number, term, inTerm);
    into.keepWith(words, at, wordIndex, committed, codeOf(COMMIT_ENTRY, i, quorum));
  }
}

function updateTerms({ servers }: Model, words: Int32Array, at: number, into: Successors, i: number): void {
  const term = termOf(words[at + i] as number);
  for (let j = 0; j < servers; j++) {
    const other = words[at + j] as number;
    if (term > termOf(other)) into.keepWith(words, at, j, asSecondary(other, term), codeOf(UPDATE_TERMS, i, j));
  }
}

function membersOf({ servers }: Model, words: Int32Array, at: number): number {
  let members = 0;
  for (let i = 0; i < servers; i++) if (((words[at + i] as number) & MEMBER) !== 0) members |= 1 << i;
  return members;
}

function describeAction(model: Model, words: Int32Array, at: number, action: number): ActionDescription {
  const { kind, server: i, other } = decodeAction(action);
  const server = words[at + i] as number;
  const process = serverName(i);
  const set = namesOf(other, serverName).join(', ');
  switch (kind) {
    case CLIENT_REQUEST:
      return { text: `${process} writes a request of term ${termOf(server)} to its log`, process };
    case GET_ENTRIES:
      return { text: `${process} copies entry ${lengthOf(server) + 1} of ${serverName(other)}`, process };
    case ROLLBACK_ENTRIES:
      return { text: `${process} rolls back its entry ${lengthOf(server)}, which ${serverName(other)} lacks`, process };
    case BECOME_LEADER:
      return { text: `${process} becomes primary of term ${termOf(server) + 1} with the votes of ${set}`, process };
    case COMMIT_ENTRY:
      return {
        text: `${process} commits entry ${lengthOf(server)} of term ${lastTermOf(server)}, which ${set} have`,
        process,
      };
    case UPDATE_TERMS:
      return {
        text: `${serverName(other)} learns of term ${termOf(server)} from ${process}`,
        process: serverName(other),
      };
    default:
      return {
        text: `${process} restarts and has forgotten ${model.mistake === 'log_not_durable' ? 'its log' : 'its term and vote'}`,
        process,
        isFault: true,
      };
  }
}
