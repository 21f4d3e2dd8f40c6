/** Generates a picture for the manual: the diagram that `check_model` returns for a Raft that forgets its vote. */
import { invariant } from '../../src/kernel/invariant.ts';
import type { ToolExecutor } from '../../src/runtime/threads/tool-executor.ts';
import type { GeneratedFile } from './generated-file.ts';

const INPUT = { protocol: 'raft', variant: 'forgets-vote', bounds: { max_term: 1 }, faults: { crashes: 1 } };

export async function generateRaftPicture(executor: ToolExecutor): Promise<GeneratedFile> {
  const outcome = await executor.call('check_model', { ...INPUT, include: ['timeline_svg'], response_format: 'brief' });
  const svg = outcome.ok ? outcome.value.timeline_svg : undefined;
  invariant(typeof svg === 'string' && svg.trimEnd().endsWith('</svg>'), 'check_model returns the whole diagram');
  return { path: 'docs/diagrams/two-leaders.svg', content: svg };
}
