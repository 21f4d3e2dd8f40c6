/** Adds the measured outages to the result of a test of real servers. */

import { measureOutages } from '../../../../src/engines/harness/drivers/servers/outages.ts';
import type { TestRun } from '../../../../src/engines/harness/test-plan.ts';
import { OUTAGE_MIN_MS } from '../../../../src/engines/harness/test-record.ts';
import { addToAnswer, mergeAdditions } from '../../../../src/kernel/answer.ts';
import { plural } from '../../../../src/kernel/format.ts';
import { formatSeconds, type Outage, type OutageTrigger, worstFirst } from '../../../../src/kernel/outage.ts';
import type { Programs } from '../../../../src/kernel/programs.ts';
import type { TestReport } from '../../../testing/schema.ts';

const CAUSES: Readonly<Record<OutageTrigger, string>> = {
  crash: 'was killed',
  pause: 'was paused',
  partition: 'was partitioned',
  cut_link: 'lost the link to one peer',
  rejoin: 'rejoined',
  restart_all: 'were killed',
  empty_restart: 'lost its data',
  coordinator_lost: 'was cut off from its coordinator',
};

export function withOutages(report: TestReport, testRun: TestRun, { servers, clockSpeed }: Programs): TestReport {
  const { record } = testRun;
  if (record.servers === undefined || servers === undefined || clockSpeed !== 1) return report;
  const wallTime = (seconds: number): string => servers.wallTime(record.startMs + 1_000 * seconds);
  const measured = measureOutages(testRun);
  if (measured === undefined) return { ...report, started_at: wallTime(0) };
  const outages = worstFirst(measured.map((outage) => ({ ...outage, started_at: wallTime(outage.start_s) })));
  const sentences = describeOutages(outages);
  // The outages are the main result of a run that holds. Any other verdict needs the summary for its own cause.
  const answer =
    report.verdict === 'holds'
      ? {
          ...report.answer,
          ...mergeAdditions({ conditions: sentences }, report.answer),
        }
      : addToAnswer(report, { facts: sentences }).answer;
  return { ...report, answer, outages, started_at: wallTime(0) };
}

function describeOutages(outages: readonly Outage[]): string[] {
  const [worst] = outages;
  if (worst === undefined) return [`Writes never stopped for ${formatSeconds(OUTAGE_MIN_MS / 1_000)}.`];
  const { trigger, node = 'all servers', leader_before: before, leader_after: after, lost_writes: lost = 0 } = worst;
  const sentences = [`Writes stopped${describeLength([worst])}${trigger ? ` after ${node} ${CAUSES[trigger]}` : ''}`];
  if (worst.ongoing === true) sentences.push('They had not resumed at the end');
  if (before && after && before !== after) sentences.push(`${after} took over from ${before}`);
  if (lost !== 0) sentences.push(`The cluster lost ${plural(Number(lost), 'acknowledged write')}`);
  const first = `${sentences.join('. ')}.`;
  if (outages.length === 1) return [first];
  const allLost = outages.reduce((sum, outage) => sum + Number(outage.lost_writes ?? 0), 0);
  const loss = allLost > Number(lost) ? `, and the cluster lost ${allLost}` : '';
  return [first, `In all, writes stopped ${outages.length} times${describeLength(outages)}${loss}.`];
}

function describeLength(outages: readonly Outage[]): string {
  const lengths = outages.flatMap((outage) => outage.length_s ?? outage.max_length_s ?? []);
  if (lengths.length < outages.length) return '';
  const bound = outages.every((outage) => outage.length_s !== undefined) ? '' : 'at most ';
  return ` for ${bound}${formatSeconds(lengths.reduce((sum, length) => sum + length, 0))}`;
}
