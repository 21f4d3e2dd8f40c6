/** Reads the steps of a plan, such as `drain a, b`, and writes them in the same form. */
import {
  type Action,
  applyStep,
  changesMembers,
  initialState,
  nodesOf,
  type PlanModel,
  type PlanState,
  type Step,
  type Target,
  WAIT,
} from '../../engines/audit/plan/plan-model.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { arg, text } from '../../kernel/text.ts';
import { createNameResolver } from '../domain-names.ts';

export interface WrittenStep {
  readonly text: string;
  readonly action: Action;
  readonly verb: string;
  readonly names: readonly string[];
}

const FORMS: readonly (readonly [Action, RegExp])[] = [
  ['stop', /^(stop|drain|restart|reboot) (.+)/i],
  ['start', /^(start|uncordon) (.+)/i],
  ['wait', /^(wait)(?: until in sync| for sync| (?:for )?(.+))?$/i],
  ['add-learner', /^(add)[ -]learner (.+)/i],
  ['add-learner', /^(add) (.+) as (?:a )?learner$/i],
  ['add', /^(add) (.+)/i],
  ['promote', /^(promote) (.+)/i],
  ['remove', /^(remove) (.+)/i],
  ['move-leader', /^(move)[ _-](?:the )?leader (?:to )?(.+)/i],
];

const EXPECTED =
  'stop, drain, restart or start with nodes, hosts or zones; wait; or add, add-learner, promote, remove or move-leader with one member';

export function parseSteps(plan: readonly string[]): WrittenStep[] {
  const steps = plan.map((written, at): WrittenStep => {
    const line = written
      .trim()
      .replace(/^(?:\d+[.)]|[-*]) /, '')
      .replaceAll(/\s+/g, ' ');
    const [action, form] = FORMS.find(([, each]) => each.test(line)) ?? [];
    const [, verb = '', list = ''] = form?.exec(line) ?? [];
    const names = list.split(/[ ,]+(?:and )?/).filter((name) => name !== '');
    const isSingle = action !== undefined && (changesMembers({ action }) || action === 'move-leader');
    if (action === undefined || (isSingle ? names.length !== 1 : action !== 'wait' && names.length === 0))
      return failOnStep(at, written, 'the step was not understood', EXPECTED);
    return { text: written, action, verb: verb.toLowerCase(), names };
  });
  const [first] = steps;
  if (first !== undefined && steps.every(({ action }) => action === 'wait'))
    failOnStep(0, first.text, 'the plan only waits, so there is nothing to check', 'a step that changes a node');
  // Only a learner can be promoted.
  return steps.map((step, at) => {
    const next = steps.slice(at + 1).find((each) => changesMembers(each) && each.names[0] === step.names[0]);
    return step.action === 'add' && next?.action === 'promote' ? { ...step, action: 'add-learner' } : step;
  });
}

/** The names that are no members before the plan adds them. */
export function newcomersOf(steps: readonly WrittenStep[]): string[] {
  const changes = Map.groupBy(steps.filter(changesMembers), ({ names: [name = ''] }) => name);
  return [...changes].flatMap(([name, [first]]) => (first?.action.startsWith('add') === true ? name : []));
}

export interface ResolvedSteps {
  readonly steps: readonly Step[];
  /** The names that matched a node only by its number, each with that node. */
  readonly assumedNames: readonly string[];
}

/** `places` are further hosts and zones, on which a step has no effect. */
export function resolveSteps(
  model: PlanModel,
  written: readonly WrittenStep[],
  places: ReadonlySet<string> = new Set(),
): ResolvedSteps {
  const resolve = createNameResolver(model.cluster, places);
  const assumed = new Set<string>();
  let state = initialState(model);
  const steps = written.map((each, at): Step => {
    const isOfNode = changesMembers(each) || each.action === 'move-leader';
    const targets = each.names.map((name): Target => {
      const { label, domains: all } = resolve(name, `plan[${at}]`);
      const domains = isOfNode ? all.filter(({ kind }) => kind === 'node') : all;
      if (isOfNode && domains.length !== 1)
        failOnStep(at, each.text, `${name} is not one member`, 'the name of a single node');
      if (label !== name) assumed.add(label);
      const nodes = [...new Set(domains.flatMap((domain) => domain.nodes))];
      return { name, nodes, unplaced: domains.flatMap(({ unplaced }) => unplaced) };
    });
    const step = { action: each.action, verb: each.verb, targets };
    const fault = faultOf(model, state, step);
    if (fault !== undefined) failOnStep(at, each.text, fault, 'a step that applies to the members at that point');
    state = applyStep(model, state, step);
    return step;
  });
  // The product promotes such a member by itself, so that state belongs to the plan too.
  return { steps: state.seats.includes('joining') ? [...steps, WAIT] : steps, assumedNames: [...assumed] };
}

function faultOf({ ledGroups, voting }: PlanModel, { seats }: PlanState, step: Step): string | undefined {
  const [node = -1] = nodesOf(step);
  const name = step.targets[0]?.name;
  const groupOfNode = ledGroups.findIndex(({ members }) => members.some(({ index }) => index === node));
  if (step.action === 'move-leader')
    return ledGroups[groupOfNode]?.canTransfer
      ? undefined
      : `no way to move the leadership to ${name} is modeled, so omit this step`;
  if (!changesMembers(step)) return undefined;
  if (groupOfNode !== voting?.led) return `a plan changes the members of one consensus group, and ${name} is not in it`;
  const seat = seats[node];
  if (step.action === 'promote') return seat === 'learner' ? undefined : `${name} is not a learner`;
  if (step.action === 'remove') {
    const isLast = ledGroups[groupOfNode]?.members.every(({ index }) => index === node || seats[index] !== 'member');
    return seat === 'outside' ? `${name} is not a member` : isLast ? `${name} is the last voter` : undefined;
  }
  if (seat !== 'outside') return `${name} is already a member`;
  return step.action === 'add-learner' && voting.promotion === 'none' ? 'the product has no learners' : undefined;
}

export function formatStep(
  { action, verb, targets }: Step,
  list = (names: string[]): string => names.join(', '),
): string {
  const word = action === 'stop' || action === 'start' ? (verb ?? action) : action;
  return `${word} ${list(targets.map(({ name }) => name))}`.trimEnd();
}

function failOnStep(at: number, step: string, message: string, expected: string): never {
  return fail('input/invalid', {
    message,
    path: `plan[${at}]`,
    received: renderReceived(step),
    expected,
    nextStep: text`For example: ${arg('plan', ['drain a, b', 'wait', 'add-learner d', 'wait', 'promote d', 'move-leader d', 'remove c'])}`,
  });
}
