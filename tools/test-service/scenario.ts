/** Translates between the schedules of a service test and the steps of a scenario. */

import type { Action } from '../../src/engines/harness/scenario.ts';
import type { Deviation, DeviationKind, ServiceSchedule } from '../../src/engines/services/model/schedule.ts';
import { actorsOf, isWebhook, type ServicePlan } from '../../src/engines/services/model/service-plan.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { Scenario } from '../testing/schema.ts';

type Step = Scenario['steps'][number];

interface StepForm {
  readonly do: Action;
  /** The field that names the actor. */
  readonly actor: 'node' | 'from' | 'to';
  readonly outcome?: 'error';
  readonly type?: string;
  readonly options?: readonly ('nodes' | 'ms')[];
}

const FORMS: Readonly<Record<DeviationKind, StepForm>> = {
  switch: { do: 'hold', actor: 'node', options: ['nodes', 'ms'] },
  split: { do: 'hold', actor: 'node', type: 'implicit-commit', options: ['nodes', 'ms'] },
  'split-batch': { do: 'hold', actor: 'node', options: ['nodes', 'ms'] },
  'late-reply': { do: 'hold', actor: 'node', type: 'reply', options: ['nodes', 'ms'] },
  overtake: { do: 'hold', actor: 'from', options: ['ms'] },
  'early-webhook': { do: 'hold', actor: 'to' },
  outcome: { do: 'release', actor: 'from' },
  'lose-response': { do: 'drop', actor: 'to' },
  'lose-request': { do: 'drop', actor: 'from' },
  error: { do: 'drop', actor: 'from', outcome: 'error' },
  'error-after-effect': { do: 'drop', actor: 'to', outcome: 'error' },
  'saved-error': { do: 'drop', actor: 'to', outcome: 'error', type: 'saved' },
  outage: { do: 'partition', actor: 'from', options: ['ms'] },
  'outage-after-effect': { do: 'partition', actor: 'to', options: ['ms'] },
  late: { do: 'delay', actor: 'from', options: ['ms'] },
  'client-timeout': { do: 'timeout', actor: 'node' },
  evict: { do: 'drop', actor: 'node', type: 'evict' },
  pause: { do: 'pause', actor: 'node', options: ['ms'] },
  lag: { do: 'delay', actor: 'node', type: 'lag' },
  stop: { do: 'crash', actor: 'node', type: 'stop' },
  failover: { do: 'partition', actor: 'node', type: 'failover' },
  kill: { do: 'crash', actor: 'node' },
};
const EXPECTED =
  'start(nodes, where) first, then hold(node, from or to, at, nodes), release(from, at, type), drop(to or from, at, outcome), partition(from or to, at, ms), delay(from, at, ms), timeout(node, at), pause(node, at, ms) or crash(node, at)';
/** The settings of a `start` step. */
const WHERE: Readonly<Record<string, string | number>> = { replicas: 1, clock: 'exact', jobs: 'first' };

export function toScenario({ order, deviations, isShared, isExact, isSpaced }: ServiceSchedule): Scenario {
  const steps = deviations.map(
    ({ kind, actor, at, occurrence, first, pauseMs, outcome, splitAfter, isOptional }): Step => {
      const form = FORMS[kind];
      const options = {
        count: occurrence > 1 ? occurrence : undefined,
        outcome: form.outcome,
        type: splitAfter === undefined ? (outcome ?? form.type) : `after-statement-${splitAfter}`,
        nodes: first && [...first],
        ms: pauseMs,
        optional: isOptional,
      };
      return { do: form.do, [form.actor]: actor, at, ...defined(options) };
    },
  );
  const where = {
    ...(isShared && { replicas: 1 }),
    ...(isExact && { clock: 'exact' }),
    ...(isSpaced && { jobs: 'first' }),
  };
  return { steps: [{ do: 'start', nodes: [...order], ...((isShared || isExact || isSpaced) && { where }) }, ...steps] };
}

export function toSchedule({ steps }: Scenario, plan: ServicePlan): ServiceSchedule {
  const actors = actorsOf(plan);
  for (const [index, step] of steps.entries()) {
    const stranger = [step.node, step.from, step.to, ...(step.nodes ?? [])].find(
      (name) => name !== undefined && !actors.includes(name) && !isWebhook(name),
    );
    if (stranger !== undefined)
      reject(step, index, `the test file has no actor ${stranger}`, `one of ${actors.join(', ')}`);
  }
  const [first] = steps;
  const start = first?.do === 'start' && hasOnly(first, ['node', 'nodes', 'where']) ? first : undefined;
  const where = start?.where ?? {};
  if (start && Object.entries(where).some(([name, value]) => WHERE[name] !== value))
    reject(start, 0, 'a service test has no such setting', `some of ${JSON.stringify(WHERE)}`);
  return {
    ...('replicas' in where && { isShared: true }),
    ...('clock' in where && { isExact: true }),
    ...('jobs' in where && { isSpaced: true }),
    order: [start?.node ?? [], start?.nodes ?? []].flat(),
    deviations: steps.flatMap((step, index) => (step === start ? [] : toDeviation(step, index))),
  };
}

function toDeviation(step: Step, index: number): Deviation {
  const { at, count = 1, nodes, ms, optional } = step;
  for (const [kind, form] of Object.entries(FORMS) as [DeviationKind, StepForm][]) {
    const actor = step[form.actor];
    const fields = parseType(kind, step);
    const fits =
      form.do === step.do &&
      form.outcome === step.outcome &&
      fields !== undefined &&
      hasOnly(step, [form.actor, ...(form.options ?? []), 'at', 'type', 'count', 'outcome', 'optional']);
    if (fits && actor !== undefined && at !== undefined)
      return { kind, actor, at, occurrence: count, first: nodes, pauseMs: ms, isOptional: optional, ...fields };
  }
  return reject(step, index, 'a service test has no such step', EXPECTED);
}

/** Returns undefined if the step's type does not fit the kind. */
function parseType(kind: DeviationKind, { type }: Step): Pick<Deviation, 'outcome' | 'splitAfter'> | undefined {
  if (kind === 'outcome') return type === undefined ? undefined : { outcome: type };
  if (kind !== 'split-batch') return type === FORMS[kind].type ? {} : undefined;
  const count = /^after-statement-([1-9]\d*)$/.exec(type ?? '')?.[1];
  return count === undefined ? undefined : { splitAfter: Number(count) };
}

function hasOnly(step: Step, fields: readonly string[]): boolean {
  return Object.keys(defined(step)).every((field) => field === 'do' || fields.includes(field));
}

function reject(step: Step, index: number, message: string, expected: string): never {
  return fail('input/invalid', {
    message,
    path: `scenario.steps[${index}]`,
    received: renderReceived(step),
    expected,
    nextStep: 'For example, to lose a response: {"do":"drop","to":"A","at":"POST /charges"}',
  });
}
