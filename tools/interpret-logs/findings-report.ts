/** Reports the diagnosis: the findings with their quoted lines, and the episodes. */

import { confidenceOf } from '../../src/engines/logs/cluster/certainty.ts';
import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { LogLocation } from '../../src/engines/logs/table/log-sources.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { defined } from '../../src/kernel/defined.ts';
import { adviceFor, settingOf } from './advice.ts';
import type { Citation } from './excerpts.ts';
import type { LogReport } from './schema.ts';
import { formatTime } from './times.ts';

const FINDINGS_MAX = 5;

export function selectFindings(
  interpretation: Interpretation,
  limits: { readonly quoted: number; readonly quotedPerOtherFinding: number },
): readonly Diagnosis[] {
  return interpretation.findings.slice(0, FINDINGS_MAX).map((finding, index): Diagnosis => {
    const own = uniqueLines(finding.evidence).slice(0, index === 0 ? limits.quoted : limits.quotedPerOtherFinding);
    // The summary names a risk to data, so its line is quoted even if another finding comes first.
    const risk = finding.dataRisk?.evidence.slice(0, 1) ?? [];
    return { ...finding, evidence: uniqueLines([...own.slice(0, 1), ...risk, ...own.slice(1)]) };
  });
}

function uniqueLines<Line extends LogLocation>(lines: readonly Line[]): readonly Line[] {
  return [...new Map(lines.map((each) => [`${each.source}:${each.line}`, each])).values()];
}

export function citedLinesOf({ evidence, against = [], decisiveLine, outage }: Diagnosis): readonly LogLocation[] {
  return [...evidence, ...against, decisiveLine, outage?.line, outage?.loss].filter((line) => line !== undefined);
}

/** A node that was idle before it failed has its last line long before the incident. */
export function onsetOf({ fromMs, evidence }: Diagnosis): number {
  return evidence.length === 0 ? fromMs : Math.max(fromMs, Math.min(...evidence.map(({ timeMs }) => timeMs)));
}

/** A finding without a failure spans the whole logs. */
export function isTimed({ mode, fromMs }: Diagnosis, situation: Situation): boolean {
  return mode !== 'healthy' && situation.fromMs !== undefined && fromMs !== UNDATED_MS;
}

export function findingRow(
  finding: Diagnosis,
  cite: (location: LogLocation) => Citation,
  { situation }: Interpretation,
  hasAdvice: boolean,
): LogReport['findings'][number] {
  const { mode, certainty, cause, nodes, fromMs, untilMs, evidence, against, consequences, confirmWith } = finding;
  const { names, untilMs: endMs = 0 } = situation;
  const hasTime = isTimed(finding, situation);
  const advice = hasAdvice ? adviceFor(finding, situation) : undefined;
  return {
    mode,
    confidence: confidenceOf(finding, certainty),
    certainty,
    root_cause: finding.possibleCauses === undefined ? cause : `${cause}: ${finding.possibleCauses}`,
    nodes: nodes.map((node) => names.names[node] ?? ''),
    ...defined({
      setting: settingOf(finding, situation),
      from: hasTime ? formatTime(fromMs, situation) : undefined,
      until: hasTime && untilMs < endMs ? formatTime(untilMs, situation) : undefined,
      would_decide: confirmWith,
    }),
    evidence: evidence.map(cite),
    ...defined({ against: against?.map(cite) }),
    consequences: consequences.map((consequence) => `${consequence.mode}: ${consequence.cause}`),
    resolution: [...(advice?.resolution ?? [])],
    recovery: [...(advice?.recovery ?? [])],
  };
}

/** Older episodes are counted in the summary, and can be selected with `since` and `until`. */
const EPISODES_MAX = 10;

export function episodeFields({ episodes, situation }: Interpretation): Pick<LogReport, 'episodes'> {
  if (episodes.length < 2) return {};
  const { untilMs: endMs = 0 } = situation;
  return {
    episodes: episodes.slice(-EPISODES_MAX).map((episode) => ({
      from: formatTime(onsetOf(episode), situation),
      until: formatTime(Math.max(onsetOf(episode), Math.min(episode.untilMs, endMs)), situation),
      mode: episode.mode,
      root_cause: episode.cause,
      certainty: episode.certainty,
    })),
  };
}
