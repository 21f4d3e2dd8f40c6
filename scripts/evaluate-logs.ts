/**
 * `node scripts/evaluate-logs.ts [FOLDER…] [-v]`: counts correct, inconclusive and confidently wrong diagnoses of
 * the log interpreter.
 *
 * It reads the incidents in the test data and in the given folders. An incident is a folder with logs and `truth.json`,
 * or an excerpt in one JSON file. For the test data and for folders whose name ends in `real`, it also evaluates
 * degraded variants of the logs (a reworded message, a missing node, a shifted clock). `events.json` labels the lines
 * that the brief answer should quote. `-v` prints every miss.
 *
 * The script also passes the logs of each correct diagnosis by path, and measures the brief answer: its tokens,
 * whether it quotes the proof (see `quotesProof`), and whether it quotes one of the labeled lines.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import type { Interpretation } from '../src/engines/logs/report/report.ts';
import { isEvent } from '../src/engines/logs/table/timeline/incident.ts';
import {
  allMutations,
  diagnoseMutation,
  gradeDiagnosis,
  type KnownIncident,
  type LogText,
} from '../src/engines/logs/testdata/mutations.ts';
import { readRuns } from '../src/engines/logs/testdata/runs.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { createTextFiles } from '../src/runtime/files/text-files.ts';
import { toBriefResult } from '../src/runtime/registry/brief-result.ts';
import { type LogReport, logRequestSchema } from '../tools/interpret-logs/schema.ts';
import { interpretLogs } from '../tools/interpret-logs/tool.ts';

interface LabeledIncident extends KnownIncident {
  /** For each expected event, the locations (`name:line`) of which at least one should be quoted. */
  readonly expected: readonly (readonly string[])[];
}

const args = process.argv.slice(2);
const isVerbose = args.includes('-v');
const folders = args.filter((arg) => !arg.startsWith('-'));

const counts = new Map<string, Map<string, number>>();
const tokens = new Map<string, number[]>();

for (const incident of readRuns()) await measure('test data', { ...incident, expected: [] }, true);
for (const folder of folders) {
  const set = basename(folder);
  for (const incident of incidentsIn(folder)) await measure(set, incident, set.endsWith('real'));
}
for (const [name, each] of counts) {
  const summary = [...each].map(([verdict, count]) => `${verdict} ${count}`).join(', ');
  process.stdout.write(`${name.padEnd(44)} ${summary}\n`);
}
for (const [name, all] of tokens) {
  const sorted = [...all].sort((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)];
  process.stdout.write(`${name.padEnd(44)} median ${median}, longest ${sorted.at(-1)}\n`);
}

async function measure(set: string, incident: LabeledIncident, includeDegraded: boolean): Promise<void> {
  const complete = diagnoseMutation({ name: 'whole', logs: incident.logs });
  recordDiagnosis(set, 'whole', complete, incident);
  if (gradeDiagnosis(complete, incident.accept) === 'right') await measureBrief(set, incident, complete);
  if (!includeDegraded || incident.accept.includes('healthy')) return;
  for (const cut of allMutations(incident, complete)) recordDiagnosis(set, cut.name, diagnoseMutation(cut), incident);
}

function recordDiagnosis(set: string, variant: string, result: Interpretation, { name, accept }: KnownIncident): void {
  const verdict = gradeDiagnosis(result, accept);
  const [first] = result.findings;
  const isCertain = first?.certainty !== 'possible';
  increment(`${set} | ${variant}`, verdict === 'right' ? `right${isCertain ? ' and certain' : ''}` : verdict);
  if (isVerbose && verdict !== 'right')
    process.stdout.write(
      `${verdict} ${set} | ${variant} | ${name} (${accept.join(', ')}): ${first?.mode} ${first?.cause}\n`,
    );
}

function increment(name: string, verdict: string): void {
  const each = counts.get(name) ?? new Map<string, number>();
  counts.set(name, each.set(verdict, (each.get(verdict) ?? 0) + 1));
}

async function measureBrief(set: string, incident: LabeledIncident, complete: Interpretation): Promise<void> {
  const [first] = complete.findings;
  if (first === undefined || first.mode === 'healthy') return;
  const brief = await briefAnswer(incident.logs);
  const isQuoted = quotesProof(brief, incident, complete);
  if (isVerbose && !isQuoted) process.stdout.write(`proof not quoted ${set} | ${incident.name}\n`);
  for (const name of [set, 'all']) {
    increment(`${name} | proof in the brief answer`, isQuoted ? 'quoted' : 'missing');
    const size = `${name} | tokens of the brief answer`;
    tokens.set(size, [...(tokens.get(size) ?? []), countTokens(JSON.stringify(brief))]);
  }
  if (incident.expected.length === 0) return;
  const quoted = [
    ...brief.findings.flatMap(({ evidence }) => evidence).map(({ source, line }) => `${basename(source)}:${line}`),
    ...(brief.digest ?? []).map(({ at }) => at),
  ];
  const locations = new Set(quoted.map((at) => at.replace('.log:', ':')));
  const hasLabeled = incident.expected.flat().some((location) => locations.has(location));
  increment(`${set} | labeled line in the brief answer`, hasLabeled ? 'quoted' : 'missing');
}

type Brief = Pick<LogReport, 'findings' | 'digest'>;

async function briefAnswer(logs: readonly LogText[]): Promise<Brief> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
  try {
    for (const { name, text } of logs) writeFileSync(join(folder, fileNameOf(name)), text);
    const input = logRequestSchema.parse({ paths: logs.map(({ name }) => fileNameOf(name)) });
    const context = { budget: stepBudget(1e9), progress: () => undefined, files: createTextFiles([folder]) };
    const result = { ...(await interpretLogs.run(input, context as never)), reproduce: '' };
    return toBriefResult(interpretLogs, input, result) as unknown as Brief;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function fileNameOf(name: string): string {
  return `${basename(name, '.log')}.log`;
}

/**
 * The proof is the first line that the cause rests on. It counts as quoted if the excerpt of that line still has every
 * word of the message by which it was recognized.
 */
function quotesProof(brief: Brief, { logs }: KnownIncident, { findings: [first] }: Interpretation): boolean {
  const proof = first?.evidence[0];
  if (first === undefined || proof === undefined) return false;
  const source = fileNameOf(logs[proof.source]?.name ?? '');
  const quote = brief.findings[0]?.evidence?.find((each) => each.source === source && each.line === proof.line);
  if (quote === undefined) return false;
  if (!isEvent(proof)) return quote.excerpt !== '';
  const line = logs[proof.source]?.text.split('\n')[proof.line - 1] ?? '';
  const words = proof.statement.replaceAll(/\{[^}]*\}/g, ' ').match(/[A-Za-z]{3,}/g) ?? [];
  return quote.excerpt !== '' && words.every((word) => !line.includes(word) || quote.excerpt.includes(word));
}

function incidentsIn(folder: string): readonly LabeledIncident[] {
  return readdirSync(folder).flatMap((name): readonly LabeledIncident[] => {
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

function excerptIn(path: string): LabeledIncident {
  const { id, diagnosis, raw, files } = JSON.parse(readFileSync(path, 'utf8'));
  const logs = (files ?? [{ name: 'log', raw }]).map((file: { readonly name: string; readonly raw: string }) => ({
    name: file.name,
    text: file.raw.trimEnd(),
  }));
  return { name: id, accept: diagnosis.accept, logs, expected: [] };
}
