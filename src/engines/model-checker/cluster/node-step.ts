/**
 * One step of a node of a protocol, to the end: what it gives itself is handed over at once, in order, writes reach the
 * disk at once, and each answer to a `choose` is an outcome of its own. A node crashes between steps, never within one.
 */

import { invariant } from '../../../kernel/invariant.ts';
import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyProtocol, Input, NodeState, Response, Step } from '../../protocols/protocol.ts';
import type { ActorStep, Envelope } from '../actors/actor-model.ts';
import type { ClusterObservation } from './cluster-environment.ts';

export interface NodeCell {
  readonly isUp: boolean;
  readonly incarnation: number;
  /** Armed timers, sorted. */
  readonly timers: readonly string[];
  /** Of a node that is down: the one it had. */
  readonly state: NodeState<unknown>;
  /** What the disk holds, as an object of its own so that its absence prints too. */
  readonly disk: { readonly durable?: unknown };
}

export interface Answer {
  readonly client: number;
  readonly number: number;
  readonly response: Response;
}

export interface NodeStep {
  readonly cell: NodeCell;
  readonly sends: readonly Envelope<unknown>[];
  readonly answers: readonly Answer[];
  /** What the node chose on the way. */
  readonly choices: readonly number[];
}

/** A start with what the disk holds. */
export function startNode(
  protocol: AnyProtocol,
  config: unknown,
  self: NodeIndex,
  disk: NodeCell['disk'],
  incarnation: number,
): readonly NodeStep[] {
  const first = protocol.initial(config, self, disk.durable, incarnation);
  const cell: NodeCell = { isUp: true, incarnation, timers: [], state: first.state, disk };
  return carriedOut(protocol, fresh(cell), NO_OWN, first);
}

/** The outcomes of an input to a node that is up. */
function stepNode(protocol: AnyProtocol, cell: NodeCell, input: Input<unknown>): readonly NodeStep[] {
  return give(protocol, fresh(cell), NO_OWN, input);
}

/** What a node gives itself next: one input, or one of several. */
type Own = readonly Input<unknown>[];

const NO_OWN: readonly Own[] = [];

function fresh(cell: NodeCell): NodeStep {
  return { cell, sends: [], answers: [], choices: [] };
}

/** `waiting` is what the node gave itself before, and comes next. */
function give(
  protocol: AnyProtocol,
  before: NodeStep,
  waiting: readonly Own[],
  input: Input<unknown>,
): readonly NodeStep[] {
  const chosen = input.kind === 'choice' ? { ...before, choices: [...before.choices, input.chosen] } : before;
  return carriedOut(protocol, chosen, waiting, protocol.step(before.cell.state, input));
}

function carriedOut(
  protocol: AnyProtocol,
  before: NodeStep,
  waiting: readonly Own[],
  { state, outputs }: Step<NodeState<unknown>, unknown, unknown>,
): readonly NodeStep[] {
  const { self } = state;
  let { timers, disk } = before.cell;
  const own = [...waiting];
  const sends = [...before.sends];
  const answers = [...before.answers];
  for (const output of outputs)
    switch (output.kind) {
      case 'send':
        if (output.to === self) own.push([{ kind: 'message', from: self, message: output.message }]);
        else sends.push({ to: output.to, message: output.message });
        break;
      case 'set_timer':
        if (!timers.includes(output.timer)) timers = [...timers, output.timer].toSorted();
        break;
      case 'cancel_timer':
        timers = timers.filter((timer) => timer !== output.timer);
        break;
      case 'persist':
        disk = { durable: output.durable };
        break;
      case 'choose':
        own.push(
          Array.from({ length: output.options }, (_, chosen) => ({ kind: 'choice', name: output.name, chosen })),
        );
        break;
      case 'respond':
        answers.push({ client: output.client, number: output.number, response: output.response });
    }
  const { isUp, incarnation } = before.cell;
  const cell = { isUp, incarnation, timers, state, disk };
  const reached: NodeStep = { cell, sends, answers, choices: before.choices };
  const [next, ...rest] = own;
  return next === undefined ? [reached] : next.flatMap((input) => give(protocol, reached, rest, input));
}

/** Steps of nodes as steps of actors: cells are their states, answers are told to the environment. */
export type CellStep = ActorStep<NodeCell, unknown, ClusterObservation>;

/** A node that is down takes no step. */
export function stepIfUp(protocol: AnyProtocol, cell: NodeCell, input: Input<unknown>): readonly NodeStep[] {
  return cell.isUp ? stepNode(protocol, cell, input) : [];
}

export function cellStep(
  node: NodeIndex,
  { cell, sends, answers, choices }: NodeStep,
  before: readonly ClusterObservation[],
): CellStep {
  const told = answers.map((answer): ClusterObservation => ({ kind: 'answered', ...answer, node }));
  const step = { state: cell, sends, observations: [...before, ...told] };
  return choices.length === 0 ? step : { ...step, choices };
}

/** A step that changes nothing and sends nothing did not happen: the message may as well stay on its way. */
export function received(node: NodeIndex, before: NodeCell, steps: readonly NodeStep[]): CellStep | undefined {
  if (steps.length === 0) return undefined;
  const step = onlyOutcome(steps.map((each) => cellStep(node, each, [])));
  const isIdle = step.sends.length === 0 && step.observations?.length === 0;
  return isIdle && isSameCell(step.state, before) ? undefined : step;
}

/** Most that changes nothing leaves the same objects, which need not be printed to be compared. */
function isSameCell(after: NodeCell, before: NodeCell): boolean {
  const { state, timers, disk } = before;
  const isUntouched = after.state === state && after.timers === timers && after.disk === disk;
  return isUntouched || textOfCell(after) === textOfCell(before);
}

export function onlyOutcome(steps: readonly CellStep[]): CellStep {
  invariant(steps.length === 1, 'nodes choose on timers and requests only');
  return steps[0] as CellStep;
}

/** A state holds its config by reference; it is the same for all. */
export function textOfCell({ isUp, incarnation, timers, state, disk }: NodeCell): string {
  const text = textOfMembers({ ...state, config: undefined });
  return `${isUp ? 'up' : 'down'} ${incarnation} ${timers.join()} ${text} ${textOfMembers(disk)}`;
}

/** Of parts that many states share: logs, entries, configurations. */
const texts = new WeakMap<object, string>();

/** What `JSON.stringify` gives for plain data. */
function textOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const known = texts.get(value);
  if (known !== undefined) return known;
  const text = Array.isArray(value) ? `[${value.map((item) => textOf(item) ?? 'null').join()}]` : textOfMembers(value);
  texts.set(value, text);
  return text;
}

function textOfMembers(value: object): string {
  const members: string[] = [];
  for (const [member, inner] of Object.entries(value)) {
    const text = textOf(inner);
    if (text !== undefined) members.push(`"${member}":${text}`);
  }
  return `{${members.join()}}`;
}
