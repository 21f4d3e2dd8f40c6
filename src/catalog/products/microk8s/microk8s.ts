/** MicroK8s stores its state in dqlite, which picks three voters however many nodes there are. */

import { flag } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { multiRaftRules } from '../placement.ts';
import type { Product } from '../product.ts';
import { voters } from '../voting.ts';

const VOTERS = 3;
const FAILURE_DOMAINS = 'failure_domains';

export const microk8s: Product = {
  title: 'MicroK8s',
  replication: {
    settings: [flag(FAILURE_DOMAINS, false)('says whether ha-conf gives each zone its own failure-domain')],
    alternatives: [{ settings: { [FAILURE_DOMAINS]: true }, isPlacement: true }],
    roles: { worker: { votes: 0, holdsData: false }, control_plane: {} },
    rules: (nodes, settings) => {
      const members = voters(nodes);
      const isHighlyAvailable = members.length >= VOTERS;
      const replicas = isHighlyAvailable ? VOTERS : 1;
      const isZoneAware = settings[FAILURE_DOMAINS] === true;
      return {
        ...multiRaftRules({ kind: 'datastore', members, replicas, isZoneAware }),
        extent: 'for the Kubernetes API',
        scope: [
          isHighlyAvailable
            ? `only three nodes vote, and ${isZoneAware ? 'dqlite spreads them over the failure domains' : 'any three may be the voters'}. A standby replaces a failed voter only while a quorum remains`
            : 'the failed node holds the datastore, because high availability needs three nodes',
        ],
      };
    },
    facts: [
      fact(
        'https://microk8s.io/docs/high-availability',
        'With three or more nodes, three voters replicate the datastore and elect its leader.',
      ),
    ],
  },
  qualifiers: { all: 'dqlite' },
};
