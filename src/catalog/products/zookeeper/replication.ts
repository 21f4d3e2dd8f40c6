import { flag } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import type { Replication } from '../replication.ts';
import { majorityRules } from '../voting.ts';

const SOURCE = 'https://zookeeper.apache.org/doc/r3.9.4/zookeeperInternals.html';

export const replication: Replication = {
  isCoordinator: true,
  settings: [
    flag('sync', false)('makes the client call sync before it reads'),
    flag('reconfigEnabled', false)('allows a membership change with the reconfig command'),
  ],
  roles: { zookeeper: {} },
  rules: majorityRules,
  readPathNames: { leader: 'a sync before each read' },
  consistency: ({ sync }) => ({
    replication: 'consensus',
    reads: sync === true ? 'leader' : 'any',
    // A session moves only to a server that is at least as up to date.
    stickySessions: true,
  }),
  readBehavior: fact(
    SOURCE,
    "Writes are linearizable. Without sync, a read can miss another client's write. A read after sync is current unless two servers both act as leader, which is rare, because sync is not a quorum operation.",
  ),
  simulation: () => ({ protocol: 'zab', settings: {}, mechanisms: () => ({ connections: true }) }),
  reconfiguration: { enabledBy: 'reconfigEnabled', changesSeveral: true, catchesUpFirst: true },
  facts: [
    fact(
      SOURCE,
      'A write needs a quorum, by default a majority. A server answers reads from its own copy, so they can be stale.',
    ),
  ],
};
