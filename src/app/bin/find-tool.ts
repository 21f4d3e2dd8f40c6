/**
 * Resolves a tool by name in a worker thread. The bundle loads each tool separately, since loading all tools takes
 * longer than most calls; see `scripts/build/precomputed-tools.ts`.
 */
import { registry } from '../../../tools/index.ts';
import type { FindTool } from '../../runtime/runs/tool-worker.ts';

export const findTool: FindTool = (name) => registry.find(name);
