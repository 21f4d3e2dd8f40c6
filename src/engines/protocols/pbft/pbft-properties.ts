/**
 * What PBFT claims (§4.5.1), over the replicas that do not lie.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import {
  type Answered,
  type ClusterView,
  type Complaint,
  judgedOnAnswers,
  judgedOnChanges,
  type Monitor,
  type Property,
} from '../property.ts';
import { digestText, type PbftConfig, type PbftState, type Slot } from './pbft-state.ts';

const SOURCE = 'castro1999';

export function pbftProperties(config: PbftConfig): readonly Property<PbftState>[] {
  const honest = Array.from({ length: config.nodes - config.byzantine }, (_, index) => config.byzantine + index);
  return [
    {
      kind: 'always',
      name: 'agreement',
      statement: 'No two honest replicas commit different requests at one sequence number, in whatever views.',
      source: SOURCE,
      ...judgedOnChanges(() => oneCommitted(config)),
    },
    {
      kind: 'always',
      name: 'one prepared request',
      statement: 'No two honest replicas prepare different requests at one view and sequence number.',
      source: SOURCE,
      ...judgedOnChanges(() => onePrepared(config)),
    },
    {
      kind: 'always',
      name: 'execution in order',
      statement:
        'Honest replicas that have executed equally many requests have executed the same ones in the same order.',
      source: SOURCE,
      ...judgedOnChanges(() => oneOrder(config)),
    },
    {
      kind: 'always',
      name: 'validity',
      statement: 'Honest replicas give one answer to a request.',
      source: SOURCE,
      ...judgedOnAnswers(() => oneAnswer(config)),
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
      holds: (view) => executedApart(honest, view),
    },
  ];
}

/** The slots of `after` that are not those of `before`, by sequence number. */
function forChangedSlots(
  before: PbftState | undefined,
  after: PbftState,
  look: (seq: number, slot: Slot) => Complaint,
): Complaint {
  if (before?.slots === after.slots) return undefined;
  const low = after.stable.service.seq;
  const shift = before === undefined ? 0 : low - before.stable.service.seq;
  for (let index = 0; index < after.slots.length; index++) {
    const slot = after.slots[index];
    if (slot === undefined || slot === before?.slots[index + shift]) continue;
    const complaint = look(low + index + 1, slot);
    if (complaint !== undefined) return complaint;
  }
  return undefined;
}

type Changed = NonNullable<Monitor<PbftState>['changed']>;

interface First {
  readonly node: NodeIndex;
  readonly digest: number;
}

/** Remembers who first committed what. */
function oneCommitted({ byzantine }: PbftConfig): Changed {
  const first: First[] = [];
  return (node, before, after) =>
    node < byzantine
      ? undefined
      : forChangedSlots(before, after, (seq, { committed }) => {
          if (committed === null) return undefined;
          const known = first[seq] ?? { node, digest: committed.digest };
          first[seq] = known;
          return known.digest === committed.digest
            ? undefined
            : `at sequence number ${seq} n${known.node + 1} committed ${digestText(known.digest)} and n${node + 1} committed ${digestText(committed.digest)}`;
        });
}

/** Remembers who first prepared what in each view. */
function onePrepared({ byzantine }: PbftConfig): Changed {
  const first = new Map<string, First>();
  return (node, before, after) =>
    node < byzantine
      ? undefined
      : forChangedSlots(before, after, (seq, { prepared }) => {
          if (prepared === null) return undefined;
          const { view, digest } = prepared;
          const known = first.get(`${view} ${seq}`) ?? { node, digest };
          first.set(`${view} ${seq}`, known);
          return known.digest === digest
            ? undefined
            : `in view ${view} at sequence number ${seq} n${known.node + 1} prepared ${digestText(known.digest)} and n${node + 1} prepared ${digestText(digest)}`;
        });
}

/**
 * Remembers the digest of the log at each length. Whoever skips lengths, by a snapshot or several at a time, is
 * compared at the last.
 */
function oneOrder({ byzantine }: PbftConfig): Changed {
  const first: { readonly node: NodeIndex; readonly chain: number }[] = [];
  return (node, before, after) => {
    const { seq, chain } = after.service;
    if (node < byzantine || seq === 0 || before?.service === after.service) return undefined;
    const known = first[seq] ?? { node, chain };
    first[seq] = known;
    return known.chain === chain
      ? undefined
      : `n${known.node + 1} and n${node + 1} have executed ${seq} requests, but not the same ones`;
  };
}

/** Remembers the first answer to the latest request of each client. */
function oneAnswer({ byzantine }: PbftConfig): (answer: Answered) => Complaint {
  const latest: Answered[] = [];
  return (answer) => {
    if (answer.node < byzantine) return undefined;
    const { client, number } = answer.request;
    const known = latest[client];
    if (known === undefined || known.request.number < number) latest[client] = answer;
    if (known?.request.number !== number) return undefined;
    const one = responseText(known);
    const other = responseText(answer);
    if (one === other) return undefined;
    return `n${known.node + 1} answered request ${number} of client ${client} with ${one}, n${answer.node + 1} with ${other}`;
  };
}

function responseText({ response }: Answered): string {
  if (response.status === 'failed') return response.reason;
  return response.status === 'ok' && response.value !== undefined ? String(response.value) : response.status;
}

function executedApart(honest: readonly NodeIndex[], { states, up }: ClusterView<PbftState>): Complaint {
  const running = honest.filter((node) => up[node] === true);
  const [first, ...others] = running.flatMap((node) => states[node] ?? []);
  if (first === undefined) return undefined;
  const apart = others.find(
    ({ service }) => service.seq !== first.service.seq || service.chain !== first.service.chain,
  );
  if (apart === undefined) return undefined;
  return `n${first.self + 1} has executed ${first.service.seq} requests and n${apart.self + 1} ${apart.service.seq}, or others`;
}
