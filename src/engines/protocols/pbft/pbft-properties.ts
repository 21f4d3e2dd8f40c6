/** Properties of PBFT (§4.5.1), stated over the honest replicas. */
import type { NodeIndex } from '../../../kernel/units.ts';
import {
  type ClusterView,
  type CompletedRequest,
  checkedOnChanges,
  checkedOnResponses,
  type Monitor,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import { formatDigest, type PbftConfig, type PbftState, type Slot } from './pbft-state.ts';

const SOURCE = 'castro1999';

export function pbftProperties(config: PbftConfig): readonly Property<PbftState>[] {
  const honest = Array.from({ length: config.nodes - config.byzantine }, (_, index) => config.byzantine + index);
  return [
    {
      kind: 'always',
      name: 'agreement',
      statement: 'No two honest replicas commit different requests at the same sequence number, in any views.',
      source: SOURCE,
      ...checkedOnChanges(() => createAgreementCheck(config)),
    },
    {
      kind: 'always',
      name: 'one prepared request',
      statement: 'No two honest replicas prepare different requests at the same view and sequence number.',
      source: SOURCE,
      ...checkedOnChanges(() => createPreparedCheck(config)),
    },
    {
      kind: 'always',
      name: 'execution in order',
      statement:
        'Honest replicas that have executed the same number of requests have executed the same requests in the same order.',
      source: SOURCE,
      ...checkedOnChanges(() => createOrderCheck(config)),
    },
    {
      kind: 'always',
      name: 'validity',
      statement: 'All honest replicas return the same response to a request.',
      source: SOURCE,
      ...checkedOnResponses(() => createResponseCheck(config)),
    },
    {
      kind: 'sometimes',
      name: 'a request commits',
      statement: 'A request is committed and executed by an honest replica.',
      reached: ({ states }) => honest.some((node) => (states[node]?.service.seq ?? 0) > 0),
    },
    {
      kind: 'sometimes',
      name: 'a view change completes',
      statement: 'An honest replica enters a view after the first.',
      reached: ({ states }) => honest.some((node) => states[node]?.isActive === true && states[node].view > 0),
    },
    {
      kind: 'eventually',
      name: 'honest replicas agree on the log',
      statement: 'All honest replicas have executed the same requests.',
      holds: (view) => checkSameLog(honest, view),
    },
  ];
}

/** Runs `check` on each slot that differs between the two states. */
function forChangedSlots(
  before: PbftState | undefined,
  after: PbftState,
  check: (seq: number, slot: Slot) => ViolationMessage,
): ViolationMessage {
  if (before?.slots === after.slots) return undefined;
  const low = after.stable.service.seq;
  const shift = before === undefined ? 0 : low - before.stable.service.seq;
  for (let index = 0; index < after.slots.length; index++) {
    const slot = after.slots[index];
    if (slot === undefined || slot === before?.slots[index + shift]) continue;
    const violation = check(low + index + 1, slot);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

type ChangeHandler = NonNullable<Monitor<PbftState>['changed']>;

interface FirstSeen {
  readonly node: NodeIndex;
  readonly digest: number;
}

/** Compares each commit with the first commit at its sequence number. */
function createAgreementCheck({ byzantine }: PbftConfig): ChangeHandler {
  const first: FirstSeen[] = [];
  return (node, before, after) =>
    node < byzantine
      ? undefined
      : forChangedSlots(before, after, (seq, { committed }) => {
          if (committed === null) return undefined;
          const earliest = first[seq] ?? { node, digest: committed.digest };
          first[seq] = earliest;
          return earliest.digest === committed.digest
            ? undefined
            : `at sequence number ${seq} n${earliest.node + 1} committed ${formatDigest(earliest.digest)} and n${node + 1} committed ${formatDigest(committed.digest)}`;
        });
}

/** Compares each prepared request with the first one at its view and sequence number. */
function createPreparedCheck({ byzantine }: PbftConfig): ChangeHandler {
  const first = new Map<string, FirstSeen>();
  return (node, before, after) =>
    node < byzantine
      ? undefined
      : forChangedSlots(before, after, (seq, { prepared }) => {
          if (prepared === null) return undefined;
          const { view, digest } = prepared;
          const earliest = first.get(`${view} ${seq}`) ?? { node, digest };
          first.set(`${view} ${seq}`, earliest);
          return earliest.digest === digest
            ? undefined
            : `in view ${view} at sequence number ${seq} n${earliest.node + 1} prepared ${formatDigest(earliest.digest)} and n${node + 1} prepared ${formatDigest(digest)}`;
        });
}

/**
 * Compares log digests at each length. A replica that skips lengths, through a snapshot or a batch, is compared only at
 * its final length.
 */
function createOrderCheck({ byzantine }: PbftConfig): ChangeHandler {
  const first: { readonly node: NodeIndex; readonly chain: number }[] = [];
  return (node, before, after) => {
    const { seq, chain } = after.service;
    if (node < byzantine || seq === 0 || before?.service === after.service) return undefined;
    const earliest = first[seq] ?? { node, chain };
    first[seq] = earliest;
    return earliest.chain === chain
      ? undefined
      : `n${earliest.node + 1} and n${node + 1} have executed ${seq} requests, but not the same ones`;
  };
}

/** Compares each response with the first response to the client's latest request. */
function createResponseCheck({ byzantine }: PbftConfig): (completed: CompletedRequest) => ViolationMessage {
  const latest: CompletedRequest[] = [];
  return (completed) => {
    if (completed.node < byzantine) return undefined;
    const { client, number } = completed.request;
    const earliest = latest[client];
    if (earliest === undefined || earliest.request.number < number) latest[client] = completed;
    if (earliest?.request.number !== number) return undefined;
    const firstText = formatResponse(earliest);
    const secondText = formatResponse(completed);
    if (firstText === secondText) return undefined;
    return `n${earliest.node + 1} responded to request ${number} of client ${client} with ${firstText}, but n${completed.node + 1} responded with ${secondText}`;
  };
}

function formatResponse({ response }: CompletedRequest): string {
  if (response.status === 'failed') return response.reason;
  return response.status === 'ok' && response.value !== undefined ? String(response.value) : response.status;
}

function checkSameLog(honest: readonly NodeIndex[], { states, up }: ClusterView<PbftState>): ViolationMessage {
  const running = honest.filter((node) => up[node] === true);
  const [first, ...others] = running.flatMap((node) => states[node] ?? []);
  if (first === undefined) return undefined;
  const diverged = others.find(
    ({ service }) => service.seq !== first.service.seq || service.chain !== first.service.chain,
  );
  if (diverged === undefined) return undefined;
  return `n${first.self + 1} and n${diverged.self + 1} have different logs, with ${first.service.seq} and ${diverged.service.seq} executed requests`;
}
