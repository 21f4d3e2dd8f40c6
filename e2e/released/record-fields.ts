/**
 * npx tsx e2e/released/record-fields.ts COMMIT PROGRAM: sends the calls in `calls.jsonl` to PROGRAM, the
 * `dist/quorate.mjs` of that release, and writes the fields of the results to `COMMIT/fields.yaml`.
 */
import { writeFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { groupBy } from '../../src/kernel/group-by.ts';
import { startServer } from './call-server.ts';
import { type Call, encodePaths, FORMATS, readCalls, type ToolFields } from './fields.ts';

const [release, program] = process.argv.slice(2);
if (program === undefined) throw new Error('usage: npx tsx e2e/released/record-fields.ts COMMIT PROGRAM');

const tools: Record<string, ToolFields> = {};
const server = await startServer(program);
for (const [tool, calls] of groupBy(readCalls(), ({ call }) => call)) tools[tool] = await recordTool(calls);
await server.close();
writeFileSync(new URL(`${release}/fields.yaml`, import.meta.url), stringify(tools, { lineWidth: 0 }));

async function recordTool(calls: readonly Call[]): Promise<ToolFields> {
  const recorded = new Map<string, string[][]>();
  for (const call of calls) {
    const byFormat: string[][] = [];
    for (const format of FORMATS) byFormat.push(await server.pathsOfCall(call, format));
    if (byFormat.some(({ length }) => length > 0)) recorded.set(call.id, byFormat);
  }
  const paths = [...new Set([...recorded.values()].flat(2))];
  const entries = [...recorded].map(([id, byFormat]) => [
    id,
    byFormat.map((each) => encodePaths(each, paths)).join(' '),
  ]);
  return { paths, calls: Object.fromEntries(entries) };
}
