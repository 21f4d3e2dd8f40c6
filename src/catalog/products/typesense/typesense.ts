import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { majorityRules } from '../voting.ts';

const SOURCE = 'https://typesense.org/docs/guide/high-availability.html';

export const typesense: Product = {
  title: 'Typesense',
  replication: {
    settings: [],
    rules: majorityRules,
    protocol: 'raft',
    readBehavior: fact(
      SOURCE,
      'Writes go through the Raft leader. The node that receives a read serves it, and may lag.',
    ),
    facts: [fact(SOURCE, 'Typesense replicates all data to every node with Raft, and needs a majority.')],
  },
};
