/** Generates a picture for the README: the timeline that `interpret_logs` draws from the logs of a real Patroni cluster. */
import { loadLogs } from '../../bench/outages/recordings.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import type { ToolExecutor } from '../../src/runtime/threads/tool-executor.ts';
import type { GeneratedFile } from './generated-file.ts';

/** The second fault of the recording begins after this time. */
const UNTIL = '10:49:00';

export async function generateOutagePicture(executor: ToolExecutor): Promise<GeneratedFile> {
  const files = Object.entries(loadLogs('set1', 'patroni-async'));
  const logs = files.map(([name, text]) => ({ node: name.replace(/\.log$/, ''), text }));
  // A brief result leaves room for the whole picture.
  const input = { logs, until: UNTIL, include: ['timeline_svg'], response_format: 'brief' };
  const outcome = await executor.call('interpret_logs', input);
  const svg = outcome.ok ? outcome.value.timeline_svg : undefined;
  invariant(typeof svg === 'string' && svg.trimEnd().endsWith('</svg>'), 'interpret_logs returns the whole diagram');
  return { path: 'docs/diagrams/patroni-outage.svg', content: svg };
}
