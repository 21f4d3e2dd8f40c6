import { RUNBOOKS } from '../runbooks.generated.ts';
import type { Product } from '../system.ts';
import { log } from './log.ts';

export const pd: Product = {
  title: 'PD',
  aliases: ['placement-driver', 'tidb-pd'],
  recovery: RUNBOOKS.pd,
  log,
};
