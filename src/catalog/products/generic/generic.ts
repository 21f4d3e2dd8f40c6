import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';

export const generic: Product = {
  title: 'any replicated system',
  aliases: ['general', 'any', 'other', 'custom', 'paxos'],
  recovery: RUNBOOKS.generic,
  alsoFor: { recovery: ['raft'] },
};
