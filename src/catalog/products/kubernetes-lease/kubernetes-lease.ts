import type { Product } from '../product.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';

export const kubernetesLease: Product = {
  title: 'Kubernetes leader election',
  aliases: ['kubernetes', 'k8s'],
  elections,
  log,
};
