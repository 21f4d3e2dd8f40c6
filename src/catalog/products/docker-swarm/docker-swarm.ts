import { RUNBOOKS } from '../runbooks.generated.ts';
import type { Product } from '../system.ts';

export const dockerSwarm: Product = {
  title: 'Docker Swarm',
  aliases: ['swarm', 'docker'],
  recovery: RUNBOOKS['docker-swarm'],
};
