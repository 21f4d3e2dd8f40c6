import type { RunbookLibrary } from '../../engines/recovery/runbook.ts';
import { FAILURE_MODE_SCENARIOS } from '../knowledge/failure-mode-scenarios.ts';
import { productById, productsWith, resolveProduct } from './catalog.ts';

export const RUNBOOK_LIBRARY: RunbookLibrary = {
  products: productsWith('recovery'),
  generic: resolveProduct('generic', 'recovery'),
  failureModeScenarios: FAILURE_MODE_SCENARIOS,
  executions: productsWith('recovery').flatMap(({ id }) =>
    (productById(id).runbookScope?.executions ?? []).map((execution) => ({ ...execution, product: id })),
  ),
  resolveProduct: (name) => resolveProduct(name, 'recovery'),
};
