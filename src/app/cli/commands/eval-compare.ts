/**
 * `quorate eval compare`: compares two runs, or two arms of one, on the questions that both answered.
 */
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { modelId } from '../../agent/models.ts';
import { armWithModel, type EvalResult, readResults } from '../../evals/result-store.ts';
import { armsOf, compareResults } from '../../evals/summary.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { renderComparison } from '../render/eval-outcome.ts';
import { pageFor } from '../render/page.ts';
import { withoutControls } from '../render/wrap.ts';
import type { Terminal } from '../terminal.ts';

export function addCompareCommand(command: Command, { terminal }: CliContext): void {
  addCommand(command, 'compare', {
    summary: 'compare two result files, or two arms, question by question',
    examples: [
      ['quorate eval compare before.jsonl after.jsonl', 'did a change help?'],
      ["quorate eval compare 'all.jsonl#model' 'all.jsonl#model+tools'", 'do the tools help?'],
      ["quorate eval compare 'all.jsonl#model@sonnet' 'all.jsonl#model@haiku'", 'which model is better?'],
    ],
  })
    .argument('<a>', 'a file written by --results; file#arm selects one arm, and file#arm@model one of its models')
    .argument('<b>', 'the file to compare it with')
    .action((a: string, b: string) => {
      const resultSets = [a, b].map((name) => ({ name, results: resultsOf(name, terminal) }));
      const comparison = compareResults(resultSets[0]?.results ?? [], resultSets[1]?.results ?? []);
      terminal.out.write(renderComparison(resultSets, comparison, pageFor(terminal.out, terminal.environment)));
    });
}

function resultsOf(name: string, { err }: Terminal): EvalResult[] {
  // The id of a model may contain a slash.
  const [, path = name, arm] = name.match(/^(.*?)(?:#([^#/@]*(?:@[^#]*)?))?$/) ?? [];
  const withModelId = arm?.replace(/(?<=@).*/, modelId);
  const all = readResults(path);
  const chosen = arm === undefined ? all : all.filter((each) => each.arm === arm || armWithModel(each) === withModelId);
  const selectors = (results: readonly EvalResult[]): string =>
    [...new Set(results.map((each) => `${path}#${armWithModel(each)}`))].join(', ');
  if (armsOf(chosen).length !== 1) {
    return fail('input/invalid', {
      message: chosen.length === 0 ? 'there are no such results' : 'the file has results of several arms',
      received: JSON.stringify(name),
      expected: all.length === 0 ? 'a file with results' : `one of ${selectors(all)}`,
      nextStep: 'Select one arm with #, or write results with quorate eval --results FILE.',
    });
  }
  const withModels = chosen.filter(({ model }) => model !== undefined);
  if (new Set(withModels.map(({ model }) => model)).size > 1) {
    const warning = `${name} has several models, and only the last answer to each question counts. Select one of ${selectors(withModels)}.`;
    err.write(`Warning: ${withoutControls(warning)}\n`);
  }
  // After an upgrade, a file can hold the results of two versions for one question. The later one counts.
  return [...new Map(chosen.map((each) => [JSON.stringify([each.case, each.repeat]), each])).values()];
}
