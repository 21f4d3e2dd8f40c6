/** No answer about a recorded log may state something impossible, for the whole logs or for a random period. */

import { expect, test } from 'vitest';
import { outageRecord } from '../../src/engines/logs/cluster/outages/outage-record.ts';
import { diagnose, type Interpretation } from '../../src/engines/logs/report/report.ts';
import { hostOf } from '../../src/engines/logs/table/timeline/incident.ts';
import { assembleTestIncident, readTestLog } from '../../src/engines/logs/testdata/all-formats.ts';
import { readRuns } from '../../src/engines/logs/testdata/runs.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { loadIncidents, loadLogs, loadRecordings, RECORDING_SETS, type Recording } from './recordings.ts';

const PERIODS = 3;

interface Run {
  readonly id: string;
  readonly logs: () => Readonly<Record<string, string>>;
  readonly hasNoOutage: boolean;
  readonly recording?: Recording;
}

const RUNS: readonly Run[] = [
  ...RECORDING_SETS.flatMap((set) =>
    loadRecordings(set).map((recording) => ({
      id: `${set}/${recording.id}`,
      logs: () => loadLogs(set, recording.id),
      hasNoOutage: recording.faults.every(({ outages }) => outages.length === 0),
      recording,
    })),
  ),
  ...loadIncidents().map(({ id, outages }) => ({
    id,
    logs: () => loadLogs('incidents', id),
    hasNoOutage: outages.length === 0,
  })),
  ...[...readRuns('runs'), ...readRuns('cases')].map(({ name, logs, accept }) => ({
    id: name,
    logs: () => Object.fromEntries(logs.map((log) => [log.name, log.text])),
    hasNoOutage: accept.includes('healthy') || accept.includes('planned_restart'),
  })),
];

test.each(RUNS)('$id', (run) => {
  const incident = assembleTestIncident(
    Object.entries(run.logs()).map(([name, text], source) => readTestLog({ name, text: [text] }, source)),
  );
  const { fromMs = 0, untilMs = 0 } = incident;
  const rng = createPrng(run.id.length);
  const randomMs = (): number => fromMs + rng.nextInt(1000) * ((untilMs - fromMs) / 1000);
  expect(impossibleStatements(diagnose(incident), run)).toEqual([]);
  for (let index = 0; index < PERIODS; index++) {
    const [one, other] = [randomMs(), index === 0 ? Number.POSITIVE_INFINITY : randomMs()];
    const period = { fromMs: Math.min(one, other), untilMs: Math.max(one, other) };
    expect(impossibleStatements(diagnose({ ...incident, period }), run), JSON.stringify(period)).toEqual([]);
  }
});

function impossibleStatements({ situation, outages, findings, measurements }: Interpretation, run: Run): string[] {
  const problems: string[] = [];
  const check = (holds: boolean, problem: string, subject: unknown): void => {
    if (!holds) problems.push(`${problem}: ${JSON.stringify(subject)}`);
  };
  const { period = { fromMs: Number.NEGATIVE_INFINITY, untilMs: Number.POSITIVE_INFINITY } } = situation;
  for (const outage of outages) {
    const record = outageRecord(outage, situation);
    const { min_length_s: min = 0, length_s: length = min, max_length_s: max = length } = record;
    check(min <= length && length <= max, 'unordered bounds', record);
    check(!run.hasNoOutage, 'an outage without failed writes', record);
    check(
      didLead(record.leader_before, (situation.fromMs ?? 0) + 1000 * record.start_s, run),
      'not the leader',
      record,
    );
  }
  for (const { node, apart, kind, fromMs, untilMs } of situation.faults) {
    check(fromMs <= untilMs, 'a fault ends before it begins', { kind, node });
    const isApart = apart.every((other) => hostOf(other, situation) !== hostOf(node, situation));
    check(kind !== 'partition' || isApart, 'cut off from itself', { node, apart });
  }
  for (const { fromMs, untilMs, cause } of findings) check(fromMs <= untilMs, 'a finding ends before it begins', cause);
  for (const { fromMs, untilMs, count, text } of measurements.groups) {
    check(fromMs <= untilMs && count > 0, 'an empty row', text);
    check(fromMs === 0 || (fromMs <= period.untilMs + 1 && untilMs >= period.fromMs), 'a row outside the period', text);
  }
  return problems;
}

/** The driver observed the leader before and after each fault and outage. */
function didLead(name: string | undefined, atMs: number, { recording }: Run): boolean {
  if (recording === undefined || name === undefined) return true;
  const seconds = (atMs - Date.parse(recording.started_at)) / 1000;
  const fault = recording.faults.findLast(({ start_s }) => start_s - 5 <= seconds);
  return [
    fault?.leader_before,
    fault?.leader_after,
    ...(fault?.outages ?? []).map(({ leader_after }) => leader_after),
  ].includes(name);
}
