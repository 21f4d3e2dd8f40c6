/** All workflow definition targets. The default is the first target that supports the pattern. */
import { BPMN } from './bpmn.ts';
import type { DefinitionTarget } from './definition.ts';
import { POSTGRESQL } from './postgresql.ts';
import { PREPARED_TRANSACTIONS } from './prepared-transactions.ts';
import { SERVERLESS_WORKFLOW } from './serverless-workflow.ts';
import { STEP_FUNCTIONS } from './step-functions.ts';
import { TEMPORAL } from './temporal.ts';

export const DEFINITION_TARGETS: readonly DefinitionTarget[] = [
  POSTGRESQL,
  PREPARED_TRANSACTIONS,
  STEP_FUNCTIONS,
  TEMPORAL,
  BPMN,
  SERVERLESS_WORKFLOW,
];
