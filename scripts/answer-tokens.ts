/**
 * `npm run answer-tokens [-- TOOL…]`: prints the size of the tool list and of each tool's results in every response
 * format, in GPT-4o tokens. It uses the calls in `evals/cases`, so that the figures reflect realistic questions.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import { createOfflineArm } from '../src/app/evals/arms/offline-arm.ts';
import type { EvalCase } from '../src/app/evals/cases/eval-case.ts';
import { readCases } from '../src/app/evals/cases/read-cases.ts';
import { describeTools } from '../src/app/mcp/tool-requests.ts';
import { createTextFiles } from '../src/runtime/files/text-files.ts';
import { withoutPrograms } from '../src/runtime/registry/tool-groups.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../src/runtime/threads/in-process-executor.ts';
import { registry } from '../tools/index.ts';

const FORMATS = ['brief', 'concise', 'detailed'] as const;
const selectedTools = process.argv.slice(2);

const directory = mkdtempSync(join(tmpdir(), 'quorate-tokens-'));
const executor = createInProcessExecutor({
  registry,
  runs: createMemoryRunStore(),
  files: createTextFiles([directory]),
  nowMs: () => performance.now(),
});
const arm = createOfflineArm(executor, 'tokens');
const lengths = new Map<string, number[]>();

for (const each of readCases('evals/cases')) {
  for (const [name, text] of Object.entries(each.files)) writeFileSync(join(directory, name), text);
  for (const format of FORMATS) await measure(each, format);
}
rmSync(directory, { recursive: true });

const listed = describeTools(withoutPrograms(registry));
process.stdout.write('| tool definition | tokens |\n| --- | --: |\n');
for (const tool of listed) process.stdout.write(`| \`${tool.name}\` | ${countTokens(JSON.stringify(tool))} |\n`);
process.stdout.write(`| tools/list | ${countTokens(JSON.stringify({ tools: listed }))} |\n`);
process.stdout.write(`| with every tool | ${countTokens(JSON.stringify({ tools: describeTools(registry) }))} |\n\n`);
process.stdout.write('| tool | format | results | median | longest |\n| --- | --- | --: | --: | --: |\n');
for (const [name, all] of [...lengths].sort(([a], [b]) => (a < b ? -1 : 1))) {
  process.stdout.write(`| ${name} | ${all.length} | ${median(all)} | ${Math.max(...all)} |\n`);
}
for (const format of FORMATS) {
  const all = [...lengths].flatMap(([name, each]) => (name.endsWith(`| ${format}`) ? each : []));
  process.stdout.write(`| all | ${format} | ${all.length} | ${median(all)} | ${Math.max(...all)} |\n`);
}

function median(values: readonly number[]): number | undefined {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

async function measure(each: EvalCase, format: (typeof FORMATS)[number]): Promise<void> {
  const calls = each.calls
    .filter(({ tool }) => selectedTools.length === 0 || selectedTools.includes(tool))
    .map((call) => ({ ...call, input: { ...call.input, response_format: format } }));
  const signal = new AbortController().signal;
  for (const step of (await arm.answer({ ...each, calls }, { directory, signal })).steps) {
    if (!('tool' in step)) continue;
    const name = `\`${step.tool}\` | ${format}`;
    lengths.set(name, [...(lengths.get(name) ?? []), countTokens(JSON.stringify(step.output))]);
  }
}
