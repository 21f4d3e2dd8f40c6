/** Generates a picture for the manual: the diagram that `analyze_quorum` returns for etcd in two sites. */
import { invariant } from '../../src/kernel/invariant.ts';
import type { ToolExecutor } from '../../src/runtime/threads/tool-executor.ts';
import type { GeneratedFile } from './generated-file.ts';

const INPUT = { system: 'etcd', sites: { paris: 3, rome: 2 }, survive: ['zone'] };

export async function generateClusterPicture(executor: ToolExecutor): Promise<GeneratedFile> {
  const outcome = await executor.call('analyze_quorum', { ...INPUT, include: ['cluster_svg'] });
  const svg = outcome.ok ? outcome.value.cluster_svg : undefined;
  invariant(typeof svg === 'string' && svg.trimEnd().endsWith('</svg>'), 'analyze_quorum returns the whole diagram');
  return { path: 'docs/diagrams/etcd-two-sites.svg', content: svg };
}
