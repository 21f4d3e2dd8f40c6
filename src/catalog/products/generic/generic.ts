import { RUNBOOKS } from '../runbooks.generated.ts';
import type { Product } from '../system.ts';

export const generic: Product = {
  title: 'any replicated system',
  aliases: ['general', 'any', 'other', 'custom', 'paxos'],
  recovery: RUNBOOKS.generic,
  alsoFor: { recovery: ['raft'] },
};
