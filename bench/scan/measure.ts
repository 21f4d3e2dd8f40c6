/** Runs one `quorate scan`, keeps its report and its timestamped progress log, and describes the measurement. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ScanReport } from '../../tools/test-service/scan/report.ts';
import { CACHE, install } from '../applications/install.ts';
import { ROOT } from '../run-test-command.ts';
import type { Options } from '../topic.ts';
import type { Subject } from './catalog.ts';
import { sampleUsage, type Usage } from './usage.ts';

export const EARLY_SECONDS = 60;

export interface ScanSetup {
  readonly build: string;
  readonly folder: string;
  readonly file: string;
  readonly recording: string;
  readonly seconds: number;
  /** The folder for reports, logs and checkpoints. */
  readonly results: string;
  readonly note: (line: string) => void;
}

export interface Measurement extends Usage {
  readonly report: ScanReport;
  readonly seconds: number;
  /** When each finding of the report was first printed, in ascending order. */
  readonly findingSeconds: readonly number[];
  readonly finished: number;
  readonly planned: number;
  readonly isComplete: boolean;
}

export function readSeconds(options: Options, name: string, fallback: number): number {
  const seconds = Number(options.get(name) ?? fallback);
  if (!(seconds > 0)) throw new Error(`received --${name}=${options.get(name)}; expected a number such as ${fallback}`);
  return seconds;
}

export async function prepare(
  { name, installCommand }: Subject,
  settings: Pick<ScanSetup, 'build' | 'seconds' | 'note'>,
): Promise<ScanSetup> {
  const folder = await install(name, 'scan', installCommand, settings.note);
  const results = join(CACHE, '..', 'scans', new Date(performance.timeOrigin).toISOString(), name);
  await mkdir(results, { recursive: true });
  settings.note(`reports and logs: ${results}`);
  return {
    ...settings,
    folder,
    results,
    file: 'scan.yaml',
    recording: join(ROOT, 'bench', 'recordings', `${name}.yaml`),
  };
}

/** Fills the migration cache. */
export async function warmUp(label: string, setup: ScanSetup): Promise<void> {
  await freshScan(`${label}-warm-up`, { ...setup, note: () => undefined }, '--schedules', '1');
}

/** Removes the saved tests first, because a new file in the folder can invalidate the migration cache. */
export async function freshScan(label: string, setup: ScanSetup, ...flags: string[]): Promise<Measurement> {
  for (const name of await readdir(setup.folder))
    if (name.startsWith('quorate-finding')) await rm(join(setup.folder, name), { recursive: true });
  return measureScan(label, setup, '--restart', ...flags);
}

export async function measureScan(label: string, setup: ScanSetup, ...flags: string[]): Promise<Measurement> {
  const path = join(setup.results, label);
  const startMs = performance.now();
  const elapsed = (): number => (performance.now() - startMs) / 1_000;
  const child = spawn(
    process.execPath,
    [
      setup.build,
      'scan',
      setup.recording,
      '--file',
      setup.file,
      '--seconds',
      `${setup.seconds}`,
      '--json',
      '--detailed',
      ...flags,
    ],
    { cwd: setup.folder, env: { ...process.env, QUORATE_STATE_DIR: join(setup.results, '..', '..', 'state') } },
  );
  await once(child, 'spawn');
  const stopSampling = sampleUsage(child.pid!);
  const log: { at: number; line: string }[] = [];
  createInterface(child.stderr).on('line', (line) => {
    log.push({ at: elapsed(), line });
    appendFileSync(`${path}.log`, `${elapsed().toFixed(1)} ${line}\n`);
  });
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  const [seconds, usage] = [elapsed(), stopSampling()];
  await writeFile(`${path}.json`, output);
  const report = JSON.parse(output) as ScanReport;
  const { finished, planned } = report.scan?.cases ?? casesOfOldBuild(output);
  if (planned === 0) throw new Error(`the scan reported no cases; see ${path}.*`);
  if (report.scan.not_replayed.length > 0) throw new Error(`${label} did not replay ${report.scan.not_replayed[0]}`);
  const timeOf = (test: (line: string) => boolean): number => log.find(({ line }) => test(line))?.at ?? seconds;
  const measurement = {
    ...usage,
    report,
    seconds,
    findingSeconds: report.scan.findings.map(({ id }) => timeOf((line) => announces(line, id))).sort((a, b) => a - b),
    finished,
    planned,
    isComplete: finished === planned,
  };
  appendFileSync(`${path}.log`, `${describeScan(measurement)}\n`);
  setup.note(`${label}: ${describeScan(measurement)}`);
  return measurement;
}

/** A baseline before 0.5.0 has these counts only in its summary. */
function casesOfOldBuild(output: string): Pick<Measurement, 'finished' | 'planned'> {
  const [, finished = 0, planned = 0] =
    /finished (\d+) of (\d+) case/.exec(output.replaceAll(',', ''))?.map(Number) ?? [];
  return { finished, planned };
}

/** The final id has a hash for each symptom, and the first line that names the finding has only one. */
function announces(line: string, id: string): boolean {
  return id.match(/\b[\da-f]{6,7}\b/g)?.some((hash) => line.includes(hash)) === true;
}

export function countEarly({ findingSeconds }: Measurement): number {
  return findingSeconds.filter((seconds) => seconds <= EARLY_SECONDS).length;
}

export function describeScan(scan: Measurement): string {
  const { seconds, findingSeconds, report } = scan;
  const format = (value: number): string => `${value.toFixed(1)} s`;
  const cpu = Object.entries(scan.cpuSeconds).map(([name, value]) => `${name} ${format(value)}`);
  return [
    `${scan.isComplete ? 'finished in' : 'stopped, so more than'} ${format(seconds)}`,
    `${scan.finished} of ${scan.planned} cases (${report.scan.undecided.length} undecided), ${report.exercised?.schedules} schedules`,
    findingSeconds.length === 0
      ? 'no finding'
      : `findings at ${findingSeconds.map(format).join(', ')} (${countEarly(scan)} of ${findingSeconds.length} within ${EARLY_SECONDS} s)`,
    ...(report.cost ? [{ ...report.cost, purpose: 'total' }, ...report.cost.purposes] : []).map(
      (each) =>
        `${each.purpose}: ${each.runs} runs, ${each.starts} starts, ${each.round_trips} round trips, ${format(each.ms / 1_000)}`,
    ),
    `CPU: ${cpu.join(', ')}; peak RSS ${scan.peakMb.toFixed(0)} MB`,
  ].join('\n    ');
}
