import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide, TimeoutVariant } from '../timeout-guide.ts';
import { elections } from './elections.ts';

const KUBERNETES_OPERATOR: TimeoutVariant = {
  ...elections,
  id: 'kubernetes-lease',
  title: 'Kubernetes leader election',
};

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    names: [
      'kubernetes-node',
      'kubernetes-nodes',
      'kubernetes-worker',
      'k8s-node',
      'k8s-nodes',
      'kubelet',
      'node-monitor-grace-period',
    ],
    words: ['pod', 'pods'],
    accepts: ['eviction', 'notready', 'k3s', 'rke2'],
    fact: fact(
      'https://kubernetes.io/docs/concepts/architecture/nodes/',
      'A silent node becomes NotReady after --node-monitor-grace-period (50 s, or 40 s before Kubernetes 1.32). Its pods are evicted 300 s later, unless they have a shorter tolerationSeconds for node.kubernetes.io/unreachable.',
    ),
  },
  {
    names: ['operator', 'operators', 'kubernetes-controller', 'k8s-controller'],
    unless: ['manager'],
    fact: fact(
      'https://github.com/kubernetes-sigs/controller-runtime/blob/main/pkg/manager/manager.go',
      'In controller-runtime, LeaseDuration defaults to 15 s, RenewDeadline to 10 s and RetryPeriod to 2 s.',
    ),
    model: KUBERNETES_OPERATOR,
  },
];
