/** Corosync's votequorum, which Pacemaker and Proxmox VE use. */

import { flag, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import type { Product } from '../product.ts';
import type { Member, ProductRules } from '../replication.ts';
import { atLeast, dataHolders, groupOf, majorityOf, majorityVote, STOPS } from '../voting.ts';
import { configuration } from './configuration.ts';

export const corosync: Product = {
  title: 'Corosync',
  aliases: ['pacemaker', 'proxmox', 'pve'],
  configuration,
  replication: {
    witness: 'QDevice',
    settings: [
      flag('two_node', false)('sets the quorum of a two-node cluster to 1'),
      flag('qdevice', false)('adds a QDevice that is not one of the nodes, and stays up'),
    ],
    impliedByName: { qdevice: { qdevice: true } },
    alternatives: [
      { settings: { qdevice: true }, proviso: 'the QDevice stays up, and uses lms if the number of nodes is odd' },
      { settings: { two_node: true }, proviso: 'fencing prevents split brain' },
    ],
    roles: { qdevice: { holdsData: false }, qnetd: { holdsData: false } },
    recommended: { qdevice: true },
    rules,
    facts: [
      fact(
        'https://manpages.debian.org/stable/corosync/votequorum.5.en.html',
        'A partition is quorate with a majority of the votes. two_node sets the quorum to 1.',
      ),
    ],
  },
  qualifiers: { all: 've quorum ceph-mon' },
  timeoutGuides: [
    {
      fact: fact(
        'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html',
        'Corosync 3.1 declares a token loss after token (3000 ms) plus token_coefficient (650 ms) for each node beyond two. It can then wait for consensus (1.2 × that) before it forms a new membership. In older releases, token is 1000 ms, which was too short for busy hosts.',
      ),
    },
  ],
};

function rules(members: readonly Member[], { two_node: isTwoNode, qdevice }: SettingValues): ProductRules {
  const nodes = dataHolders(members);
  const isListed = nodes.length < members.length;
  const hasDevice = isListed || qdevice === true;
  // Proxmox VE uses ffsplit (one vote) for an even number of nodes, and lms (N - 1 votes) for an odd number.
  const deviceVotes = nodes.length % 2 === 0 ? 1 : Math.max(1, nodes.length - 1);
  const unlisted = hasDevice && !isListed ? deviceVotes : 0;
  const voting = members.map((member) => (member.holdsData ? member : { ...member, votes: deviceVotes }));
  const total = voting.reduce((sum, { votes }) => sum + votes, unlisted);
  const needsOne = isTwoNode === true && members.length === 2 && !hasDevice;
  const needed = needsOne ? 1 : majorityOf(total);
  const quorum = { ...majorityVote(voting), needed: Math.max(1, needed - unlisted) };
  const formula = `a partition needs ${needed} of ${plural(total, 'vote')}`;
  return {
    groups: [groupOf('', 'cluster', members, [quorum, atLeast(STOPS, 1, nodes)])],
    isLed: true,
    formula,
    layout: formula,
    scope: ['the question is about the cluster quorum, not the storage or the resources'],
    servesStaleReads: true,
    remarks: [
      needsOne &&
        'With two_node, both sides of a partition keep the quorum, so only fencing prevents split brain. After a full restart, wait_for_all needs both nodes.',
      hasDevice &&
        deviceVotes > 1 &&
        `With an odd number of nodes, the QDevice is assumed to have ${deviceVotes} votes (lms), so no node may fail while it is down.`,
    ].filter((remark) => remark !== false),
  };
}
