/** Runs the parts of a topic that `--parts` selects, and collects their figures and checks. */
import { select } from './applications.ts';
import type { Check, Comparison, Options } from './topic.ts';

interface Reporter {
  readonly options: Options;
  readonly note: (line: string) => void;
}

export async function runParts<Bench extends Reporter>(
  parts: Readonly<
    Record<string, (bench: Bench & { record: (label: string, figures: string) => void }) => Promise<Check[]>>
  >,
  bench: Bench,
): Promise<Comparison> {
  const context: Record<string, string> = {};
  const checks: Check[] = [];
  const record = (label: string, figures: string): void => {
    context[label] = figures;
    bench.note(`${label}: ${figures}`);
  };
  for (const part of select(bench.options, 'parts', Object.keys(parts)))
    checks.push(...(await parts[part]!({ ...bench, record })));
  return { rows: [], context, checks };
}
