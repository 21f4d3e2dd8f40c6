import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide } from '../timeout-guide.ts';

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    words: ['atlas'],
    fact: fact(
      'https://www.mongodb.com/docs/manual/reference/command/replSetReconfig/',
      'Atlas does not support replSetReconfig, which changes the election timeout.',
    ),
  },
  {
    words: ['driver', 'drivers', 'client', 'clients'],
    names: ['pymongo', 'mongoose', 'serverselectiontimeout', 'serverselectiontimeoutms'],
    fact: fact(
      'https://github.com/mongodb/specifications/blob/master/source/server-selection/server-selection.md',
      'During an election, a MongoDB driver waits up to serverSelectionTimeoutMS (30 s) for a primary.',
    ),
  },
];
