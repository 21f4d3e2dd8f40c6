/**
 * The tool that a call in a thread asks for. In the bundle it is loaded alone, since loading all of them takes longer
 * than most calls; see `scripts/build/ready-tools.ts`.
 */
import { registry } from '../../../tools/index.ts';
import type { FindTool } from '../../runtime/runs/tool-worker.ts';

export const findTool: FindTool = (name) => registry.find(name);
