import {
  type Configuration,
  countedMembers,
  DEFAULT,
  type Entry,
  type ListedMember,
  OFF,
  recordsOf,
} from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html',
  decisive: {
    availability: {
      'last_man_standing auto_tie_breaker allow_downscale': OFF,
      'expected_votes quorum.device.*': DEFAULT,
      'quorum.provider': /^corosync_votequorum$/,
      'no-quorum-policy': /^stop$/,
    },
    timing: { 'totem.token* totem.consensus totem.join': DEFAULT },
    roles: { quorum_votes: /^1$/ },
  },
  harmless: `totem.version totem.config_version totem.crypto_* totem.secauth totem.transport totem.ip_version
    totem.link_mode totem.interface.* nodelist.*nodeid nodelist.*ring#_addr`,
  memberList: {
    names: /^nodelist\.(?:node\.)?(?:\d+\.)?(?:node\.)?(?:name|ring0_addr|quorum_votes)$|expected_votes$/,
    parse: parseNodes,
  },
};

/** Returns no members if expected_votes overrides the list, so that it withholds the verdict. */
function parseNodes(entries: readonly Entry[]): ListedMember[] {
  const expected = entries.filter(([name]) => name.endsWith('expected_votes'));
  const nodes = recordsOf(entries.filter((entry) => !expected.includes(entry)));
  const total = nodes.reduce((sum, { quorum_votes: votes = 1 }) => sum + Number(votes), 0);
  if (nodes.length === 0) return countedMembers(expected);
  if (!Number.isInteger(total) || expected.some(([, votes]) => Number(votes) !== total)) return [];
  return nodes.map(({ name, ring0_addr: address, quorum_votes: votes = '1' }, index) => ({
    id: name ?? address ?? `n${index + 1}`,
    traits: votes === '1' ? {} : { votes: Number(votes) },
  }));
}
