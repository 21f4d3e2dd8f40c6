/**
 * MongoDB's logless reconfiguration of Raft (W. Schultz, S. Zhou, I. Dardik, S. Tripakis: "Design and Analysis of a
 * Logless Dynamic Reconfiguration Protocol", OPODIS 2021; MongoLoglessDynamicRaft in will62794/logless-reconfig). A
 * configuration is a set of servers with a version and the term of the primary that created it, and newer
 * configurations replace older ones. A primary may reconfigure only if a quorum has the current configuration, a quorum
 * is in the primary's term, and all old and new quorums overlap. Dropping any of the three conditions allows two
 * primaries in one term.
 *
 * A state has one word per server. From the lowest bit: the configuration's members, 4 bits of configuration version, 4
 * bits of configuration term, the primary flag, and 4 bits of term. Configurations contain server ids, so sorting is
 * not enough for symmetry reduction; see `canonicalizerOf`.
 */
import { choice, type DeclaredValues, integer } from '../../protocols/settings.ts';
import type { Successors } from '../successors.ts';
import type { ActionDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import { defineModel, symmetrySetting } from './model-definition.ts';
import { codeOf, decodeAction, onePrimaryPerTerm, serverName } from './raft-servers.ts';
import { canonicalizerOf, has, majoritiesOf, namesOf } from './server-sets.ts';

const QUORUM_CHECKS = ['separate', 'joint'] as const;
const SEEDED_BUGS = ['none', 'no_config_quorum_check', 'no_term_quorum_check', 'no_quorum_overlap'] as const;
type SeededBug = (typeof SEEDED_BUGS)[number];

const SETTINGS = {
  servers: integer('servers', 3, [1, 5])('is the number of servers'),
  maxTerm: integer('max_term', 3, [1, 14])('is the highest term explored'),
  maxVersion: integer(
    'max_config_version',
    3,
    [1, 14],
  )('is the highest configuration version explored; versions start at 1'),
  quorumChecks: choice(
    'quorum_checks',
    QUORUM_CHECKS,
    'separate',
  )(
    'selects whether the configuration check and the term check may use separate quorums (the current specification) or need one joint quorum (the 2021 version)',
  ),
  symmetry: symmetrySetting('orbits', 'names of the servers'),
  mistake: choice(
    'mistake',
    SEEDED_BUGS,
    'none',
  )(
    'seeds a bug by dropping one reconfiguration condition: a quorum has the configuration, a quorum is in the term, or old and new quorums overlap',
  ),
};

export const loglessReconfigModel = defineModel({
  name: 'logless_reconfig',
  title: 'Logless reconfiguration of Raft',
  description: 'Reconfiguration without a log, as in MongoDB (Schultz et al. 2021; MongoLoglessDynamicRaft.tla).',
  settings: SETTINGS,
  seededBugs: [
    {
      config: { servers: '4', max_term: '2', max_config_version: '2' },
      buggy: { mistake: 'no_quorum_overlap' },
      steps: 4,
    },
    { buggy: { mistake: 'no_config_quorum_check' }, steps: 5 },
    { buggy: { mistake: 'no_term_quorum_check' }, steps: 6 },
  ].map((each) => ({
    ...each,
    violates: 'OnePrimaryPerTerm',
    published: 'TLC on MongoLoglessDynamicRaft of will62794/logless-reconfig, with the rule removed',
  })),
  build,
});

const CONFIG_MASK = 0b11111;
const VERSION_SHIFT = 5;
const CONFIG_TERM_SHIFT = 9;
const NUMBER_MASK = 0b1111;
/** The configuration's term and version, compared as one number with the term in the high bits. */
const CONFIG_ORDER_MASK = 0b11111111;
const PRIMARY = 1 << 13;
const TERM_SHIFT = 14;

function configOf(server: number): number {
  return server & CONFIG_MASK;
}

function configOrderOf(server: number): number {
  return (server >>> VERSION_SHIFT) & CONFIG_ORDER_MASK;
}

function versionOf(server: number): number {
  return (server >>> VERSION_SHIFT) & NUMBER_MASK;
}

function configTermOf(server: number): number {
  return (server >>> CONFIG_TERM_SHIFT) & NUMBER_MASK;
}

function isPrimary(server: number): boolean {
  return (server & PRIMARY) !== 0;
}

function termOf(server: number): number {
  return server >>> TERM_SHIFT;
}

function serverOf(term: number, role: number, configTerm: number, version: number, config: number): number {
  return (term << TERM_SHIFT) | role | (configTerm << CONFIG_TERM_SHIFT) | (version << VERSION_SHIFT) | config;
}

/** The server as a secondary in `term`, with its configuration unchanged. */
function asSecondary(server: number, term: number): number {
  return (term << TERM_SHIFT) | (server & (PRIMARY - 1));
}

const RECONFIG = 0;
const SEND_CONFIG = 1;
const BECOME_LEADER = 2;
const UPDATE_TERMS = 3;

interface Model {
  readonly servers: number;
  readonly maxTerm: number;
  readonly maxVersion: number;
  readonly areChecksJoint: boolean;
  readonly mistake: SeededBug;
  /** The majorities of each server set. */
  readonly quorums: readonly (readonly number[])[];
}

function build(settings: DeclaredValues<typeof SETTINGS>): TransitionSystem {
  const { servers, maxTerm, maxVersion, quorumChecks, mistake, symmetry } = settings;
  const model: Model = {
    servers,
    maxTerm,
    maxVersion,
    areChecksJoint: quorumChecks === 'joint',
    mistake,
    quorums: Array.from({ length: 1 << servers }, (_, members) => majoritiesOf(members)),
  };
  const system: TransitionSystem = {
    width: servers,
    initial: (into) => initial(model, into),
    expand: (words, at, into) => expand(model, words, at, into),
    properties: propertiesOf(model),
    isWithinBoundary: (words, at) => isWithinBoundary(model, words, at),
    describeState: (words, at) => ({
      servers: Array.from(words.subarray(at, at + servers), (server, index) => ({
        name: serverName(index),
        currentTerm: termOf(server),
        state: isPrimary(server) ? 'Primary' : 'Secondary',
        config: namesOf(configOf(server), serverName),
        configTerm: configTermOf(server),
        configVersion: versionOf(server),
      })),
    }),
    describeAction: (words, at, action) => describeAction(words, at, action),
  };
  if (symmetry === 'none') return system;
  return { ...system, canonicalize: canonicalizerOf(servers, CONFIG_MASK) };
}

/** All servers start with the same configuration, which can be any non-empty set. */
function initial({ servers }: Model, into: Successors): void {
  for (let config = 1; config < 1 << servers; config++)
    into.keepState(new Int32Array(servers).fill(serverOf(0, 0, 0, 1, config)), config - 1);
}

function isWithinBoundary({ servers, maxTerm, maxVersion }: Model, words: Int32Array, at: number): boolean {
  for (let index = at; index < at + servers; index++) {
    const server = words[index] as number;
    if (termOf(server) > maxTerm || versionOf(server) > maxVersion) return false;
  }
  return true;
}

function expand(model: Model, words: Int32Array, at: number, into: Successors): void {
  for (let i = 0; i < model.servers; i++) {
    reconfigure(model, words, at, into, i);
    becomeLeader(model, words, at, into, i);
    for (let j = 0; j < model.servers; j++) propagate(words, at, into, i, j);
  }
}

function reconfigure(model: Model, words: Int32Array, at: number, into: Successors, i: number): void {
  const server = words[at + i] as number;
  if (!isPrimary(server)) return;
  const quorumChoices = countQuorumChoices(model, words, at, i);
  for (let config = 1; config < 1 << model.servers; config++) {
    if (!has(config, i) || !quorumsOverlap(model, configOf(server), config)) continue;
    const reconfigured = serverOf(termOf(server), PRIMARY, termOf(server), versionOf(server) + 1, config);
    for (let choice = 0; choice < quorumChoices; choice++)
      into.keepWith(words, at, i, reconfigured, codeOf(RECONFIG, i, config, choice));
  }
}

/**
 * The number of quorum choices that enable a reconfiguration; each is a separate step in the specification. Separate
 * checks choose a pair of quorums, one with the configuration and one in the term. Joint checks choose one quorum that
 * satisfies both.
 */
function countQuorumChoices(model: Model, words: Int32Array, at: number, i: number): number {
  const { servers, mistake, areChecksJoint } = model;
  const server = words[at + i] as number;
  const all = (1 << servers) - 1;
  let withConfig = 0;
  let inTerm = 0;
  for (let j = 0; j < servers; j++) {
    const other = words[at + j] as number;
    if (configOrderOf(other) === configOrderOf(server)) withConfig |= 1 << j;
    if (termOf(other) === termOf(server)) inTerm |= 1 << j;
  }
  if (mistake === 'no_config_quorum_check') withConfig = all;
  if (mistake === 'no_term_quorum_check') inTerm = all;
  if (areChecksJoint) {
    const isConfigFromTerm = configTermOf(server) === termOf(server);
    return isConfigFromTerm ? quorumsWithin(model, server, withConfig & inTerm) : 0;
  }
  const configQuorums = mistake === 'no_config_quorum_check' ? 1 : quorumsWithin(model, server, withConfig);
  const termQuorums = mistake === 'no_term_quorum_check' ? 1 : quorumsWithin(model, server, inTerm);
  return configQuorums * termQuorums;
}

/** The number of majorities of the server's configuration that are subsets of `set`. */
function quorumsWithin({ quorums }: Model, server: number, set: number): number {
  let count = 0;
  for (const quorum of quorums[configOf(server)] as readonly number[]) if ((quorum & ~set) === 0) count += 1;
  return count;
}

/** QuorumsOverlap: every majority of `config` intersects every majority of `next`. */
function quorumsOverlap({ mistake, quorums }: Model, config: number, next: number): boolean {
  if (mistake === 'no_quorum_overlap') return true;
  for (const quorum of quorums[config] as readonly number[])
    for (const other of quorums[next] as readonly number[]) if ((quorum & other) === 0) return false;
  return true;
}

function becomeLeader({ servers, quorums }: Model, words: Int32Array, at: number, into: Successors, i: number): void {
  const server = words[at + i] as number;
  if (!has(configOf(server), i)) return;
  const newTerm = termOf(server) + 1;
  let voters = 0;
  for (let j = 0; j < servers; j++) {
    const voter = words[at + j] as number;
    if (termOf(voter) < newTerm && configOrderOf(server) >= configOrderOf(voter)) voters |= 1 << j;
  }
  for (const quorum of quorums[configOf(server)] as readonly number[]) {
    if (!has(quorum, i) || (quorum & ~voters) !== 0) continue;
    const next = into.copy(words, at);
    for (let j = 0; j < servers; j++)
      if (has(quorum, j)) into.words[next + j] = asSecondary(words[at + j] as number, newTerm);
    into.words[next + i] = serverOf(newTerm, PRIMARY, newTerm, versionOf(server), configOf(server));
    into.keep(codeOf(BECOME_LEADER, i, quorum));
  }
}

/** SendConfig to a secondary, and UpdateTerms. */
function propagate(words: Int32Array, at: number, into: Successors, i: number, j: number): void {
  const server = words[at + i] as number;
  const other = words[at + j] as number;
  if (!isPrimary(other) && configOrderOf(server) > configOrderOf(other))
    into.keepWith(words, at, j, asSecondary(server, termOf(other)), codeOf(SEND_CONFIG, i, j));
  if (termOf(server) > termOf(other))
    into.keepWith(words, at, j, asSecondary(other, termOf(server)), codeOf(UPDATE_TERMS, i, j));
}

function propertiesOf({ servers }: Model): readonly SystemProperty[] {
  return [
    onePrimaryPerTerm(servers, isPrimary, termOf, 'MCMongoLoglessDynamicRaft.tla'),
    {
      kind: 'sometimes',
      name: 'a reconfiguration reaches another server',
      statement: 'Two servers have a newer configuration than the initial one.',
      reached: (words, at) => {
        const later = words.subarray(at, at + servers).filter((server) => versionOf(server) > 1);
        return later.length > 1;
      },
    },
  ];
}

function describeAction(words: Int32Array, at: number, action: number): ActionDescription {
  const { kind, server: i, other } = decodeAction(action);
  const server = words[at + i] as number;
  const process = serverName(i);
  const set = namesOf(other, serverName).join(', ');
  switch (kind) {
    case RECONFIG:
      return { text: `${process} reconfigures to ${set} (version ${versionOf(server) + 1})`, process };
    case SEND_CONFIG: {
      const text = `${serverName(other)} adopts the configuration ${namesOf(configOf(server), serverName).join(', ')} from ${process}`;
      return { text, process: serverName(other), from: process };
    }
    case BECOME_LEADER:
      return { text: `${process} becomes primary of term ${termOf(server) + 1} with the votes of ${set}`, process };
    default:
      return {
        text: `${serverName(other)} learns of term ${termOf(server)} from ${process}`,
        process: serverName(other),
      };
  }
}
