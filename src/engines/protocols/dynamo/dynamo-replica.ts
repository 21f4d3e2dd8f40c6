/**
 * Dynamo's replica role: storage, hinted handoff, anti-entropy and tombstone collection (sections 4.6 and 4.7).
 *
 * A node persists a write before acknowledging it. A fallback node stores the write as a hint, separately from its own
 * keys, and retries the handoff until the owner acknowledges it. Anti-entropy visits the peers in ring order, so every
 * pair of nodes eventually syncs. Merkle trees are omitted because they would only save bytes. A tombstone is removed
 * by the second garbage collection that sees it.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import { cancelTimer, send, setTimer, unchanged } from '../kit/steps.ts';
import type { DynamoMessage, DynamoOutput, DynamoState, DynamoStep, Hint, MessageOf, Store } from './dynamo-state.ts';
import { isReplica, TIMERS } from './dynamo-state.ts';
import { mergeSiblings, NO_SIBLINGS, type Siblings } from './versions.ts';

/** The reply includes versions that this node stores as hints for other nodes. */
export function onGet(state: DynamoState, from: NodeIndex, message: MessageOf<'get'>): DynamoStep {
  const { client, number, incarnation, key } = message;
  let siblings = state.store[key] ?? NO_SIBLINGS;
  for (const hint of state.hints)
    if (hint.key === key) siblings = mergeSiblings(state.config.versioning, siblings, hint.siblings);
  const reply: DynamoMessage = { kind: 'get_reply', client, number, incarnation, siblings };
  return { state, outputs: [send(from, reply)] };
}

export function onPut(state: DynamoState, from: NodeIndex, message: MessageOf<'put'>): DynamoStep {
  const { client, number, incarnation, key, siblings, hintFor } = message;
  const reply: DynamoOutput = send(from, { kind: 'put_reply', client, number, incarnation });
  const next = hintFor === null ? withStored(state, key, siblings) : withHint(state, hintFor, key, siblings);
  if (next === state) return { state, outputs: [reply] };
  const outputs: DynamoOutput[] = [persist(next), reply];
  if (state.hints.length === 0 && next.hints.length > 0) outputs.push(handoffTimer(state));
  return { state: next, outputs };
}

function withStored(state: DynamoState, key: number, siblings: Siblings): DynamoState {
  const mine = state.store[key] ?? NO_SIBLINGS;
  const merged = mergeSiblings(state.config.versioning, mine, siblings);
  return merged === mine ? state : { ...state, store: withItem(state.store, key, merged, NO_SIBLINGS) };
}

function withHint(state: DynamoState, node: NodeIndex, key: number, siblings: Siblings): DynamoState {
  const index = state.hints.findIndex((hint) => hint.node === node && hint.key === key);
  const existing = state.hints[index]?.siblings ?? NO_SIBLINGS;
  const merged = mergeSiblings(state.config.versioning, existing, siblings);
  if (merged === existing) return state;
  const hint: Hint = { node, key, siblings: merged };
  return { ...state, hints: index === -1 ? [...state.hints, hint] : state.hints.with(index, hint) };
}

function persist({ store, hints }: DynamoState): DynamoOutput {
  return { kind: 'persist', durable: { store, hints } };
}

export function handoffTimer({ config: { handoffMs } }: DynamoState): DynamoOutput {
  return setTimer(TIMERS.handoff, handoffMs);
}

export function onHandoffTimer(state: DynamoState): DynamoStep {
  if (state.hints.length === 0) return unchanged(state);
  const outputs: DynamoOutput[] = state.hints.map(({ node, key, siblings }) =>
    send(node, { kind: 'handoff', key, siblings }),
  );
  return { state, outputs: [...outputs, handoffTimer(state)] };
}

export function onHandoff(
  state: DynamoState,
  from: NodeIndex,
  message: MessageOf<'handoff' | 'handoff_reply'>,
): DynamoStep {
  const { key, siblings } = message;
  const next = withStored(state, key, siblings);
  const reply: DynamoOutput = send(from, { kind: 'handoff_reply', key, siblings });
  return { state: next, outputs: next === state ? [reply] : [persist(next), reply] };
}

/** Removes the hint once the owner has stored it, unless the hint has gained versions in the meantime. */
export function onHandoffReply(
  state: DynamoState,
  from: NodeIndex,
  message: MessageOf<'handoff' | 'handoff_reply'>,
): DynamoStep {
  const { versioning } = state.config;
  const isHandedOver = ({ node, key, siblings }: Hint): boolean =>
    node === from && key === message.key && mergeSiblings(versioning, message.siblings, siblings) === message.siblings;
  const hints = state.hints.filter((hint) => !isHandedOver(hint));
  if (hints.length === state.hints.length) return unchanged(state);
  const next = { ...state, hints };
  const outputs = [persist(next)];
  if (hints.length === 0) outputs.push(cancelTimer(TIMERS.handoff));
  return { state: next, outputs };
}

export function antiEntropyTimer({ config: { antiEntropyMs } }: DynamoState): DynamoOutput {
  return setTimer(TIMERS.antiEntropy, antiEntropyMs * 0.9, antiEntropyMs * 1.1);
}

export function onAntiEntropy(state: DynamoState): DynamoStep {
  const { config, self, distance, store } = state;
  const next = { ...state, distance: distance + 1 < config.nodes ? distance + 1 : 1 };
  const to = (self + distance) % config.nodes;
  const message: DynamoMessage = { kind: 'sync', store, isReply: false };
  return { state: next, outputs: [send(to, message), antiEntropyTimer(state)] };
}

/**
 * Merges the sender's versions of the keys that this node replicates, and replies if the sender is missing versions.
 */
export function onSync(state: DynamoState, from: NodeIndex, message: MessageOf<'sync'>): DynamoStep {
  const { config, self } = state;
  let next = state;
  for (let key = 0; key < message.store.length; key++)
    if (isReplica(config, key, self)) next = withStored(next, key, message.store[key] ?? NO_SIBLINGS);
  const outputs: DynamoOutput[] = next === state ? [] : [persist(next)];
  if (!message.isReply && isMissingVersions(next, from, message.store))
    outputs.push(send(from, { kind: 'sync', store: next.store, isReply: true }));
  return { state: next, outputs };
}

function isMissingVersions({ config, store }: DynamoState, node: NodeIndex, theirs: Store): boolean {
  return store.some((siblings, key) => {
    const theirSiblings = theirs[key] ?? NO_SIBLINGS;
    return isReplica(config, key, node) && mergeSiblings(config.versioning, theirSiblings, siblings) !== theirSiblings;
  });
}

export function gcTimer({ config: { gcGraceMs } }: DynamoState): DynamoOutput {
  return setTimer(TIMERS.gc, gcGraceMs);
}

export function onTombstoneGc(state: DynamoState): DynamoStep {
  const doomed: string[] = [];
  const store = state.store.map((siblings, key) =>
    siblings.filter(({ client, number, value }) => {
      if (value !== null) return true;
      const name = `${key}/${client}/${number}`;
      if (state.doomed.includes(name)) return false;
      doomed.push(name);
      return true;
    }),
  );
  const isSame = store.every((siblings, key) => siblings.length === state.store[key]?.length);
  const next = { ...state, store: isSame ? state.store : store, doomed };
  return { state: next, outputs: isSame ? [gcTimer(state)] : [persist(next), gcTimer(state)] };
}
