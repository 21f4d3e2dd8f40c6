/** stolon. The sentinels choose the master through a store, and the proxies route clients only while they can read it. */

import { flag, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import { coordinationService } from '../coordination.ts';
import { STANDBYS_MAX, synchronousFailover } from '../postgresql/replication.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import {
  asynchronousCopies,
  atLeast,
  candidates,
  dataHolders,
  groupOf,
  hasMajority,
  inSync,
  majorityOf,
  majorityVote,
  STOPS,
} from '../voting.ts';

const STORE = coordinationService('store', 'a member of the store (etcd or Consul)');

export const replication: Replication = {
  witness: 'store member without a keeper',
  settings: [
    flag('synchronousReplication', false)('restricts failover to synchronous standbys'),
    integer('minSynchronousStandbys', 1, [0, STANDBYS_MAX])('is the number of standbys below which commits block'),
    integer('maxSynchronousStandbys', 1, [1, STANDBYS_MAX])('is the largest number of synchronous standbys'),
    STORE.setting,
  ],
  recommended: { synchronousReplication: true, minSynchronousStandbys: 1, maxSynchronousStandbys: 1 },
  alternatives: [STORE.alternative],
  impliedByName: { kubernetes: { store: 'external' }, k8s: { store: 'external' } },
  roles: { keeper: {}, etcd: { holdsData: false }, consul: { holdsData: false }, store: { holdsData: false } },
  rules,
  facts: [
    fact(
      'https://github.com/sorintlab/stolon/blob/master/doc/architecture.md',
      'The sentinels choose the master through a store, and the proxies route clients only while they can read it.',
    ),
  ],
};

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const keepers = dataHolders(members);
  const listed = STORE.listedVoters(members, settings);
  const store = listed.length === 0 && settings.store === 'colocated' ? members : listed;
  const isSync = settings.synchronousReplication === true;
  const acks = isSync ? Number(settings.minSynchronousStandbys) : 0;
  const conditions = [
    ...(store.length === 0 ? [] : [majorityVote(store)]),
    atLeast(STOPS, 1, candidates(keepers)),
    atLeast(['stops_writes'], acks + 1, keepers),
    atLeast(['loses_data'], 1, keepers),
    isSync
      ? synchronousFailover(inSync(keepers), Math.max(acks, Number(settings.maxSynchronousStandbys)), false)
      : asynchronousCopies(keepers),
  ];
  const isStoreLost = store.length > 0 && !hasMajority(store);
  const storeQuorum = store.length === 0 ? 'the store' : `${majorityOf(store.length)} of ${store.length} store members`;
  const layout = `a write needs the master${acks === 0 ? '' : ` and ${plural(acks, 'synchronous standby')}`}, and the proxies need ${storeQuorum}`;
  return {
    groups: [groupOf('', 'cluster', keepers, conditions)],
    isLed: true,
    isWorstCase: isSync && !isStoreLost && keepers.every(({ isSynchronous }) => isSynchronous === undefined),
    formula: layout,
    layout,
    outageNote: isStoreLost
      ? 'The store has no majority, so the proxies close all client connections, although PostgreSQL keeps running.'
      : undefined,
    scope: [`${store.length === 0 ? 'the store, ' : ''}a sentinel and a proxy stay available`],
    remarks: [
      isSync
        ? 'Only a synchronous standby is promoted: if all of them fail together with the master, there is no automatic failover.'
        : 'Replication is asynchronous: a failover may lose the last commits.',
    ],
  };
}
