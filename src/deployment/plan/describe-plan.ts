/** Words the result of a plan: its first failure or its exposed steps, a better order, and its pauses. */
import type { Effect } from '../../engines/audit/cluster.ts';
import { isOutage } from '../../engines/audit/impact.ts';
import { type CheckedStep, EXPOSURES_MAX, fails, isExposed } from '../../engines/audit/plan/check-plan.ts';
import { nodesOf, type Rejection, stateOfNode } from '../../engines/audit/plan/plan-model.ts';
import { type Additions, type Answer, present } from '../../kernel/answer.ts';
import { formatList, plural } from '../../kernel/format.ts';
import { formatSeconds } from '../../kernel/outage.ts';
import { countGroups, EFFECT_PHRASES } from '../group-names.ts';
import { listNames } from '../wording.ts';
import { exposedSteps, type JudgedPlan, pauseOf, totalMs } from './judge-plan.ts';
import type { PlanSubject } from './plan-subject.ts';
import { formatStep } from './read-steps.ts';

const LISTED = { steps: 16, names: 3, numbers: 12, stepsPerSentence: 5 };

/** For a plan whose status is `violated` or `holds`. */
export function describePlan(plan: JudgedPlan): Answer {
  const { subject, checker, steps, reordering } = plan;
  const last = steps.at(-1) as CheckedStep;
  const better = reordering?.steps;
  const isSure = better?.every(({ impact }) => impact.outcome !== 'unknown');
  const claim = isSure
    ? fails(last)
      ? 'works'
      : 'is safer'
    : 'may work, although the input does not show enough to confirm it';
  const order = better && `This order ${claim}: ${listSteps(better, 'better_order')}`;
  const remedy =
    order && present([order, better.some(isExposed) ? `In it, ${describeExposure(plan, better)}.` : '']).join(' ');
  if (fails(last)) return { outcome: describeFailure(plan, last), remedy, conditions: premisesOf(plan) };
  const kept = checker.survival.keepsWrites ? ', or can lose an acknowledged write' : '';
  const survived = [...new Set(checker.survival.losses.map(({ kind }) => kind))];
  const further =
    survived.length === 0
      ? ''
      : ` The state after each step also survives the loss of any ${formatList(survived, 'or')}.`;
  return {
    outcome: steps.some(isExposed)
      ? `The plan does not meet the requirement: ${describeExposure(plan, steps)}. Without a further failure, no step stops writes.`
      : `No step of the plan stops reads or writes${kept}.${further}`,
    remedy:
      remedy ??
      (steps.some(isExposed) ? 'No safer order was found: keep those steps short, or add replicas first.' : undefined),
    conditions: premisesOf(plan),
    ...describePauses(subject, steps),
  };
}

/** Ends a sentence. `field` has the steps of a long plan. */
export function listSteps(steps: readonly CheckedStep[], field: string): string {
  const isShort = steps.length <= LISTED.steps && steps.every(({ step }) => step.targets.length <= LISTED.names);
  const written = steps.map(({ step }) => formatStep(step, formatList));
  const sentences = Map.groupBy(written, (_, at) => Math.floor(at / LISTED.stepsPerSentence))
    .values()
    .map((each) => each.join(', '));
  return isShort ? `${[...sentences].join('. Then ')}.` : `the ${steps.length} steps in plan.${field}.`;
}

function describeFailure({ subject, steps }: JudgedPlan, checked: CheckedStep): string {
  const { step, before, rejection, impact } = checked;
  const head = `Step ${steps.length} (${formatStep(step, listNames)})`;
  if (rejection !== undefined) return `${head} fails, because ${describeRejection(subject, checked, rejection)}.`;
  if (!isOutage(impact.outcome))
    return `${head} can lose the latest writes to ${countGroups(impact.groups.may_lose_writes)}, if the stop is no clean handover.`;
  const effect = impact.outcome as Effect;
  const groups = impact.groups[effect];
  const involved = new Set(
    groups.flatMap(
      ({ conditions, members }) => members?.map(({ index }) => index) ?? conditions.flatMap(({ nodes }) => nodes),
    ),
  );
  const isOut = (node: number): boolean =>
    involved.has(node) && before.seats[node] === 'member' && stateOfNode(subject.model, before, node) !== 'up';
  const out = subject.model.cluster.nodes.flatMap(({ name }, node) =>
    isOut(node) && !nodesOf(step).includes(node) ? name : [],
  );
  const controls = groups.length === 1 ? groups[0]?.controls : undefined;
  const result =
    controls === undefined
      ? `${EFFECT_PHRASES[effect]} ${countGroups(groups)}`
      : `breaks ${countGroups(groups)}, which stops ${controls}`;
  return present([
    `${head} ${result}.`,
    out.length === 0
      ? ''
      : `At that point, ${out.length === 1 ? 'node' : 'nodes'} ${listNames(out)} ${out.length === 1 ? 'is' : 'are'} down or not known to be in sync.`,
    step.action === 'add' ? 'A new voter raises the quorum before it can acknowledge a write.' : '',
  ]).join(' ');
}

function describeRejection({ model, products }: PlanSubject, { step }: CheckedStep, rejection: Rejection): string {
  const name = step.targets[0]?.name;
  const product = products[nodesOf(step)[0] ?? -1];
  const { title = 'the cluster', reconfiguration: { relaxedIn } = {} } = product ?? {};
  const reasons: Readonly<Record<Rejection, string>> = {
    voter_away: `${title} by default rejects a new member while a voter is down or not yet connected${relaxedIn ? `. From ${relaxedIn} on, it accepts one if the running voters are a majority of the enlarged cluster` : ''}`,
    too_many_learners: `${title} by default allows only ${plural(model.voting?.learnersMax ?? 0, 'learner')} at a time`,
    too_many_voters: `${title} allows at most ${model.voting?.votersMax} voters`,
    not_in_sync: `${name} is not known to be in sync at that point`,
    not_synchronous: `${title} switches over only to a synchronous standby, and ${name} may not be one at that point`,
    is_leader: `${title} does not remove its leader`,
    cannot_lead: `${name} cannot lead: it has no data, has no vote, or is never promoted`,
  };
  return reasons[rejection];
}

/** A clause, e.g. "during steps 3 and 7, the loss of zone a would stop writes". */
export function describeExposure({ checker }: JudgedPlan, steps: readonly CheckedStep[]): string {
  const numbers = exposedSteps(steps);
  const losses = [...new Set(steps.flatMap(({ exposedTo }) => exposedTo.map(({ kind, name }) => `${kind} ${name}`)))];
  const kinds = [...new Set(steps.flatMap(({ exposedTo }) => exposedTo.map(({ kind }) => kind)))];
  const when =
    numbers.length > LISTED.numbers
      ? `${numbers.length} steps (plan.exposed_steps)`
      : `${numbers.length === 1 ? 'step' : 'steps'} ${formatList(numbers.map(String))}`;
  const harm = checker.survival.keepsWrites ? 'stop or lose writes' : 'stop writes';
  if (losses.length === 1) return `during ${when}, the loss of ${losses[0]} would ${harm}`;
  const isOneEach = numbers.length < EXPOSURES_MAX && steps.every(({ exposedTo }) => exposedTo.length <= 1);
  const inTurn = isOneEach
    ? ` (in turn ${formatList(steps.flatMap(({ exposedTo }) => exposedTo.map(({ name }) => name)))})`
    : '';
  return `during ${when}, the loss of one ${formatList(kinds, 'or')}${inTurn} can ${harm}`;
}

export function describePauses(subject: PlanSubject, steps: readonly CheckedStep[]): Additions {
  const pauses = present(steps.map((step) => pauseOf(subject, step)));
  if (pauses.length === 0) return {};
  const total = totalMs(pauses);
  const hasStandby = subject.model.ledGroups.some(({ members }) =>
    members.some(({ isSynchronous }) => isSynchronous === true),
  );
  const when = `A leader${hasStandby ? ' or a synchronous standby' : ''} can change in ${plural(pauses.length, 'step')}`;
  if (total === undefined) return { facts: [`${when}, which pauses writes for a time that is not modeled.`] };
  const longest = atMost(Math.max(...pauses.map(({ ms = 0 }) => ms)));
  const bound = pauses.length === 1 ? longest : `${longest} each, and ${atMost(total)} in all`;
  return {
    facts: [`${when}, which pauses writes for at most ${bound}.`],
    details: [
      'A pause is bounded by one failover on a local network, whose first election succeeds. A clean handover is shorter.',
    ],
  };
}

function atMost(ms: number): string {
  return formatSeconds(Math.ceil(ms / 1000));
}

/** The assumptions about the nodes that a plan drains, and about those that lag. */
export function premisesOf({ subject: { model }, steps }: JudgedPlan): string[] {
  const { seats = [], added = [] } = steps.at(-1)?.state ?? {};
  const lagging = model.cluster.nodes.flatMap(({ name, state }, node) =>
    (state === 'behind' || state === 'down') && seats[node] !== 'outside' && !added.includes(node) ? name : [],
  );
  return present([
    steps.some(({ step }) => step.verb === 'drain')
      ? 'Assumed: a drained pod returns with its data, on a host that no later step drains.'
      : '',
    lagging.length > 0 ||
    model.cluster.groups.some(({ missingReplicas }) => missingReplicas > 0 && !steps.at(-1)?.state.isReconfigured)
      ? `No step counts on what is down or behind now${lagging.length === 0 ? '' : ` (${listNames(lagging)})`}, so a wait can end without it.`
      : '',
  ]);
}
