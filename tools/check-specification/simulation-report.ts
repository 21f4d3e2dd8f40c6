/** Builds the result of a simulation, alone or added to an exhaustive search that reached a limit. */

import type { Stop } from '../../src/engines/tla/check/check-specification.ts';
import type { Model } from '../../src/engines/tla/check/model.ts';
import { hasSomethingToCheck } from '../../src/engines/tla/check/vacuity.ts';
import type { SimulatedFinding } from '../../src/engines/tla/simulate/simulator.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { DEADLOCK_ADVICE } from './advice.ts';
import { constraintText, findingText, ignoredSource, NO_PROPERTY, stopAnswer, withWarnings } from './answer.ts';
import type { CheckResult, ModelBehavior } from './context.ts';
import { limitFields } from './limit-fields.ts';
import { actionFields, assumptionsOf, findingFields, neverFiredOf, stepOf, withPrinted } from './report.ts';
import type { SpecificationReport, SpecificationRequest } from './schema.ts';
import type { Simulation } from './simulation.ts';
import { sentence, truncate } from './summary.ts';

export function reportSimulation(simulation: Simulation, request: SpecificationRequest, budget: Budget): CheckResult {
  const { simulator, totals, found } = simulation;
  const { model } = simulator;
  const { specification } = model;
  const stop = earlyStop(simulation, request);
  const verdict = found === undefined ? verdictWithoutFinding(simulation, stop) : verdictOfFinding(simulation, found);
  const isSampleComplete = totals.ending?.kind !== 'finding' && stop === undefined && totals.steps > 0;
  const neverFired = isSampleComplete ? neverFiredOf(model, totals.generated) : undefined;
  const witnesses = found === undefined ? witnessesOf(simulation, budget) : [];
  const idle = neverFired?.map(({ action }) => action) ?? [];
  const report: SpecificationReport = {
    ...addToAnswer(withWarnings(verdict, specification), {
      facts: simulation.notes,
      conditions: idle.length === 0 ? [] : [`${truncate(formatList(idle))} never fired.`],
      details: assumptionsOf(withoutSearchOptions(model)),
      nextSteps: nextStepsOf(simulation, stop),
    }),
    simulation: simulationField(simulation),
    properties: propertiesOf(model, found, isSampleComplete),
    ...actionFields(model, totals.generated, totals.taken),
    ...(neverFired && { never_fired: neverFired }),
    ...(found && findingFields(found.finding)),
    ...(witnesses.length > 0 && { witnesses }),
    ...(stop && limitFields(stop.limit)),
    evidence: [evidenceOf(simulation, verdict)],
    references: [],
  };
  const samples = sampleBehaviors(simulation, request.count === undefined ? 1 : totals.behaviors, budget);
  return { report: withPrinted(report, totals.printed), counterexample: found, samples };
}

/** Adds the simulation that followed an unfinished search. Without a finding, the verdict stays `unknown`. */
export function withSimulation(result: CheckResult, simulation: Simulation): CheckResult {
  const { report } = result;
  const { totals, found, simulator } = simulation;
  if (found === undefined) {
    if (totals.behaviors === 0 || totals.ending?.kind === 'finding') return result;
    const note = `Simulation then found no violation in ${sampleText(simulation)}.`;
    return {
      ...result,
      report: { ...addToAnswer(report, { facts: [note] }), simulation: simulationField(simulation) },
    };
  }
  const { stopped_by: reason, limit_kind: _, next_calls: resume, ...rest } = report;
  const verdict = verdictOfFinding(simulation, found);
  const search = `The exhaustive search had stopped before: ${reason}.`;
  const purpose = 'For a shortest counterexample, resume the search';
  return {
    counterexample: found,
    report: {
      ...rest,
      ...addToAnswer(withWarnings(verdict, simulator.model.specification), {
        facts: [search],
        details: report.answer.details,
        nextSteps: nextStepsOf(simulation, undefined),
      }),
      simulation: simulationField(simulation),
      properties: propertiesOf(simulator.model, found, false),
      ...findingFields(found.finding),
      evidence: [evidenceOf(simulation, verdict)],
      ...(resume !== undefined && { next_calls: resume.map((call) => ({ ...call, purpose })) }),
    },
  };
}

/** Without a count, the time limit is the regular end of a simulation. */
function earlyStop({ totals: { ending, behaviors } }: Simulation, { count }: SpecificationRequest): Stop | undefined {
  if (ending?.kind !== 'limit') return undefined;
  const { limit } = ending.stop;
  // After the first behavior, the limit hits an arbitrary expression.
  if (behaviors === 0) return ending.stop;
  const isRegular = count === undefined && (limit.kind === 'time' || limit.kind === 'steps');
  return isRegular ? undefined : { limit, at: undefined, subject: undefined };
}

function verdictOfFinding(simulation: Simulation, { finding, originalSteps }: SimulatedFinding): Verdict {
  const { behaviors } = simulation.totals;
  const shortening = originalSteps > finding.trace.length - 1 ? `, and shortened from ${originalSteps} steps` : '';
  const origin = `The trace was found in random behavior ${behaviors} with seed ${simulation.simulator.settings.seed}${shortening}. A shorter one may exist.`;
  const answer = { outcome: sentence(findingText(finding)), facts: finding.trace.length > 1 ? [origin] : [] };
  return (finding.kind === 'error' ? unknown : violated)({ ...basisOf(simulation), ...answer });
}

function verdictWithoutFinding(simulation: Simulation, stop: Stop | undefined): Verdict {
  const { totals, simulator } = simulation;
  const { name, checked } = simulator.model.specification;
  const basis = basisOf(simulation);
  if (totals.ending?.kind === 'finding') {
    const outcome = `Undecided: random behavior ${totals.behaviors} failed in a worker thread but not in its replay, probably because a recursion was too deep for that thread.`;
    return unknown({ ...basis, outcome });
  }
  const sample = `${sampleText(simulation)}${constraintText(checked)}`;
  if (stop !== undefined) {
    const extent = totals.behaviors === 0 ? 'No behavior was completed.' : `No violation was found in ${sample}.`;
    return unknown({ ...basis, ...stopAnswer(stop, extent) });
  }
  const [only, second] = [...checked.invariants, ...checked.properties];
  const absent = checked.checkDeadlock ? 'deadlock' : 'failing assertion';
  const several = `All ${checked.invariants.length + checked.properties.length} properties of ${name} hold`;
  const subject = second === undefined ? `${truncate(only?.name ?? '')} holds` : several;
  const [first, ...others] = requirementsOf(simulation);
  const verdict = holdsIfExercised({
    ...basis,
    outcome: `${only === undefined ? `${name} has no ${absent}` : subject} in ${sample}.`,
    facts: ['Other behaviors were not checked.'],
    requires: first.isMet ? [first, ...others] : [first],
    unused: ignoredSource(simulator.model.specification),
  });
  const isSampled = verdict.verdict === 'unknown' && first.isMet;
  return addToAnswer(verdict, { facts: isSampled ? [`No safety violation was found in ${sample}.`] : [] });
}

/** The first requirement is that a step was taken. */
function requirementsOf({ simulator: { model }, totals }: Simulation): [Requirement, ...Requirement[]] {
  const { postconditions, possible } = model.specification.checked;
  const liveness = [...new Set(model.properties.temporal.map(({ name }) => name))];
  const unreached = possible.filter((_, index) => totals.goals[index]?.first === undefined);
  const names = (items: readonly { readonly name: string }[]): string => formatList(items.map(({ name }) => name));
  return [
    stepRequirement(model, totals),
    { ...NO_PROPERTY, isMet: hasSomethingToCheck(model) },
    {
      isMet: liveness.length === 0,
      missing: `Simulation does not check liveness, so ${truncate(formatList(liveness))} was not decided`,
      remedy: 'check it with an exhaustive search on smaller constants, and simulate without it',
    },
    {
      isMet: postconditions.length === 0,
      missing: `Simulation does not evaluate the postcondition ${names(postconditions)}`,
      remedy: 'remove it from the configuration',
    },
    {
      isMet: unreached.length === 0,
      missing: `No sampled behavior satisfies the _POSSIBLE predicate ${names(unreached)}`,
      remedy: 'simulate more or longer behaviors, or search exhaustively',
    },
  ];
}

function stepRequirement({ behavior, specification }: Model, { steps, ending }: Simulation['totals']): Requirement {
  if (behavior === undefined)
    return {
      isMet: false,
      missing: `${specification.name} has no behavior to simulate`,
      remedy: 'define Spec, or Init and Next, or name them in the configuration',
    };
  if (ending?.kind === 'no-initial-state')
    return {
      isMet: false,
      missing: 'No state satisfies the initial predicate and the constraints',
      remedy: 'look for an empty set or contradictory conjuncts, and check the values of the constants',
    };
  return {
    isMet: steps > 0,
    missing: 'No simulated behavior left its initial state',
    remedy: 'check the guards of the actions, and the constraints',
  };
}

function basisOf({ totals: { behaviors, steps } }: Simulation) {
  return { basis: 'sampled', exercised: { behaviors, steps } } as const;
}

function sampleText({ totals: { behaviors, longest, steps }, simulator }: Simulation): string {
  const sizes = `${plural(steps, 'step')} in total, seed ${simulator.settings.seed}`;
  return `${plural(behaviors, 'random behavior')} of up to ${plural(longest, 'step')} (${sizes})`;
}

function simulationField({ totals, simulator }: Simulation): NonNullable<SpecificationReport['simulation']> {
  const { behaviors, steps, longest, generated } = totals;
  const { seed, depth } = simulator.settings;
  return { behaviors, steps, longest, generated: generated.reduce((sum, count) => sum + count, 0), seed, depth };
}

function evidenceOf(simulation: Simulation, verdict: Verdict): SpecificationReport['evidence'][number] {
  const method = 'random simulation that checks every successor of each visited state';
  return { kind: 'simulation', claim: summaryOf(verdict), method, result: sampleText(simulation) };
}

/** A property with a liveness conjunct stays `unknown`. */
function propertiesOf(
  { specification: { checked }, properties }: Model,
  found: SimulatedFinding | undefined,
  isSampleComplete: boolean,
): NonNullable<SpecificationReport['properties']> {
  return [...checked.invariants, ...checked.properties].map(({ name }) => {
    const holds = isSampleComplete && properties.temporal.every((each) => each.name !== name);
    return { name, status: found?.finding.property === name ? 'violated' : holds ? 'holds' : 'unknown' };
  });
}

function witnessesOf({ simulator, totals }: Simulation, budget: Budget): NonNullable<SpecificationReport['witnesses']> {
  return simulator.model.specification.checked.possible.flatMap(({ name }, index) => {
    const { count = 0, first } = totals.goals[index] ?? {};
    const found = first === undefined ? undefined : simulator.explain(first, budget, index);
    return found === undefined ? [] : [{ name, count, steps: found.finding.trace.map(stepOf) }];
  });
}

/** The assumptions about liveness do not apply, because it is not checked. */
function withoutSearchOptions({ specification }: Model): Model['specification'] {
  return { ...specification, checked: { ...specification.checked, properties: [] } };
}

function* sampleBehaviors({ simulator, totals }: Simulation, count: number, budget: Budget): Iterable<ModelBehavior> {
  const available = totals.ending?.kind === 'finding' ? 0 : totals.behaviors;
  for (let number = 0; number < Math.min(count, available); number++) {
    const trace = simulator.traceOf(number, budget);
    const description = `Random behavior ${number + 1} with seed ${simulator.settings.seed}`;
    yield { model: simulator.model, trace, description };
  }
}

function nextStepsOf({ totals, found, simulator }: Simulation, stop: Stop | undefined): Text[] {
  if (found !== undefined) return found.finding.kind === 'deadlock' ? [DEADLOCK_ADVICE] : [];
  if (stop?.limit.kind === 'memory') return [text`Lower the depth, or raise ${arg('max_memory_mb')}.`];
  if (stop !== undefined)
    return stop.limit.kind === 'interrupt'
      ? []
      : [text`Lower the count or the depth, or raise ${arg('time_limit_ms')}.`];
  if (totals.steps === 0) return [];
  const { seed, depth } = simulator.settings;
  const deeper = totals.longest === depth ? text`, or longer ones with ${arg('depth', 2 * depth)}` : '';
  return [text`Sample other behaviors with ${arg('seed', (seed + 1) % Number.MAX_SAFE_INTEGER)}${deeper}.`];
}
