/** All tools, in the order in which they are listed. */
import { type AnyTool, createRegistry } from '../src/runtime/registry/tool-registry.ts';
import { analyzeConsistency } from './analyze-consistency/tool.ts';
import { analyzeQuorum } from './analyze-quorum/tool.ts';
import { auditCluster } from './audit-cluster/tool.ts';
import { checkHistory } from './check-history/tool.ts';
import { checkModel } from './check-model/tool.ts';
import { checkSpecification } from './check-specification/tool.ts';
import { generateRetryConfigTool } from './generate-retry-config/tool.ts';
import { interpretLogs } from './interpret-logs/tool.ts';
import { planPartitions } from './plan-partitions/tool.ts';
import { planRecovery } from './plan-recovery/tool.ts';
import { planTransaction } from './plan-transaction/tool.ts';
import { prepareHandoff } from './prepare-handoff/tool.ts';
import { readRun } from './read-run/tool.ts';
import { resolveConflict } from './resolve-conflict/tool.ts';
import { reviewSolutionTool } from './review-solution/tool.ts';
import { runSimulation } from './run-simulation/tool.ts';
import { solveProblem } from './solve-problem/tool.ts';
import { testImplementation } from './test-implementation/tool.ts';
import { testService } from './test-service/tool.ts';
import { tuneTimeouts } from './tune-timeouts/tool.ts';

export const registry = createRegistry<AnyTool>([
  analyzeQuorum,
  auditCluster,
  analyzeConsistency,
  runSimulation,
  checkModel,
  checkSpecification,
  checkHistory,
  interpretLogs,
  generateRetryConfigTool,
  tuneTimeouts,
  resolveConflict,
  planPartitions,
  planTransaction,
  planRecovery,
  solveProblem,
  reviewSolutionTool,
  prepareHandoff,
  testImplementation,
  testService,
  readRun,
]);
