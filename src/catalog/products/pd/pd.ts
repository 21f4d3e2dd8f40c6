import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { log } from './log.ts';

export const pd: Product = {
  title: 'PD',
  aliases: ['placement-driver', 'tidb-pd'],
  recovery: RUNBOOKS.pd,
  log,
};
