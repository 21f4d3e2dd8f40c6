import type { RunbookLibrary } from '../../engines/recovery/runbook.ts';
import { FAILURE_MODE_SCENARIOS } from '../knowledge/failure-mode-scenarios.ts';
import { systemNamed, systemsWith } from './catalogue.ts';

export const RUNBOOK_LIBRARY: RunbookLibrary = {
  products: systemsWith('recovery'),
  generic: systemNamed('generic', 'recovery'),
  failureModeScenarios: FAILURE_MODE_SCENARIOS,
  resolveProduct: (name) => systemNamed(name, 'recovery'),
};
