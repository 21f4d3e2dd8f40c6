/** Generates pictures for the manual: the diagrams that `analyze_quorum` returns for etcd in two sites, and for a move. */
import { invariant } from '../../src/kernel/invariant.ts';
import type { ToolExecutor } from '../../src/runtime/threads/tool-executor.ts';
import type { GeneratedFile } from './generated-file.ts';

const [FROM, TO] = [
  ['a1', 'b1', 'c1'],
  ['a2', 'b2', 'c2'],
];

const INPUTS = {
  'etcd-two-sites': { sites: { paris: 3, rome: 2 } },
  'etcd-move': {
    nodes: [...FROM, ...TO].map((id, at) => ({ id, zone: id[0], ...(at === 0 && { role: 'leader' }) })),
    membership_change: { from: FROM, to: TO },
  },
};

export function generateClusterPictures(executor: ToolExecutor): Promise<GeneratedFile[]> {
  return Array.fromAsync(Object.entries(INPUTS), async ([name, input]) => {
    const outcome = await executor.call('analyze_quorum', {
      system: 'etcd',
      ...input,
      survive: ['zone'],
      include: ['cluster_svg'],
    });
    const svg = outcome.ok ? outcome.value.cluster_svg : undefined;
    invariant(typeof svg === 'string' && svg.trimEnd().endsWith('</svg>'), 'analyze_quorum returns the whole diagram');
    return { path: `docs/diagrams/${name}.svg`, content: svg };
  });
}
