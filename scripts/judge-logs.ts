/**
 * npx tsx scripts/judge-logs.ts [FOLDER …] [-v]: how often the log interpreter is right, leaves it open, or is
 * sure of something wrong.
 *
 * It reads the project's own runs, and incidents in the folders: each is a folder with logs and `truth.json`, or an
 * excerpt in one JSON file. Where a folder has a name that ends in `real`, and for the own runs, the cuts of
 * `src/engines/logs/testdata/cuts.ts` are judged too. Labels of lines in `events.json` say which lines must be among the key
 * lines. With `-v` every miss is named.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import type { Interpretation } from '../src/engines/logs/diagnose.ts';
import { allCuts, judge, type KnownIncident, type LogText, readAll } from '../src/engines/logs/testdata/cuts.ts';
import { readRuns } from '../src/engines/logs/testdata/runs.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { briefAnswer } from '../src/runtime/registry/brief-answer.ts';
import { chooseKeyLines } from '../tools/interpret-logs/key-line-rows.ts';
import { logRequestSchema } from '../tools/interpret-logs/schema.ts';
import { interpretLogs } from '../tools/interpret-logs/tool.ts';

interface Labelled extends KnownIncident {
  /** Places of lines, `name:line`, one of which must be a key line for each expected event. */
  readonly expected: readonly (readonly string[])[];
}

const args = process.argv.slice(2);
const isVerbose = args.includes('-v');
const folders = args.filter((arg) => !arg.startsWith('-'));
const SHORT_LINES = 100;

const counts = new Map<string, Map<string, number>>();
const tokens = new Map<string, number[]>();

for (const known of readRuns()) await measure('own runs', { ...known, expected: [] }, true);
for (const folder of folders) {
  const set = basename(folder);
  for (const known of incidentsIn(folder)) await measure(set, known, set.endsWith('real'));
}
for (const [name, each] of counts) {
  const told = [...each].map(([verdict, count]) => `${verdict} ${count}`).join(', ');
  process.stdout.write(`${name.padEnd(44)} ${told}\n`);
}
for (const [name, all] of tokens) {
  const sorted = [...all].sort((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)];
  process.stdout.write(`${name.padEnd(44)} median ${median}, longest ${sorted.at(-1)}\n`);
}

async function measure(set: string, known: Labelled, hasCuts: boolean): Promise<void> {
  const whole = readAll({ name: 'whole', logs: known.logs });
  tell(set, 'whole', whole, known);
  const keyLines = new Set(chooseKeyLines(whole).map(({ source, line }) => `${known.logs[source]?.name}:${line}`));
  for (const places of known.expected) {
    const isShown = places.some((place) => keyLines.has(place));
    note(`${set} | expected lines`, isShown ? 'shown' : 'missing');
  }
  const lines = known.logs.reduce((sum, { text }) => sum + text.split('\n').length, 0);
  const size = `${set} | tokens of a brief answer${lines < SHORT_LINES ? ' to a short log' : ''}`;
  tokens.set(size, [...(tokens.get(size) ?? []), await briefTokens(known.logs)]);
  if (!hasCuts || known.accept.includes('healthy')) return;
  for (const cut of allCuts(known, whole)) tell(set, cut.name, readAll(cut), known);
}

function tell(set: string, cut: string, answer: Interpretation, { name, accept }: KnownIncident): void {
  const verdict = judge(answer, accept);
  const [first] = answer.findings;
  const isSure = first?.certainty !== 'possible';
  note(`${set} | ${cut}`, verdict === 'right' ? `right${isSure ? ' and sure' : ''}` : verdict);
  if (isVerbose && verdict !== 'right')
    process.stdout.write(
      `${verdict} ${set} | ${cut} | ${name} (${accept.join(', ')}): ${first?.mode} ${first?.cause}\n`,
    );
}

function note(name: string, verdict: string): void {
  const each = counts.get(name) ?? new Map<string, number>();
  counts.set(name, each.set(verdict, (each.get(verdict) ?? 0) + 1));
}

async function briefTokens(logs: readonly LogText[]): Promise<number> {
  const input = logRequestSchema.parse({ logs: logs.map(({ name, text }) => ({ node: name, text })) });
  const noFile = (): never => {
    throw new Error('no file is read');
  };
  const context = { budget: stepBudget(1e9), progress: () => undefined, files: { list: noFile, read: noFile } };
  const answer = { ...(await interpretLogs.run(input, context as never)), reproduce: '' };
  return countTokens(JSON.stringify(briefAnswer(interpretLogs, input, answer)));
}

function incidentsIn(folder: string): readonly Labelled[] {
  return readdirSync(folder).flatMap((name): readonly Labelled[] => {
    const path = join(folder, name);
    if (name.endsWith('.json')) return [excerptIn(path)];
    const files = statSync(path).isDirectory() ? readdirSync(path) : [];
    if (!files.includes('truth.json')) return [];
    const truth = JSON.parse(readFileSync(join(path, 'truth.json'), 'utf8'));
    const logs = files
      .filter((file) => !file.endsWith('.json') && statSync(join(path, file)).isFile())
      .map((file) => ({ name: basename(file, '.log'), text: readFileSync(join(path, file), 'utf8').trimEnd() }));
    const accept: string[] = truth.accept ?? truth.diagnosis.accept;
    return logs.length === 0 ? [] : [{ name, accept, logs, expected: expectedIn(path, files, truth.expected_events) }];
  });
}

interface LineLabel {
  readonly type: string;
  readonly file: string;
  readonly line: number;
}

function expectedIn(path: string, files: readonly string[], events: readonly Record<string, string>[] = []) {
  if (!files.includes('events.json')) return [];
  const labels: readonly LineLabel[] = JSON.parse(readFileSync(join(path, 'events.json'), 'utf8')).events;
  return events
    .filter(({ evidence }) => evidence === 'line')
    .map(({ type }) => labels.filter((label) => label.type === type))
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(({ file, line }) => `${basename(file, '.log')}:${line}`));
}

function excerptIn(path: string): Labelled {
  const { id, diagnosis, raw, files } = JSON.parse(readFileSync(path, 'utf8'));
  const logs = (files ?? [{ name: 'log', raw }]).map((file: { readonly name: string; readonly raw: string }) => ({
    name: file.name,
    text: file.raw.trimEnd(),
  }));
  return { name: id, accept: diagnosis.accept, logs, expected: [] };
}
