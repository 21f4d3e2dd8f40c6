/** `quorate eval list` and `quorate eval generate`: list the questions, and generate new questions of any size. */
import { join } from 'node:path';
import type { Command } from 'commander';
import { createDirectory } from '../../../runtime/files/create-directory.ts';
import { failOnWrite } from '../../../runtime/files/write-failure.ts';
import { readCases } from '../../evals/cases/read-cases.ts';
import { writeCaseFile } from '../../evals/cases/write-case-file.ts';
import { FAMILIES, generateCase } from '../../evals/families/catalog.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { shippedPath } from '../input/shipped-path.ts';
import { parseInteger } from './parse-integer.ts';

export const CASES = 'evals/cases';

interface GenerateFlags {
  readonly size: string;
  readonly seed: string;
  readonly out?: string;
}

export function addGenerateCommand(command: Command, { terminal }: CliContext): void {
  const families = FAMILIES.map(({ name, unit }) => `${name} (${unit})`).join(', ');
  addCommand(command, 'generate', {
    summary: 'generate a question of any size, with its answer',
    examples: [['quorate eval generate cluster-incident --size 10000 --seed 7 --out incident', 'logs to investigate']],
  })
    .argument('<family>', families)
    .option('--size <count>', 'size, in the unit of the family', '100')
    .option('--seed <number>', 'a different seed gives a different question', '0')
    .option('-o, --out <folder>', 'write the question, its answer and its files to this folder')
    .action(async (family: string, { size, seed, out }: GenerateFlags) => {
      const request = { family, size: parseInteger('--size', size), seed: parseInteger('--seed', seed, { min: 0 }) };
      const { question, answer, files } = generateCase(request);
      if (out === undefined) {
        const missing = Object.keys(files).length === 0 ? '' : `\nUse --out FOLDER to write its files.\n`;
        terminal.out.write(`${question}\n\n${JSON.stringify(answer)}\n${missing}`);
        return;
      }
      const texts = {
        'question.txt': `${question}\n`,
        'answer.json': `${JSON.stringify(answer, null, 2)}\n`,
        ...files,
      };
      await createDirectory(out, 0o777).catch((error: unknown) => failOnWrite(out, error));
      for (const [name, text] of Object.entries(texts)) writeCaseFile(join(out, name), text);
      const paths = Object.keys(texts).map((name) => `${join(out, name)}\n`);
      terminal.out.write(paths.join(''));
    });
}

export function addListCommand(command: Command, { terminal }: CliContext): void {
  addCommand(command, 'list', {
    summary: 'list all cases: topic, id, and the tools that answer them',
  })
    .option('--cases <folder>', 'folder of YAML case files', CASES)
    .action(({ cases }: { readonly cases: string }) => {
      for (const { topic, id, calls, notCovered } of readCases(shippedPath(cases), { listed: true })) {
        const tools = [...new Set(calls.map(({ tool }) => tool))].join(', ');
        terminal.out.write(`${topic}  ${id}  ${notCovered === undefined ? tools : `– ${notCovered}`}\n`);
      }
    });
}
