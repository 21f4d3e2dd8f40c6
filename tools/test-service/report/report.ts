/** Builds the result of a service test. */

import { QUIET_MS } from '../../../src/engines/services/execution/time/completion.ts';
import { exchangesOf, isTopologyFault, type ServiceRun } from '../../../src/engines/services/model/schedule.ts';
import { type Check, TOPOLOGY_MS } from '../../../src/engines/services/model/service-plan.ts';
import { STAGE } from '../../../src/engines/services/search/frontier.ts';
import { plural } from '../../../src/kernel/format.ts';
import { shellQuote } from '../../../src/kernel/shell-words.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { renderSequenceDiagram } from '../../../src/render/diagrams/sequence-diagram.ts';
import { renderSequencePage } from '../../../src/render/diagrams/sequence-page.ts';
import { renderSequenceSvg } from '../../../src/render/diagrams/sequence-svg.ts';
import { SECONDS_MAX, type TestReport, type TestRequest } from '../../testing/schema.ts';
import { toScenario } from '../scenario.ts';
import { describeDeviation, describeEvent, formatDuration, sequenceOf } from './describe-run.ts';
import { conflictLines, explainRows, explainRun, pageSteps } from './explain-run.ts';
import { loggedException } from './logged-exception.ts';
import { describeViolation, type ServiceResult, serviceVerdict } from './verdict.ts';

const ROW_LENGTH_MAX = 300;
const LOG_LINES_MAX = 8;
const NO_STEPS = { steps: [], sequence_diagram: 'sequenceDiagram' };
const NO_EXPLANATION = { all: [], key: [], conflict: undefined, check: undefined, parts: new Map() };
const TOPOLOGY_ASSUMPTIONS = {
  lag: 'the replica lags by',
  stop: 'SIGKILL follows SIGTERM after',
  failover: 'after a failover, a client retries for at least',
};

export function reportService(result: ServiceResult, request: TestRequest): TestReport {
  const { plan, record, isSearch } = result;
  const verdict = serviceVerdict(result);
  const [problem] = [
    record.failure?.run,
    ...record.unconfirmed,
    ...record.levels.slice(0, 2).map((level) => level.firstIncomplete),
  ].filter((run) => run !== undefined);
  const run = problem ?? record.shown;
  const isTraced = request.trace !== undefined;
  const isOutOfBudget =
    record.levels[1]?.isExhausted !== true && (record.obstacle === undefined || result.stoppedBy !== undefined);
  const isExplained = verdict.verdict !== 'holds' && (problem !== undefined || !isOutOfBudget);
  const scenario = run && (problem !== undefined || !isSearch) ? toScenario(run.schedule) : undefined;
  const explanation = run === undefined ? NO_EXPLANATION : explainRun(run, plan.checks);
  const { all, conflict } = explanation;
  // A scenario that missed a step is corrected by comparing it with all steps.
  const shown = isTraced || (!isSearch && verdict.verdict !== 'violated') ? all : explanation.key;
  const steps = shown.map(({ number, event }) => `${number}. ${describeEvent(event)}`);
  const diagram = sequenceOf(shown, conflict?.statements.map(({ step }) => step) ?? []);
  const isShown = run !== undefined && (isExplained || !isSearch || isTraced);
  const rows = (run ? explainRows(run) : []).map((row) => oneLine(row, ROW_LENGTH_MAX));
  const log = run?.log.map(({ actor, text }) => `${actor}: ${text}`) ?? [];
  const exception = isExplained && run && loggedException(run);
  const { include } = request;
  return {
    ...verdict,
    mode: 'real',
    history: verdict.verdict,
    findings: record.failure === undefined ? [] : [findingOf(record.failure.run, plan.checks)],
    faults: run === undefined ? [] : faultsOf(run),
    statistics: { ...record.coverage.responses, latency_ms: latenciesOf(run?.events ?? []) },
    repeats: isSearch
      ? { failed: Math.min(1, record.failures), runs: 1 }
      : { failed: record.failures, runs: record.schedules },
    ...(conflict && { conflict: withoutRepeatedLine(conflict) }),
    ...(exception && { exception }),
    // Callers may rely on these fields in every result that is not `holds`.
    ...(verdict.verdict !== 'holds' && { steps: [], sequence_diagram: '' }),
    ...(verdict.verdict === 'unknown' && NO_STEPS),
    ...(isShown && { steps, sequence_diagram: renderSequenceDiagram(diagram) }),
    ...(rows.length > 0 && { rows }),
    ...(isSearch && scenario && { scenario }),
    replay: { seed: request.seed, faults: [], ...(scenario && { scenario }) },
    ...(verdict.verdict === 'unknown' &&
      isExplained &&
      log.length > 0 && {
        log: log
          .slice(-LOG_LINES_MAX)
          .map((line) => oneLine(line, ROW_LENGTH_MAX))
          .join('\n'),
      }),
    ...(include.includes('log') && { log: log.join('\n') }),
    ...(include.includes('timeline_svg') && { timeline_svg: renderSequenceSvg(diagram, verdict) }),
    ...(include.includes('page_html') && {
      page_html: renderSequencePage({
        title: 'Service test',
        verdict,
        diagram,
        steps: pageSteps(explanation),
        log,
        listings: {
          Conflict: conflict ? conflictLines(conflict) : [],
          Exception: exception ? [exception] : [],
          Check: checkLines(explanation.check),
          'Offending rows': rows,
          Replay: scenario ? [replayCommand(scenario, request.file)] : [],
        },
      }),
    }),
    ...methodOf(result),
    references: [],
    next_steps: [
      ...nextSteps(result, request),
      ...(isShown && shown.length < all.length ? [`Add trace {} for all ${all.length} steps.`] : []),
    ],
  };
}

/** The steps have the stale write, so the conflict repeats it only for a line of its own. */
function withoutRepeatedLine(conflict: NonNullable<TestReport['conflict']>): TestReport['conflict'] {
  const { write, ...rest } = conflict;
  return write?.source === rest.statements[1]?.source ? rest : conflict;
}

function methodOf({ plan, record, isSearch }: ServiceResult): Pick<TestReport, 'evidence' | 'assumptions'> {
  const topology = [...record.deviations.keys()].filter(isTopologyFault).sort();
  return {
    evidence: [
      {
        kind: 'exploration',
        claim:
          plan.checks.length === 0
            ? `Every interleaving ends as a serial order does${topology.length > 0 ? `, and the service tolerates ${topology.join(' and ')}` : ''}.`
            : `These checks pass: ${plan.checks.map(({ name }) => name).join('; ')}.`,
        method: `real processes and stores, with one round trip released at a time and ${isSearch ? 'the data reset' : 'new processes'} for each schedule`,
        result:
          record.failure === undefined
            ? `no violation in ${plural(record.schedules, 'schedule')}`
            : 'a violation on fresh processes',
      },
    ],
    assumptions: [
      plan.hasOneReplica
        ? 'only one process of the service is deployed'
        : 'the service may have several processes, and faults are injected with one for each action',
      `the serial orders continue for a virtual day after their last work; other schedules for ${formatDuration(Math.max(record.horizonMs, QUIET_MS.withoutFault.end))}, or ${formatDuration(Math.max(record.horizonMs, QUIET_MS.withFault.end))} after a fault`,
      `a client makes up to ${plural(plan.retry.attempts, 'attempt')}, an outage lasts ${formatDuration(plan.outageMs)}, and a pause lasts ${formatDuration(plan.pauseMs)}`,
      ...topology.map(
        (kind) => `${TOPOLOGY_ASSUMPTIONS[kind]} ${formatDuration((plan.topologyMs ?? TOPOLOGY_MS)[kind])}`,
      ),
      `the stores do not ${topology.includes('failover') ? '' : 'fail over or '}lose data, and a statement is one step`,
    ],
  };
}

function checkLines(check: Check | undefined): string[] {
  if (check === undefined) return [];
  const code = 'sql' in check ? [check.sql] : 'command' in check ? [[check.command].flat().join(' ')] : [];
  return [`${check.when}: ${check.name}`, ...code];
}

/** The command contains the scenario, because a CI job may keep only the page. */
function replayCommand(scenario: object, file = 'quorate.yaml'): string {
  return `printf %s ${shellQuote(JSON.stringify(scenario))} | quorate test ${shellQuote(file)} --scenario -`;
}

function findingOf(run: ServiceRun, checks: readonly Check[]): TestReport['findings'][number] {
  const crashed = run.events.flatMap((event) => (event.kind === 'exit' ? event.actor : []));
  return {
    kind: 'check-violated',
    blame: 'program',
    text: describeViolation(run, checks),
    at_ms: Math.round(run.events.at(-1)?.atMs ?? 0),
    nodes: [...new Set(run.schedule.deviations.map(({ actor }) => actor))],
    others: 0,
    log_lines: run.log
      .filter(({ actor }) => crashed.includes(actor))
      .slice(-LOG_LINES_MAX)
      .map(({ actor, text }) => oneLine(`${actor}: ${text}`, ROW_LENGTH_MAX)),
  };
}

function faultsOf({ events }: ServiceRun): TestReport['faults'] {
  return events.flatMap((event, index) => {
    if (event.kind !== 'deviation') return [];
    const atMs = Math.round(event.atMs);
    return {
      what: describeDeviation(event, events.slice(index + 1)),
      from_ms: atMs,
      to_ms: atMs,
      messages_struck: 1,
      answers: 0,
      acknowledged_by: [],
    };
  });
}

/** In virtual time, so only sleeps and pauses count. */
function latenciesOf(events: ServiceRun['events']): TestReport['statistics']['latency_ms'] {
  const sentMs = new Map<string, number>();
  const latencies: number[] = [];
  for (const { role, actor, atMs } of exchangesOf(events)) {
    if (role === 'request') sentMs.set(actor, atMs);
    if (role === 'response') latencies.push(atMs - (sentMs.get(actor) ?? atMs));
  }
  const quantile = (share: number): number =>
    latencies.sort((a, b) => a - b)[Math.floor(share * latencies.length)] ?? 0;
  return { p50: quantile(0.5), p99: quantile(0.99) };
}

function nextSteps({ record, isSearch, stoppedBy }: ServiceResult, { seconds = 0 }: TestRequest): string[] {
  const violation = record.failure?.run.violation;
  const when = violation?.when;
  const errors = violation?.kind === 'error' && [...new Set(violation.errors.map(({ code }) => code))];
  if (violation?.kind === 'regression')
    return ['If this change is intended, run the test once with "update_serial":true.'];
  if (when === undefined)
    return isSearch &&
      stoppedBy !== 'deadline' &&
      seconds < SECONDS_MAX &&
      record.lastStage !== STAGE.likely &&
      record.levels[2]?.isExhausted === false
      ? [`Search longer: "seconds":${Math.min(SECONDS_MAX, Math.max(40, 2 * seconds))}.`]
      : [];
  return [
    'After a fix, search again without the scenario.',
    ...(when === 'never' ? ['If this state is acceptable while work is in progress, move the check to finally.'] : []),
    ...(errors ? [`If this error is by design, add allow_errors: [${errors.join(', ')}] to the test file.`] : []),
    ...(when === 'serial' && !errors && violation?.kind !== 'failed-request' && violation?.kind !== 'stale-connection'
      ? ['If this difference is acceptable, state what must hold under never or finally.']
      : []),
  ];
}
