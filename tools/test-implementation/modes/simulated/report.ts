/** Builds the result of a simulated test. */
import { successesDuring } from '../../../../src/engines/harness/checks/fault-effects.ts';
import { faultKindOf } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { raftInvariantNames } from '../../../../src/engines/harness/drivers/simulated/raft-invariants.ts';
import { formatList, plural } from '../../../../src/kernel/format.ts';
import { withNotes } from '../../../../src/kernel/verdict.ts';
import type { TestReport, TestRequest } from '../../../testing/schema.ts';
import { renderRun } from '../../render-run.ts';
import { reportRecord } from '../../report.ts';
import type { CheckedSimulation } from './check-simulated-run.ts';
import { conformanceAssumptions, conformanceNextSteps } from './conformance-report.ts';
import { describeStep, describeSteps } from './describe-step.ts';
import { clockAssumptions } from './fault-model-notes.ts';
import { faultSpans } from './fault-spans.ts';
import type { SimulationOutcome } from './outcome.ts';
import { renderSimulationPage } from './render-page.ts';
import { scenarioOf } from './scenario-settings.ts';
import { tracePage } from './trace-page.ts';
import { simulationVerdict } from './verdict.ts';

export function reportSimulation(outcome: SimulationOutcome, request: TestRequest): TestReport {
  const { run, tally, repeats, simulator } = outcome;
  const [first] = run.findings;
  const hasNoEffect = request.shrink && first === undefined;
  const verdict = withNotes(simulationVerdict(outcome), hasNoEffect ? ['shrink had no effect: no run failed.'] : []);
  const hasScenario = first !== undefined || request.scenario !== undefined;
  const scenario = scenarioOf(run.schedule, request, run.plan.workload);
  const record = reportRecord(run, request);
  const faults = hasScenario ? faultsOf(run) : [];
  const totals = { ok: tally.ok ?? 0, failed: tally.failed ?? 0, unknown: tally.open ?? 0 };
  const search = { schedules: Math.max(1, tally.schedules ?? 0), ...(request.faults && { faults: request.faults }) };
  const report: TestReport = {
    ...verdict,
    ...record,
    mode: 'simulated',
    history: first === undefined && verdict.verdict === 'holds' ? 'holds' : run.history,
    findings: record.findings.map((finding) => {
      const fault = faults.findLastIndex(({ from_ms: fromMs }) => fromMs <= finding.at_ms);
      return { ...finding, blame: 'program', ...(fault >= 0 && { fault }) };
    }),
    faults,
    statistics: { ...record.statistics, ...(first === undefined && totals) },
    repeats,
    ...(hasScenario && { steps: describeSteps(run, first?.atMs) }),
    ...(outcome.shrinking !== undefined || (hasScenario && request.scenario === undefined) ? { scenario } : {}),
    ...(request.trace !== undefined && { trace: tracePage(run, request.trace, first?.atMs) }),
    replay: { seed: request.seed, faults: [], simulation: hasScenario ? { scenario } : search },
    evidence: [
      {
        kind: 'history',
        claim: `The clients ${run.plan.workload.activity}.`,
        method: `the ${simulator.pool.language} program ran in deterministic simulation, for ${plural(tally.schedules ?? 0, 'schedule')}`,
        result: `${totals.ok} operations succeeded, ${totals.failed} failed, ${totals.unknown} were indeterminate`,
      },
    ],
    assumptions: assumptionsOf(outcome),
    references: [],
    next_steps: [...conformanceNextSteps(run), ...nextSteps(verdict.verdict, request)],
  };
  const timeline = renderRun(
    report,
    run,
    request.include.filter((each) => each === 'timeline_svg'),
  );
  return {
    ...report,
    ...timeline,
    ...(request.include.includes('page_html') && { page_html: renderSimulationPage(report, run, scenario) }),
  };
}

function faultsOf(run: CheckedSimulation): TestReport['faults'] {
  return faultSpans(run).map(({ record, untilUs }) => {
    const span = { fromMs: record.startUs / 1_000, toMs: untilUs / 1_000 };
    return {
      what: describeStep(record, run),
      from_ms: Math.round(span.fromMs),
      to_ms: Math.round(span.toMs),
      messages_struck: ['crash', 'disk'].includes(record.step.do) ? 0 : (record.effect?.affected ?? 0),
      answers: successesDuring(span, run.record.operations).length,
      acknowledged_by: [],
    };
  });
}

function assumptionsOf(outcome: SimulationOutcome): string[] {
  const { simulator, run, tally } = outcome;
  const invariants = raftInvariantNames(simulator.profile);
  const { groups } = simulator.profile;
  const isViolated = run.findings.length > 0;
  const jumpsClock = isViolated && run.steps.some(({ step }) => faultKindOf(step) === 'clock-jump');
  return [
    'computation takes no simulated time, and each node has its own disk',
    ...(isViolated && run.plan.latency.distribution !== 'constant'
      ? ['each message has a random latency, so messages may arrive out of order']
      : []),
    ...clockAssumptions(outcome),
    ...simulator.pool.assumptions,
    ...((tally.stop ?? tally.upgrade) !== undefined && simulator.pool.language.includes('Go')
      ? ['a Go node is stopped by the end of its input, because WebAssembly has no signals']
      : []),
    ...conformanceAssumptions(simulator),
    ...(invariants.length > 0
      ? [
          `the messages look like Raft's, so they were checked for ${formatList(invariants)}${groups === undefined ? '' : `, for each ${groups.field}`}`,
        ]
      : []),
    ...(jumpsClock
      ? ["elect and timeout move one node's clock ahead, which a design with leases need not tolerate"]
      : []),
  ];
}

function nextSteps(verdict: TestReport['verdict'], { scenario, trace }: TestRequest): string[] {
  const inspect =
    trace === undefined
      ? [
          'See the messages and logs: pass the scenario with its seed, and trace {"at_violation":true} or trace {"step":2}.',
        ]
      : [];
  if (verdict === 'violated')
    return [...inspect, 'After a fix, run the same scenario again, and then a search without it.'];
  if (verdict === 'unknown') return scenario === undefined ? ['Check the node logs: "include":["log"].'] : inspect;
  return scenario === undefined
    ? ['Search longer: "seconds":30.', 'To test a specific suspicion, write it as a scenario.']
    : inspect;
}
