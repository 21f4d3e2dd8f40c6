/**
 * Runs one step of a protocol node to completion: messages to itself are handled immediately and in order, writes are
 * durable immediately, and each option of a `choose` is a separate outcome. A node can crash only between steps.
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
  /** For a crashed node, its last state before the crash. */
  readonly state: NodeState<unknown>;
  /** The durable state, wrapped in an object so that an empty disk also serializes. */
  readonly disk: { readonly durable?: unknown };
}

export interface NodeResponse {
  readonly client: number;
  readonly number: number;
  readonly response: Response;
}

export interface NodeStep {
  readonly cell: NodeCell;
  readonly sends: readonly Envelope<unknown>[];
  readonly answers: readonly NodeResponse[];
  /** The nondeterministic choices made during the step. */
  readonly choices: readonly number[];
}

/** Starts a node from the contents of its disk. */
export function startNode(
  protocol: AnyProtocol,
  config: unknown,
  self: NodeIndex,
  disk: NodeCell['disk'],
  incarnation: number,
): readonly NodeStep[] {
  const first = protocol.initial(config, self, disk.durable, incarnation);
  const cell: NodeCell = { isUp: true, incarnation, timers: [], state: first.state, disk };
  return applyOutputs(protocol, emptyStep(cell), NO_LOCAL_INPUTS, first);
}

/** The outcomes of an input to a node that is up. */
function stepNode(protocol: AnyProtocol, cell: NodeCell, input: Input<unknown>): readonly NodeStep[] {
  return handleInput(protocol, emptyStep(cell), NO_LOCAL_INPUTS, input);
}

/** The alternatives for one input that a node sends to itself. */
type LocalInput = readonly Input<unknown>[];

const NO_LOCAL_INPUTS: readonly LocalInput[] = [];

function emptyStep(cell: NodeCell): NodeStep {
  return { cell, sends: [], answers: [], choices: [] };
}

/** `waiting` holds the node's pending inputs to itself, which are handled next. */
function handleInput(
  protocol: AnyProtocol,
  before: NodeStep,
  waiting: readonly LocalInput[],
  input: Input<unknown>,
): readonly NodeStep[] {
  const chosen = input.kind === 'choice' ? { ...before, choices: [...before.choices, input.chosen] } : before;
  return applyOutputs(protocol, chosen, waiting, protocol.step(before.cell.state, input));
}

function applyOutputs(
  protocol: AnyProtocol,
  before: NodeStep,
  waiting: readonly LocalInput[],
  { state, outputs }: Step<NodeState<unknown>, unknown, unknown>,
): readonly NodeStep[] {
  const { self } = state;
  let { timers, disk } = before.cell;
  const localInputs = [...waiting];
  const sends = [...before.sends];
  const answers = [...before.answers];
  for (const output of outputs)
    switch (output.kind) {
      case 'send':
        if (output.to === self) localInputs.push([{ kind: 'message', from: self, message: output.message }]);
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
        localInputs.push(
          Array.from({ length: output.options }, (_, chosen) => ({ kind: 'choice', name: output.name, chosen })),
        );
        break;
      case 'respond':
        answers.push({ client: output.client, number: output.number, response: output.response });
    }
  const { isUp, incarnation } = before.cell;
  const cell = { isUp, incarnation, timers, state, disk };
  const result: NodeStep = { cell, sends, answers, choices: before.choices };
  const [next, ...rest] = localInputs;
  return next === undefined ? [result] : next.flatMap((input) => handleInput(protocol, result, rest, input));
}

/** A node step as an actor step: the cell is the actor's state, and responses are observations. */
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
  const observations = answers.map((answer): ClusterObservation => ({ kind: 'answered', ...answer, node }));
  const step = { state: cell, sends, observations: [...before, ...observations] };
  return choices.length === 0 ? step : { ...step, choices };
}

/** Returns undefined for a delivery that changes nothing and sends nothing, so the message can stay in flight. */
export function deliveryStep(node: NodeIndex, before: NodeCell, steps: readonly NodeStep[]): CellStep | undefined {
  if (steps.length === 0) return undefined;
  const step = onlyOutcome(steps.map((each) => cellStep(node, each, [])));
  const isIdle = step.sends.length === 0 && step.observations?.length === 0;
  return isIdle && isSameCell(step.state, before) ? undefined : step;
}

/** Most idle steps return the same objects, so an identity check usually avoids serialization. */
function isSameCell(after: NodeCell, before: NodeCell): boolean {
  const { state, timers, disk } = before;
  const isUntouched = after.state === state && after.timers === timers && after.disk === disk;
  return isUntouched || serializeCell(after) === serializeCell(before);
}

export function onlyOutcome(steps: readonly CellStep[]): CellStep {
  invariant(steps.length === 1, 'a node may only make choices on timers and requests');
  return steps[0] as CellStep;
}

/** Omits the config, which all states share. */
export function serializeCell({ isUp, incarnation, timers, state, disk }: NodeCell): string {
  const text = serializeFields({ ...state, config: undefined });
  return `${isUp ? 'up' : 'down'} ${incarnation} ${timers.join()} ${text} ${serializeFields(disk)}`;
}

/** Caches the JSON of parts that many states share: logs, entries, configurations. */
const jsonCache = new WeakMap<object, string>();

/** A memoized `JSON.stringify` for plain data. */
function serialize(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const cached = jsonCache.get(value);
  if (cached !== undefined) return cached;
  const text = Array.isArray(value)
    ? `[${value.map((item) => serialize(item) ?? 'null').join()}]`
    : serializeFields(value);
  jsonCache.set(value, text);
  return text;
}

function serializeFields(value: object): string {
  const fields: string[] = [];
  for (const [field, inner] of Object.entries(value)) {
    const text = serialize(inner);
    if (text !== undefined) fields.push(`"${field}":${text}`);
  }
  return `{${fields.join()}}`;
}
