import { RUNBOOKS } from '../runbooks.generated.ts';
import type { System } from '../system.ts';
import { log } from './log.ts';

export const pd: System = {
  title: 'PD',
  aliases: ['placement-driver', 'tidb-pd'],
  recovery: RUNBOOKS.pd,
  log,
};
