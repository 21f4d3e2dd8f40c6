import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';

export const dockerSwarm: Product = {
  title: 'Docker Swarm',
  aliases: ['swarm', 'docker'],
  recovery: RUNBOOKS['docker-swarm'],
};
