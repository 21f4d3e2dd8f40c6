import { choice, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { arg, text } from '../../../kernel/text.ts';
import { ON } from '../configuration.ts';
import type { ConsistencyChange, ConsistencyQuestion } from '../consistency-rule.ts';
import type { Member, ProductRules, Replication, RoleTraits } from '../replication.ts';
import { atLeast, groupOf, majorityRules, STOPS, voters, withLocalReads } from '../voting.ts';

const SOURCE = 'https://etcd.io/docs/v3.6/learning/api_guarantees/';

const NON_MEMBER: RoleTraits = { votes: 0, holdsData: false };
/** The roles of Kubernetes nodes, as kubeadm, k3s and RKE2 spell them. */
const KUBERNETES_ROLES: Readonly<Record<string, RoleTraits>> = {
  agent: NON_MEMBER,
  worker: NON_MEMBER,
  control_plane: { isController: true },
  etcd: { runsService: true },
};

const EXTERNAL = { datastore: 'external' };
const EXTERNAL_DATASTORE = /^(?:external|mysql|mariadb|postgres)/i;

function parseDatastore(value: string): SettingValues {
  return EXTERNAL_DATASTORE.test(value) ? EXTERNAL : { datastore: value.replace(/^(?:embedded|stacked).*/i, 'etcd') };
}

export const replication: Replication = {
  isCoordinator: true,
  settings: [
    choice('consistency', ['l', 's'])(
      'is the read mode: l is linearizable, s is serializable and served by any member',
    ),
    choice('datastore', ['etcd', 'external'])(
      'says whether the Kubernetes servers run etcd, or use an external database',
    ),
  ],
  spellings: {
    consistency: (value) => ({ consistency: value.replace(/^(l)inearizable$|^(s)erializable$/i, '$1$2') }),
    serializable: (value) => ({ consistency: ON.test(value) ? 's' : 'l' }),
    // The v2 API has a boolean of this name; a number only restates the majority.
    quorum: (value) => (/^\d+$/.test(value) ? {} : { consistency: ON.test(value) ? 'l' : 's' }),
    datastore: parseDatastore,
    etcd: parseDatastore,
    topology: parseDatastore,
    'datastore-endpoint': (value) => (value === '' ? {} : EXTERNAL),
  },
  olderDefaults: { before: '3.0', settings: { consistency: 's' } },
  impliedByName: { mysql: EXTERNAL, mariadb: EXTERNAL, postgres: EXTERNAL, postgresql: EXTERNAL },
  roles: KUBERNETES_ROLES,
  combineRoles,
  rules,
  forwardsReads: true,
  consistencyRules: [flagKubernetesCaches],
  consistency: ({ consistency }) => ({
    replication: 'consensus',
    reads: consistency === 's' ? 'any' : 'confirmed',
  }),
  readBehavior: fact(SOURCE, 'Watches are not linearizable, so a cache that a watch updates can be stale.'),
  simulation: ({ consistency }) => ({
    protocol: 'raft',
    preVoteSince: 'etcd 3.5',
    mechanisms: (values) => ({
      timers: 'etcd',
      // A timeout of n ticks is randomized from n to 2n - 1 ticks.
      election_timeout_max_ms:
        Number(values['election-timeout']) +
        Math.max(0, Number(values['election-timeout']) - Number(values['heartbeat-interval'])),
    }),
    settings: { pre_vote: true, check_quorum: true, reads: consistency === 's' ? 'local' : 'read_index' },
  }),
  reconfiguration: { catchesUpFirst: true, learnersMax: 1, addsOnlyIfHealthy: true, relaxedIn: '3.5.30 and 3.6.11' },
  facts: [
    fact(
      SOURCE,
      'Writes and linearizable reads go through Raft consensus. Serializable reads do not, and can be stale.',
    ),
  ],
};

function flagKubernetesCaches({ name }: ConsistencyQuestion): ConsistencyChange | undefined {
  const remedy = text`For reads that bypass those caches, pass ${arg('system', 'etcd')}.`;
  return /etcd/i.test(name) ? undefined : { doubt: 'the caches of Kubernetes are not modeled', remedy };
}

/** Resolves the ROLES column of `kubectl get nodes`, where `master` is the former name of `control-plane`. */
function combineRoles(roles: readonly string[]): RoleTraits | undefined {
  if (!roles.every((role) => /^(?:control.?plane|master|etcd|worker|agent)$/.test(role))) return undefined;
  const isController = roles.some((role) => /^(?:control|master)/.test(role));
  const runsService = roles.includes('etcd');
  return isController || runsService ? { isController, runsService } : NON_MEMBER;
}

function rules(nodes: readonly Member[], { consistency, datastore }: SettingValues): ProductRules {
  if (datastore === 'external') {
    const servers = voters(nodes);
    const layout = 'the Kubernetes API needs one server';
    return {
      groups: [groupOf('', 'Kubernetes API', servers, [atLeast(STOPS, 1, servers)])],
      isLed: true,
      formula: layout,
      layout,
      scope: ['the external datastore stays available'],
    };
  }
  const quorum = memberRules(nodes);
  return consistency === 's'
    ? withLocalReads(quorum, nodes)
    : {
        ...quorum,
        servesStaleReads: true,
      };
}

/** A control plane node runs etcd (the stacked topology), unless some node has the role etcd. */
function memberRules(nodes: readonly Member[]): ProductRules {
  const apiServers = nodes.filter(({ isController }) => isController === true);
  if (apiServers.length === 0) {
    const hasWorkers = nodes.some(({ votes, holdsData }) => votes === 0 && !holdsData);
    return {
      ...majorityRules(nodes),
      scope: hasWorkers ? ['agents and workers run no etcd member, and do not vote'] : [],
    };
  }
  if (!nodes.some(({ runsService }) => runsService === true))
    return { ...majorityRules(nodes), scope: ['each control plane node runs an etcd member'] };
  const isApiOnly = ({ isController, runsService }: Member): boolean => isController === true && runsService !== true;
  const quorum = majorityRules(nodes.map((node) => (isApiOnly(node) ? { ...node, ...NON_MEMBER } : node)));
  return {
    ...quorum,
    groups: [...quorum.groups, groupOf('', 'Kubernetes API', apiServers, [atLeast(STOPS, 1, apiServers)])],
    layout: `etcd needs ${quorum.formula}, and the API needs one control plane node`,
    scope: ['a control plane node without the role etcd runs no etcd member'],
  };
}
