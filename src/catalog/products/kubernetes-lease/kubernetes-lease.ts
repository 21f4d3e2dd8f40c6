import type { Product } from '../product.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { timeoutGuides } from './timeout-guides.ts';

export const kubernetesLease: Product = {
  title: 'Kubernetes leader election',
  aliases: [
    'kubernetes',
    'k8s',
    'k8s-lease',
    'kubernetes-leader-election',
    'k8s-leader-election',
    'kubernetes-operator-leader-election',
    'controller-runtime',
    'kubebuilder',
    'operator-sdk',
    'client-go',
    'kube-controller-manager',
    'kube-scheduler',
  ],
  elections,
  log,
  qualifiers: { all: 'controller controllers manager' },
  timeoutGuides,
};
