/**
 * `quorate eval compare`: compares two runs, or two arms of one, on the questions that both answered.
 */
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { type EvalResult, readResults } from '../../evals/result-store.ts';
import { armsOf, compareResults } from '../../evals/summary.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { renderComparison } from '../render/eval-outcome.ts';
import { pageFor } from '../render/page.ts';

export function addCompareCommand(command: Command, { terminal }: CliContext): void {
  addCommand(command, 'compare', {
    summary: 'compare two result files, or two arms, question by question',
    examples: [
      ['quorate eval compare before.jsonl after.jsonl', 'did a change help?'],
      ["quorate eval compare 'all.jsonl#model' 'all.jsonl#model+tools'", 'do the tools help?'],
    ],
  })
    .argument('<a>', 'a file written by --results; file#arm selects one arm')
    .argument('<b>', 'the file to compare it with')
    .action((a: string, b: string) => {
      const resultSets = [a, b].map((name) => ({ name, results: resultsOf(name) }));
      const comparison = compareResults(resultSets[0]?.results ?? [], resultSets[1]?.results ?? []);
      terminal.out.write(renderComparison(resultSets, comparison, pageFor(terminal.out, terminal.environment)));
    });
}

function resultsOf(name: string): EvalResult[] {
  const [, path = name, arm] = name.match(/^(.*?)(?:#([^#/]*))?$/) ?? [];
  // After an upgrade, a file can hold the results of two versions for one question. The later one counts.
  const latest = new Map(readResults(path).map((each) => [JSON.stringify([each.arm, each.case, each.repeat]), each]));
  const results = [...latest.values()];
  const arms = armsOf(results);
  const chosen = arm === undefined ? results : results.filter((result) => result.arm === arm);
  if (chosen.length > 0 && (arm !== undefined || arms.length === 1)) return chosen;
  return fail('input/invalid', {
    message: chosen.length === 0 ? 'there are no such results' : 'the file has results of several arms',
    received: JSON.stringify(name),
    expected: arms.length === 0 ? 'a file with results' : `one of ${arms.map((each) => `${path}#${each}`).join(', ')}`,
    nextStep: 'Select one arm with #, or write results with quorate eval --results FILE.',
  });
}
