import { RUNBOOKS } from '../runbooks.generated.ts';
import type { System } from '../system.ts';

export const generic: System = {
  title: 'any replicated system',
  aliases: ['general', 'any', 'other', 'custom', 'paxos'],
  recovery: RUNBOOKS.generic,
  alsoFor: { recovery: ['raft'] },
};
