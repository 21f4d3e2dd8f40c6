import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';
import { timeoutGuides } from './timeout-guides.ts';

export const etcd: Product = {
  title: 'etcd',
  aliases: ['etcd3', 'etcdv3', 'kubernetes-control-plane', 'control-plane', 'kubeadm', 'k3s', 'rke2'],
  versions: ['3.4', '3.5', '3.6'],
  leaderControl: {
    isPinned: false,
    fact: fact(
      'https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md',
      'The command etcdctl move-leader transfers the leadership to another member.',
    ),
  },
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS.etcd,
  log,
  alsoFor: { replication: ['kubernetes', 'k8s', 'openshift', 'okd', 'talos', 'k0s'], recovery: ['kubernetes', 'k8s'] },
  qualifiers: {
    all: 'raft quorum kv embedded external stacked backend datastore master masters member members openshift okd talos k0s',
    recovery: 'learner static-pod rancher rke rke1 kops',
  },
  timeoutGuides,
  runbookScope,
};
