/**
 * Raft's safety properties, named as in the specification. All but the first also appear under these names in Figure 3
 * of the Raft paper.
 */
import { invariantFrom, type SystemProperty } from '../transition-system.ts';
import { onePrimaryPerTerm, serverName } from './raft-servers.ts';
import {
  committedEntries,
  committedIn,
  entryAt,
  isPrefix,
  isPrimary,
  lengthOf,
  type StaticRaftConfig,
  termOf,
  upTo,
} from './static-raft-state.ts';

const SOURCE = 'MongoStaticRaft.tla';

export function staticRaftProperties(config: StaticRaftConfig): readonly SystemProperty[] {
  return [
    onePrimaryPerTerm(config.servers, isPrimary, termOf, SOURCE),
    {
      name: 'LogMatching',
      statement: 'If two logs have an entry with the same index and term, they are identical up to that entry.',
      source: SOURCE,
      ...invariantFrom((words, at) => mismatch(config, words, at)),
    },
    {
      name: 'LeaderCompleteness',
      statement: 'A primary has every entry that was committed in an earlier term than its own.',
      source: SOURCE,
      ...invariantFrom((words, at) => missingEntry(config, words, at)),
    },
    {
      name: 'StateMachineSafety',
      statement: 'No two entries are committed at the same index.',
      source: SOURCE,
      ...invariantFrom((words, at) => conflict(config, words, at)),
    },
    {
      kind: 'always_step',
      name: 'LeaderAppendOnly',
      statement: 'The log of a server never becomes shorter while it is primary.',
      source: SOURCE,
      holds: (words, at, _action, next, nextAt) => !hasShortened(config, words, at, next, nextAt),
    },
    {
      kind: 'sometimes',
      name: 'an entry is committed',
      statement: 'Some entry is committed.',
      reached: (words, at) => committedEntries(config, words, at).length > 0,
    },
  ];
}

function mismatch({ servers }: StaticRaftConfig, words: Int32Array, at: number): string | undefined {
  for (let i = 0; i < servers; i++) {
    const one = words[at + i] as number;
    for (let j = i + 1; j < servers; j++) {
      const other = words[at + j] as number;
      for (let index = Math.min(lengthOf(one), lengthOf(other)); index > 0; index--)
        if (entryAt(one, index) === entryAt(other, index) && !isPrefix(upTo(one, index), other))
          return `${serverName(i)} and ${serverName(j)} have the same entry ${index} but differ in an earlier entry`;
    }
  }
  return undefined;
}

function missingEntry(config: StaticRaftConfig, words: Int32Array, at: number): string | undefined {
  for (let i = 0; i < config.servers; i++) {
    const server = words[at + i] as number;
    if (!isPrimary(server)) continue;
    for (const { index, term, committedIn: inTerm } of committedEntries(config, words, at))
      if (inTerm < termOf(server) && entryAt(server, index) !== term)
        return `${serverName(i)} is primary of term ${termOf(server)} without entry ${index} of term ${term}, committed in term ${inTerm}`;
  }
  return undefined;
}

function conflict({ servers, maxTerm, maxLog }: StaticRaftConfig, words: Int32Array, at: number): string | undefined {
  for (let index = 1; index <= maxLog; index++) {
    const word = words[at + servers + index - 1] as number;
    const terms: number[] = [];
    for (let term = 1; term <= maxTerm && word !== 0; term++) if (committedIn(word, term) !== 0) terms.push(term);
    if (terms.length > 1) return `entries of terms ${terms.join(' and ')} are committed at index ${index}`;
  }
  return undefined;
}

function hasShortened(
  { servers }: StaticRaftConfig,
  words: Int32Array,
  at: number,
  next: Int32Array,
  nextAt: number,
): boolean {
  for (let i = 0; i < servers; i++) {
    const server = words[at + i] as number;
    const after = next[nextAt + i] as number;
    if (isPrimary(server) && isPrimary(after) && lengthOf(after) < lengthOf(server)) return true;
  }
  return false;
}
