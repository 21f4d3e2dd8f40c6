/**
 * Measures complete scans of six published applications. `--baseline` compares the findings with another build's.
 *
 * A model wrote a recording of 20 to 24 requests for each application, of which 8 to 14 write. Process starts dominate
 * in the larger ones, because each finding needs fresh processes for its confirmation and its reduction.
 * `NO_PROCESS_CACHE=1` turns off the caches of Wagtail and Vendure, which cause further restarts.
 */
import { access, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parse, stringify } from 'yaml';
import { select } from './applications.ts';
import { withTestCommand } from './run-test-command.ts';
import { SUBJECTS, type Subject } from './scan/catalog.ts';
import type { Measurement, ScanSetup } from './scan/measure.ts';
import { countEarly, describeScan, EARLY_SECONDS, freshScan, prepare, readSeconds, warmUp } from './scan/measure.ts';
import { type Check, median, type Topic } from './topic.ts';

const SECONDS_DEFAULT = 240;

/** A measurement is absent if its scan failed. */
interface Result extends Subject {
  ours?: Measurement;
  baseline?: Measurement;
  lost?: readonly string[];
}

export const scan: Topic = {
  name: 'scan',
  compares: 'the time of `quorate scan` on six applications, against another build',
  options: ['cases', 'seconds', 'baseline', 'baseline-seconds'],
  async run(note, options) {
    const names = select(
      options,
      'cases',
      SUBJECTS.map(({ name }) => name),
    );
    const seconds = readSeconds(options, 'seconds', SECONDS_DEFAULT);
    const path = options.get('baseline');
    const other =
      path === undefined ? undefined : { build: resolve(path), seconds: readSeconds(options, 'baseline-seconds', 900) };
    if (other) await access(other.build);
    const results: Result[] = structuredClone(SUBJECTS.filter(({ name }) => names.includes(name)));
    const context: Record<string, string> = {};
    const checks: Check[] = [];
    const measure = async (label: string, setup: ScanSetup): Promise<Measurement> => {
      await warmUp(label, setup);
      const measurement = await freshScan(label, setup);
      context[label] = describeScan(measurement);
      return measurement;
    };
    await withTestCommand(async (_, scratch) => {
      for (const result of results) {
        try {
          const setup = await prepare(result, { build: join(scratch, 'quorate.mjs'), seconds, note });
          result.ours = await measure(result.name, setup);
          if (other === undefined) continue;
          result.baseline = await measure(`${result.name}-baseline`, { ...setup, ...other });
          result.lost = await findLost(result.ours, result.baseline, setup);
          note(`${result.name}: baseline findings without a counterpart: ${describeLost(result)}`);
        } catch (error) {
          note(`${result.name}: ${String(error)}`);
          checks.push({ claim: `${result.name} can be measured`, measured: String(error), holds: false });
        }
      }
    });
    const groups = { all: results, 'held out': results.filter(({ isHeldOut }) => isHeldOut) };
    for (const [name, group] of Object.entries(groups).filter(([, each]) => each.length > 0))
      for (const check of [...checkTimes(group), ...(other ? checkBaseline(group) : [])])
        checks.push({ ...check, claim: `${name}: ${check.claim}` });
    return { rows: [], context, checks };
  },
};

/**
 * A counterpart has the same kind and subject, and shares a case. An id of version 0.3 can be computed only from a run, so
 * a further scan accepts each remaining id, repeats its cases and reports whether it occurs.
 */
async function findLost(ours: Measurement, baseline: Measurement, setup: ScanSetup): Promise<string[]> {
  const stem = (id: string): string => id.replace(/(-[\da-f]{6,7})+$/, '');
  const unmatched = baseline.report.scan.findings.filter(
    (old) =>
      !ours.report.scan.findings.some(
        ({ id, requests }) => stem(id) === stem(old.id) && requests.some((name) => old.requests.includes(name)),
      ),
  );
  const lost = new Set(unmatched.map(({ id }) => id));
  if (lost.size === 0) return [];
  const file = 'scan-accepted.yaml';
  const test = parse(await readFile(join(setup.folder, setup.file), 'utf8'));
  for (const { id, requests } of unmatched)
    for (const name of requests) {
      if (!lost.has(id)) break;
      // A violation counts only for the first id that covers it.
      await writeFile(join(setup.folder, file), stringify({ ...test, scan: { accepted: [id] } }));
      // This build may not plan the case.
      const repeated = await freshScan(id, { ...setup, file }, '--only', name).catch((error) =>
        setup.note(String(error)),
      );
      for (const each of repeated?.report.scan.accepted ?? []) lost.delete(each);
    }
  return [...lost];
}

function describeLost({ lost }: Result): string {
  return lost === undefined ? 'not measured' : lost.join(', ') || 'none';
}

function checkTimes(results: readonly Result[]): Check[] {
  const count = results.filter(({ ours }) => ours?.isComplete && ours.seconds <= SECONDS_DEFAULT).length;
  const share = (ours: Measurement): string =>
    `${countEarly(ours)} of ${ours.findingSeconds.length}${ours.isComplete ? '' : ' (stopped)'}`;
  return [
    {
      claim: `five in six scans finish within ${SECONDS_DEFAULT} s`,
      measured: `${count} of ${results.length}`,
      holds: 6 * count >= 5 * results.length,
    },
    {
      claim: `two thirds of each application's findings come within ${EARLY_SECONDS} s`,
      measured: results.map(({ name, ours }) => `${name} ${ours ? share(ours) : 'not measured'}`).join(', '),
      holds: results.every(({ ours }) => ours?.isComplete && 3 * countEarly(ours) >= 2 * ours.findingSeconds.length),
    },
  ];
}

function checkBaseline(results: readonly Result[]): Check[] {
  const withWorkers = results.filter(({ hasWorkers }) => hasWorkers);
  return [
    checkSpeedup('the median speedup', results, 3),
    ...(withWorkers.length === 0 ? [] : [checkSpeedup('the median speedup with workers', withWorkers, 5)]),
    {
      claim: 'no finding of the baseline is lost',
      measured: results.map((result) => `${result.name}: ${describeLost(result)}`).join('; '),
      holds: results.every(({ lost }) => lost?.length === 0),
    },
  ];
}

/** A stopped scan of this build counts as a speedup of zero, so the median remains a lower bound. */
function checkSpeedup(subject: string, results: readonly Result[], target: number): Check {
  const speedup = median(
    results.map(({ ours, baseline }) => (ours?.isComplete && baseline ? baseline.seconds / ours.seconds : 0)),
  );
  const isExact = results.every(({ ours, baseline }) => ours?.isComplete && baseline?.isComplete);
  return {
    claim: `${subject} is at least ${target}`,
    measured: `${isExact ? '' : 'at least '}${speedup.toFixed(2)}`,
    holds: speedup >= target,
  };
}
