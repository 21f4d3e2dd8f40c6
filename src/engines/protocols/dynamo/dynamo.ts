/**
 * Dynamo: an always-writable key-value store that reconciles conflicting versions later (DeCandia et al., SOSP 2007).
 *
 * All nodes are peers. Each key is stored on the N nodes of its preference list, here nodes k, k+1, ... for key k
 * (virtual nodes are not modeled). Any node can coordinate any request. R and W are the numbers of replicas that a read
 * and a write wait for. With R + W > N and strict quorums, every read quorum intersects the quorum of every previously
 * acknowledged write. This gives at best a regular register, never a linearizable one: even with blocking read repair,
 * writes are ordered by their clocks.
 *
 * - `versions.ts`: vector clocks, last-writer-wins, merging;
 * - `dynamo-coordinator.ts`: reads, writes, sloppy quorums, read repair;
 * - `dynamo-replica.ts`: storage, hinted handoff, anti-entropy, tombstones;
 * - `dynamo-state.ts`: settings, state and messages.
 *
 * Failures are detected only by timeouts, and membership is fixed.
 */
import { byKind } from '../kit/messages.ts';
import { createStep } from '../kit/steps.ts';
import type { Protocol } from '../protocol.ts';
import { isOpen, onGetReply, onPutReply, onRequest, onRetry } from './dynamo-coordinator.ts';
import { dynamoProperties } from './dynamo-properties.ts';
import {
  antiEntropyTimer,
  gcTimer,
  handoffTimer,
  onAntiEntropy,
  onGet,
  onHandoff,
  onHandoffReply,
  onHandoffTimer,
  onPut,
  onSync,
  onTombstoneGc,
} from './dynamo-replica.ts';
import type {
  DynamoConfig,
  DynamoDurable,
  DynamoMessage,
  DynamoOutput,
  DynamoState,
  DynamoStep,
} from './dynamo-state.ts';
import { TIMERS } from './dynamo-state.ts';
import { describeSiblings, type Siblings } from './versions.ts';

export const dynamo: Protocol<DynamoConfig, DynamoState, DynamoMessage, DynamoDurable> = {
  timers: Object.values(TIMERS),
  initial: (config, self, durable, incarnation) => {
    const { store = [], hints = [] } = durable ?? {};
    const state: DynamoState = {
      config,
      self,
      incarnation,
      store,
      hints,
      sessions: [],
      settling: [],
      contexts: [],
      distance: 1,
      doomed: [],
    };
    const outputs: DynamoOutput[] = [];
    if (hints.length > 0) outputs.push(handoffTimer(state));
    if (config.antiEntropyMs > 0) outputs.push(antiEntropyTimer(state));
    if (config.gcGraceMs > 0) outputs.push(gcTimer(state));
    return { state, outputs };
  },
  step: createStep<DynamoState, DynamoMessage, DynamoStep>({
    messages: {
      get: onGet,
      get_reply: onGetReply,
      put: onPut,
      put_reply: onPutReply,
      handoff: onHandoff,
      handoff_reply: onHandoffReply,
      sync: onSync,
    },
    timers: {
      [TIMERS.retry]: onRetry,
      [TIMERS.handoff]: onHandoffTimer,
      [TIMERS.antiEntropy]: onAntiEntropy,
      [TIMERS.gc]: onTombstoneGc,
    },
    request: onRequest,
  }),
  properties: dynamoProperties,
  describe: {
    role: (state) => (state.sessions.some(isOpen) ? 'coordinator' : 'replica'),
    state: describeState,
    message: byKind({
      get: ({ client, key, number }) => `Get key ${key} for ${client}/${number}`,
      get_reply: ({ client, number, siblings }) => `GetReply for ${client}/${number}: ${describeSiblings(siblings)}`,
      put: ({ client, hintFor, key, number, siblings }) => {
        const hint = hintFor === null ? '' : `, hint for n${hintFor + 1}`;
        return `Put key ${key} for ${client}/${number}: ${describeSiblings(siblings)}${hint}`;
      },
      put_reply: ({ client, number }) => `PutReply for ${client}/${number}`,
      handoff: ({ key, siblings }) => `Handoff key ${key}: ${describeSiblings(siblings)}`,
      handoff_reply: ({ key }) => `HandoffReply key ${key}`,
      sync: ({ isReply }) => (isReply ? 'SyncReply' : 'Sync'),
    }),
    messageBytes,
  },
};

function describeState({ store, hints, sessions }: DynamoState): string {
  const stored = store.flatMap((siblings, key) =>
    siblings.length === 0 ? [] : [`key ${key}: ${describeSiblings(siblings)}`],
  );
  const hinted = hints.map(
    ({ node, key, siblings }) => `hint for n${node + 1}, key ${key}: ${describeSiblings(siblings)}`,
  );
  const open = sessions.filter(isOpen).map(({ client, number, phase, key, siblings, heard }) => {
    const names = heard.map((node) => `n${node + 1}`).join(' ') || 'no node';
    return `${phase} for ${client}/${number} of key ${key}: ${describeSiblings(siblings)}, replies from ${names}`;
  });
  return [...stored, ...hinted, ...open].join('; ') || 'empty';
}

/** Estimates 24 bytes per header, 8 per clock entry, and 24 plus the payload per version. */
function messageBytes(message: DynamoMessage, payloadBytes: number): number {
  const bytesOf = (siblings: Siblings): number =>
    siblings.reduce((sum, { context }) => sum + 24 + payloadBytes + 8 * context.length, 0);
  if (message.kind === 'sync') return message.store.reduce((sum, siblings) => sum + bytesOf(siblings), 24);
  return 'siblings' in message ? 24 + bytesOf(message.siblings) : 24;
}
