/**
 * Raft described in prose, possibly with one rule missing. Asks for the length of the shortest schedule that violates a
 * property. The key comes from a breadth-first search of the same transitions, implemented below. Servers are
 * symmetric, so a state is the sorted list of its servers.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { exploreAll } from './breadth-first.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const raftRules: Family = { name: 'raft-rules', unit: 'servers', sizeMin: 2, sizeMax: 4, generate };

const MISSING = [
  'none',
  'commit_earlier_terms',
  'vote_without_log_check',
  'copy_without_log_check',
  'vote_not_durable',
  'log_not_durable',
] as const;
type Missing = (typeof MISSING)[number];

const RAFT_PROPERTIES = {
  OnePrimaryPerTerm: 'no two primaries are in the same term',
  LogMatching: 'two logs that have an entry of the same index and term are the same up to it',
  LeaderCompleteness: 'every primary has all entries that were committed by a primary of a lower term than its own',
  StateMachineSafety: 'no two entries of different terms are committed at the same index',
} as const;
type Property = keyof typeof RAFT_PROPERTIES;

/** The properties that each missing rule is likely to violate, so that most answers are not "holds". */
const LIKELY_VIOLATED: Partial<Readonly<Record<Missing, readonly Property[]>>> = {
  commit_earlier_terms: ['LeaderCompleteness', 'StateMachineSafety'],
  vote_without_log_check: ['LeaderCompleteness', 'StateMachineSafety'],
  copy_without_log_check: ['LogMatching', 'LeaderCompleteness'],
  vote_not_durable: ['OnePrimaryPerTerm', 'LogMatching'],
  log_not_durable: ['LeaderCompleteness', 'StateMachineSafety'],
};

interface RaftSetup {
  readonly servers: number;
  readonly maxTerm: number;
  readonly maxLog: number;
  readonly missing: Missing;
  readonly property: Property;
}

function generate(size: number, rng: Prng): Instance {
  const missing = pick(MISSING, rng);
  const all = Object.keys(RAFT_PROPERTIES) as Property[];
  const setup: RaftSetup = {
    servers: size,
    // Figure 8 of the paper has four leaders.
    maxTerm: missing === 'commit_earlier_terms' && size < 4 ? 4 : 3,
    maxLog: 2,
    missing,
    property: pick(rng.nextInt(4) === 0 ? all : (LIKELY_VIOLATED[missing] ?? all), rng),
  };
  const { steps } = exploreAll(
    initialRaftStates(setup),
    (state) => raftSteps(state, setup),
    (state) => violatesRaft(state, setup.property),
    true,
  );
  const config = { servers: size, max_term: setup.maxTerm, max_log: setup.maxLog, mistake: setup.missing };
  return {
    question: questionText(setup),
    answer: { verdict: steps === undefined ? 'holds' : 'violated', steps: steps ?? 0 },
    grading: { verdict: 'verdict' },
    calls: [
      {
        tool: 'check_model',
        input: { model: 'static_raft', config, only: [setup.property] },
        finds: { verdict: 'verdict', steps: 'counterexample.length | or 0' },
      },
    ],
  };
}

function questionText({ servers, maxTerm, maxLog, missing, property }: RaftSetup): string {
  const isLogChecked = missing !== 'vote_without_log_check';
  const restartEffects = { vote_not_durable: 'its term is 0 again', log_not_durable: 'its log is empty again' };
  const restart = Object.entries(restartEffects).find(([name]) => name === missing)?.[1];
  const steps = [
    `election: a member i becomes primary of the term after its own, if there is a quorum with i in it, in which nobody's term is higher than i's${
      isLogChecked ? ' and nobody has a better log than i' : ''
    }. All in the quorum take over the new term, and all but i become secondaries. A log is better if its last entry has a higher term, or the same term and the log is longer; an empty log has last term 0.`,
    'write: a primary adds an entry of its own term to its log.',
    `copy: a secondary whose log has n entries adds entry n + 1 of another server that has one${
      missing === 'copy_without_log_check' ? '' : ', if n is 0 or both have the same term in entry n'
    }.`,
    'undo: a secondary removes its last entry, if another server has a last entry of a higher term, and the log of the secondary is not a beginning of the log of that server.',
    `commit: a primary i commits the last entry of its log${
      missing === 'commit_earlier_terms' ? '' : ', if that is of its own term'
    }, if it was not committed before and everybody in some quorum is in the term of i and has an entry of the same index and term.`,
    'news: a server takes over the higher term of another and becomes a secondary.',
    ...(restart === undefined
      ? []
      : [`restart: a server becomes a secondary, and ${restart}. This happens at most once in all.`]),
  ];
  return (
    `${servers} servers run a variant of Raft. Each has a term, at first 0, a log of entries with their terms, at first empty, and is primary or secondary, at first secondary. The members ` +
    'are some of the servers, at least one; which ones is chosen before the first step and never changes. A quorum is any set of more than half of the members. Each step is one of these, ' +
    `and each is atomic:\n${steps.map((each) => `- ${each}`).join('\n')}\n` +
    `No step leads to a term above ${maxTerm} or to a log of more than ${maxLog} ${maxLog === 1 ? 'entry' : 'entries'}. Is this always true: ${RAFT_PROPERTIES[property]}? Give verdict, holds or ` +
    'violated; and steps, how many steps the shortest schedule has after which it is false, over all choices of members, or 0 if there is none.'
  );
}

interface Server {
  readonly term: number;
  readonly isPrimary: boolean;
  readonly isMember: boolean;
  /** The terms of its entries. */
  readonly log: readonly number[];
}

interface State {
  readonly servers: readonly Server[];
  /** The 0-based index and term of each committed entry, and the term of the primary that committed it. */
  readonly committed: readonly (readonly [index: number, term: number, inTerm: number])[];
  readonly hasRestarted: boolean;
}

/**
 * Encodes a state. `1pm11 0so|011|0` is a member that is primary in term 1 with two entries, a non-member secondary,
 * one commit, and no restart.
 */
function textOf({ servers, committed, hasRestarted }: State): string {
  const texts = servers.map(
    ({ term, isPrimary, isMember, log }) => `${term}${isPrimary ? 'p' : 's'}${isMember ? 'm' : 'o'}${log.join('')}`,
  );
  const commits = committed.map((each) => each.join(''));
  return `${texts.sort().join(' ')}|${commits.sort().join(' ')}|${Number(hasRestarted)}`;
}

/** Cache of decoded servers: there are few distinct servers, and each appears in many states. */
const SERVERS = new Map<string, Server>();

function serverOf(text: string): Server {
  const cached = SERVERS.get(text);
  if (cached !== undefined) return cached;
  const [term, role, membership, ...log] = text;
  const server = { term: Number(term), isPrimary: role === 'p', isMember: membership === 'm', log: log.map(Number) };
  SERVERS.set(text, server);
  return server;
}

function stateOf(text: string): State {
  const [servers = '', committed = '', hasRestarted] = text.split('|');
  const commits = committed === '' ? [] : committed.split(' ');
  return {
    servers: servers.split(' ').map(serverOf),
    committed: commits.map(([index, term, inTerm]) => [Number(index), Number(term), Number(inTerm)] as const),
    hasRestarted: hasRestarted === '1',
  };
}

function initialRaftStates({ servers }: RaftSetup): string[] {
  return upTo(servers).map((others) =>
    textOf({
      servers: upTo(servers).map((index) => ({ term: 0, isPrimary: false, isMember: index >= others, log: [] })),
      committed: [],
      hasRestarted: false,
    }),
  );
}

function raftSteps(text: string, setup: RaftSetup): string[] {
  const state = stateOf(text);
  const { servers } = state;
  const next: State[] = servers.flatMap((server, i) => [
    ...elections(state, i, setup),
    ...(server.isPrimary ? [withServer(state, i, { ...server, log: [...server.log, server.term] })] : []),
    ...(server.isPrimary ? commits(state, server, setup) : replicationSteps(state, i, setup)),
    ...servers
      .filter(({ term }) => term > server.term)
      .map(({ term }) => withServer(state, i, { ...server, term, isPrimary: false })),
    ...restarts(state, i, setup),
  ]);
  const isWithin = ({ term, log }: Server): boolean => term <= setup.maxTerm && log.length <= setup.maxLog;
  return next.filter((each) => each.servers.every(isWithin)).map(textOf);
}

function withServer(state: State, index: number, server: Server): State {
  return { ...state, servers: state.servers.with(index, server) };
}

function lastTerm({ log }: Server): number {
  return log.at(-1) ?? 0;
}

function elections(state: State, i: number, { missing }: RaftSetup): State[] {
  const { servers } = state;
  const candidate = servers[i] as Server;
  const isBetter = (voter: Server): boolean =>
    lastTerm(voter) > lastTerm(candidate) ||
    (lastTerm(voter) === lastTerm(candidate) && voter.log.length > candidate.log.length);
  const mayVote = (voter: Server): boolean =>
    voter.isMember && voter.term <= candidate.term && (missing === 'vote_without_log_check' || !isBetter(voter));
  const members = servers.filter(({ isMember }) => isMember).length;
  const voters = upTo(servers.length).filter((each) => mayVote(servers[each] as Server));
  return subsetsOf(voters)
    .filter((quorum) => quorum.includes(i) && 2 * quorum.length > members)
    .map((quorum) => ({
      ...state,
      servers: servers.map((server, index) =>
        quorum.includes(index) ? { ...server, term: candidate.term + 1, isPrimary: index === i } : server,
      ),
    }));
}

function subsetsOf(items: readonly number[]): number[][] {
  return upTo(2 ** items.length).map((bits) => items.filter((_, index) => ((bits >> index) & 1) === 1));
}

function replicationSteps(state: State, i: number, { missing }: RaftSetup): State[] {
  const server = state.servers[i] as Server;
  const { log } = server;
  return state.servers.flatMap((other) => {
    const entry = other.log[log.length];
    const agrees = missing === 'copy_without_log_check' || other.log[log.length - 1] === log.at(-1);
    const isPrefix = log.every((term, index) => other.log[index] === term);
    return [
      ...(entry !== undefined && agrees ? [withServer(state, i, { ...server, log: [...log, entry] })] : []),
      ...(lastTerm(other) > lastTerm(server) && !isPrefix
        ? [withServer(state, i, { ...server, log: log.slice(0, -1) })]
        : []),
    ];
  });
}

function commits(state: State, { term, log }: Server, { missing }: RaftSetup): State[] {
  const index = log.length - 1;
  const entry = log.at(-1);
  if (entry === undefined || (entry !== term && missing !== 'commit_earlier_terms')) return [];
  if (state.committed.some(([at, entryTerm]) => at === index && entryTerm === entry)) return [];
  const members = state.servers.filter(({ isMember }) => isMember);
  const holders = members.filter((each) => each.log[index] === entry && each.term === term);
  if (2 * holders.length <= members.length) return [];
  return [{ ...state, committed: [...state.committed, [index, entry, term]] }];
}

function restarts(state: State, i: number, { missing }: RaftSetup): State[] {
  const server = { ...(state.servers[i] as Server), isPrimary: false };
  if (state.hasRestarted) return [];
  if (missing === 'vote_not_durable') return [{ ...withServer(state, i, { ...server, term: 0 }), hasRestarted: true }];
  return missing === 'log_not_durable' ? [{ ...withServer(state, i, { ...server, log: [] }), hasRestarted: true }] : [];
}

function violatesRaft(text: string, property: Property): boolean {
  const { servers, committed } = stateOf(text);
  const primaries = servers.filter(({ isPrimary }) => isPrimary);
  switch (property) {
    case 'OnePrimaryPerTerm':
      return new Set(primaries.map(({ term }) => term)).size < primaries.length;
    case 'LogMatching':
      return servers.some(({ log }) =>
        servers.some((other) => {
          const last = log.findLastIndex((term, index) => other.log[index] === term);
          return log.slice(0, last + 1).some((term, index) => other.log[index] !== term);
        }),
      );
    case 'LeaderCompleteness':
      return primaries.some(({ term, log }) =>
        committed.some(([at, entryTerm, inTerm]) => inTerm < term && log[at] !== entryTerm),
      );
    default:
      return committed.some(([at, entryTerm]) =>
        committed.some(([index, other]) => at === index && entryTerm !== other),
      );
  }
}
