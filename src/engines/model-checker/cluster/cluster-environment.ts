/**
 * The global state of a cluster outside its nodes: client progress, remaining fault budgets and the current partition.
 *
 * Each client issues one request at a time. Requests and responses are delivered instantly, which is the strictest case
 * for linearizability. A delayed request is modeled as a step that happens later, possibly after the client has its
 * response.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { CompletedRequest } from '../../protocols/property.ts';
import type { Command, Response } from '../../protocols/protocol.ts';
import {
  emptyHistory,
  type OperationEvent,
  type OperationHistory,
  type RegisterOperation,
  recordOperation,
} from '../actors/operation-history.ts';
import type { ClusterRequest } from './cluster-request.ts';

export interface ClusterEnvironment {
  readonly clients: readonly ClientProgress[];
  readonly left: Readonly<Record<Resource, number>>;
  /** The nodes on one side of the partition; empty if there is none. */
  readonly cutOff: readonly NodeIndex[];
  /** The operation history, if linearizability is checked. */
  readonly history: OperationHistory | null;
}

export type Resource = 'crashes' | 'disk_losses' | 'losses' | 'partitions' | 'timeouts';

export interface ClientProgress {
  /** The number of times each request has reached a node. */
  readonly sent: readonly number[];
  /** Whether the client is waiting for a response to its last request. */
  readonly isOpen: boolean;
  /** The responses received while waiting, in order. */
  readonly answers: readonly ClientResponse[];
}

export interface ClientResponse {
  readonly number: number;
  readonly response: Response;
  readonly node: NodeIndex;
}

export type ClusterObservation =
  | { readonly kind: 'spent'; readonly what: Resource }
  | { readonly kind: 'asked'; readonly client: number; readonly number: number }
  | ({ readonly kind: 'answered'; readonly client: number } & ClientResponse)
  | { readonly kind: 'cut'; readonly nodes: readonly NodeIndex[] };

export function initialEnvironment(request: ClusterRequest): ClusterEnvironment {
  const { operations, bounds, faults } = request;
  return {
    clients: operations.map(() => ({ sent: [], isOpen: false, answers: [] })),
    left: {
      crashes: faults.crashes,
      disk_losses: faults.diskLosses,
      losses: faults.losses,
      partitions: faults.partitions,
      timeouts: bounds.timeoutsMax ?? UNLIMITED,
    },
    cutOff: [],
    history: shouldCheckHistory(request) ? emptyHistory(operations.length) : null,
  };
}

/** Linearizability is checked only if all operations are register operations. */
export function shouldCheckHistory({ checksHistory, operations }: ClusterRequest): boolean {
  return checksHistory && operations.flat().every((command) => registerOperation(command) !== undefined);
}

function registerOperation({ kind, key = 0, value, expected }: Command): RegisterOperation | undefined {
  if (kind === 'read') return { kind, key };
  if (value === undefined) return undefined;
  if (kind === 'write') return { kind, key, value };
  return kind === 'cas' && expected !== undefined ? { kind, key, expected, value } : undefined;
}

/** JSON cannot represent Infinity. */
const UNLIMITED = -1;

/**
 * Client behavior: the operations, the maximum attempts per request, and the number of matching responses required from
 * distinct nodes.
 */
export interface ClientRules {
  readonly operations: readonly (readonly Command[])[];
  readonly attemptsMax: number;
  readonly responsesNeeded: number;
}

/** Returns the next environment, or undefined if the observation is not allowed now. */
export function afterObservation(
  rules: ClientRules,
  environment: ClusterEnvironment,
  observation: ClusterObservation,
): ClusterEnvironment | undefined {
  switch (observation.kind) {
    case 'spent':
      return afterSpending(environment, observation.what);
    case 'cut':
      return { ...environment, cutOff: observation.nodes };
    case 'asked':
    case 'answered': {
      const after = withClient(environment, observation.client, (client) =>
        observation.kind === 'asked'
          ? afterRequest(rules, client, observation)
          : afterResponse(rules, client, observation),
      );
      return updateHistory(rules, environment, after, observation);
    }
  }
}

/** Appends an invocation or completion to the history if the client started or stopped waiting. */
function updateHistory(
  { operations }: ClientRules,
  before: ClusterEnvironment,
  after: ClusterEnvironment | undefined,
  observation: ClusterObservation & { readonly kind: 'asked' | 'answered' },
): ClusterEnvironment | undefined {
  const { client, number } = observation;
  if (after === undefined || before.history === null) return after;
  const [wasOpen, isOpen] = [before, after].map(({ clients }) => clients[client]?.isOpen === true);
  const operation = registerOperation(operations[client]?.[number - 1] ?? { kind: 'unknown' });
  if (wasOpen === isOpen || operation === undefined) return after;
  const event: OperationEvent =
    observation.kind === 'asked' ? { kind: 'invoke', client, operation } : completionEvent(operation, observation);
  return { ...after, history: recordOperation(before.history, event) };
}

/** A redirect completes the operation as failed, because no node holds the request. */
function completionEvent(
  { kind }: RegisterOperation,
  { client, response }: { readonly client: number; readonly response: Response },
): OperationEvent {
  if (response.status !== 'ok') return { kind: 'fail', client };
  const { value } = response;
  return { kind: 'return', client, result: kind === 'read' && typeof value === 'number' ? value : null };
}

function afterSpending(environment: ClusterEnvironment, resource: Resource): ClusterEnvironment | undefined {
  const left = environment.left[resource];
  if (left === UNLIMITED) return environment;
  return left === 0 ? undefined : { ...environment, left: { ...environment.left, [resource]: left - 1 } };
}

function withClient(
  environment: ClusterEnvironment,
  client: number,
  change: (client: ClientProgress) => ClientProgress | undefined,
): ClusterEnvironment | undefined {
  const before = environment.clients[client];
  const after = before === undefined ? undefined : change(before);
  if (after === undefined) return undefined;
  return { ...environment, clients: environment.clients.map((each, at) => (at === client ? after : each)) };
}

/** An idle client can send its next request. An earlier request can also be retried, and may arrive late. */
function afterRequest(
  { attemptsMax }: ClientRules,
  { sent, isOpen, answers }: ClientProgress,
  { number }: { readonly number: number },
): ClientProgress | undefined {
  if (number === sent.length + 1) return isOpen ? undefined : { sent: [...sent, 1], isOpen: true, answers };
  const times = sent[number - 1];
  if (times === undefined || times >= attemptsMax) return undefined;
  return { sent: sent.with(number - 1, times + 1), isOpen, answers };
}

function afterResponse(
  { responsesNeeded }: ClientRules,
  client: ClientProgress,
  answer: ClientResponse,
): ClientProgress {
  const { sent, isOpen, answers } = client;
  const { number, response } = answer;
  if (!isOpen || number !== sent.length) return client;
  if (response.status === 'redirect') return afterRedirect(client);
  const responses = [...answers, answer];
  return { sent, isOpen: !hasEnoughResponses(responsesNeeded, responses, answer), answers: responses };
}

/** A redirect does not count as an attempt. */
function afterRedirect({ sent, answers }: ClientProgress): ClientProgress {
  const times = (sent.at(-1) ?? 0) - 1;
  return times > 0
    ? { sent: sent.with(-1, times), isOpen: true, answers }
    : { sent: sent.slice(0, -1), isOpen: false, answers };
}

/** Whether enough distinct nodes have returned matching responses. */
function hasEnoughResponses(
  needed: number,
  answers: readonly ClientResponse[],
  { number, response }: ClientResponse,
): boolean {
  if (needed === 1) return true;
  const text = JSON.stringify(response);
  const equal = answers.filter((each) => each.number === number && JSON.stringify(each.response) === text);
  return new Set(equal.map(({ node }) => node)).size >= needed;
}

/** All responses, grouped by client and in order of arrival. */
export function completedRequestsOf(
  environment: ClusterEnvironment,
  operations: readonly (readonly Command[])[],
): readonly CompletedRequest[] {
  return environment.clients.flatMap(({ answers }, client) =>
    answers.map(({ number, response, node }) => {
      const command = operations[client]?.[number - 1] ?? { kind: 'unknown' };
      return { request: { client, number, command }, response, node };
    }),
  );
}
