import { RUNBOOKS } from '../runbooks.generated.ts';
import type { System } from '../system.ts';

export const dockerSwarm: System = {
  title: 'Docker Swarm',
  aliases: ['swarm', 'docker'],
  recovery: RUNBOOKS['docker-swarm'],
};
