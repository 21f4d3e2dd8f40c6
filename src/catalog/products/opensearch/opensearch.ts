import { runbookScope } from '../elasticsearch/runbook-scope.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';

export const opensearch: Product = {
  title: 'OpenSearch',
  aliases: ['open-search', 'opendistro'],
  versions: ['1.0', '1.3', '2.0', '2.19', '3.0', '3.5'],
  recovery: RUNBOOKS.opensearch,
  qualifiers: {
    all: 'elasticsearch opensearch master masters master-eligible cluster-manager quorum replica replicas',
  },
  runbookScope,
};
