/**
 * ABD: an atomic register over crash-prone servers, without consensus (Attiya, Bar-Noy and Dolev, JACM 42(1), 1995), in
 * its multi-writer form (Lynch and Shvartsman, FTCS 1997).
 *
 * Every value has a tag, and tags are totally ordered. An operation has two phases, each of which contacts all servers
 * and waits for a majority:
 * - query: find the largest tag;
 * - update: store a tagged value. A write stores its own value with a larger tag. A read writes back the value and tag
 * that it found before responding. Majorities intersect, so no later read returns an older value. For each key, a
 * server keeps the value with the largest tag and persists it before acknowledging.
 *
 * In the paper, clients run the phases. Here each client has a gateway that runs them, which has two consequences. Tags
 * are made unique by the request ID (client and number), because a gateway writes for many clients. A retried write
 * must not take effect twice, so the gateway persists the tag before sending it and reuses it after a restart.
 *
 * A phase takes 2n messages and an operation 4n. A timer resends to servers that have not replied. Reconfiguration is
 * not modeled, and operations block if a majority is permanently lost.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { withClient, withItem } from '../kit/lists.ts';
import { byKind } from '../kit/messages.ts';
import { rejectRequest } from '../kit/responses.ts';
import { cancelTimer, createStep, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import type { Output, Protocol, Request, Response, Step } from '../protocol.ts';
import { abdProperties } from './abd-register-properties.ts';
import {
  type AbdConfig,
  type AbdDurable,
  type AbdGateway,
  type AbdMessage,
  type AbdServer,
  type AbdState,
  type Cell,
  compareTags,
  describeCell,
  type Registers,
  type Session,
} from './abd-register-state.ts';

type MessageOf<Kind extends AbdMessage['kind']> = AbdMessage & { readonly kind: Kind };
type AbdOutput = Output<AbdMessage, AbdDurable>;
type AbdStep = Step<AbdState, AbdMessage, AbdDurable>;

const RETRY = 'retry';

const stepServer = createStep<AbdServer, AbdMessage, AbdStep>({ messages: { query: onQuery, update: onUpdate } });

const stepGateway = createStep<AbdGateway, AbdMessage, AbdStep>({
  messages: { query_reply: onQueryReply, update_reply: onUpdateReply },
  timers: { [RETRY]: onRetry },
  request: onRequest,
});

export const abdRegister: Protocol<AbdConfig, AbdState, AbdMessage, AbdDurable> = {
  timers: [RETRY],
  initial: (config, self, durable) =>
    unchanged(
      self < config.servers
        ? { config, self, role: 'server', registers: durable?.registers ?? [] }
        : { config, self, role: 'gateway', sessions: [], chosen: durable?.chosen ?? [] },
    ),
  step: (state, input) => (state.role === 'server' ? stepServer(state, input) : stepGateway(state, input)),
  properties: abdProperties,
  describe: {
    role: (state) => state.role,
    state: (state) => (state.role === 'server' ? describeRegisters(state.registers) : describeSessions(state.sessions)),
    message: byKind({
      query: ({ client, number, key }) => `Query key ${key} for ${client}/${number}`,
      query_reply: ({ client, number, cell }) => `QueryReply for ${client}/${number}: ${describeCell(cell)}`,
      update: ({ client, number, cell, key }) => `Update key ${key} for ${client}/${number}: ${describeCell(cell)}`,
      update_reply: ({ client, number }) => `UpdateReply for ${client}/${number}`,
    }),
    messageBytes: (message, payloadBytes) => (message.kind === 'query' ? 24 : 40 + payloadBytes),
  },
};

// Servers

function onQuery(state: AbdServer, from: NodeIndex, message: MessageOf<'query'>): AbdStep {
  const { client, number, key } = message;
  const cell = state.registers[key] ?? null;
  return { state, outputs: [send(from, { kind: 'query_reply', client, number, cell })] };
}

/**
 * Stores the cell if its tag is newer. Older updates are acknowledged too, because the server has an equal or larger
 * tag.
 */
function onUpdate(state: AbdServer, from: NodeIndex, message: MessageOf<'update'>): AbdStep {
  const { client, number, key, cell } = message;
  const reply: AbdOutput = send(from, { kind: 'update_reply', client, number, cell });
  if (cell === null || compareTags(cell, state.registers[key] ?? null) <= 0) return { state, outputs: [reply] };
  const registers = withItem(state.registers, key, cell, null);
  return { state: { ...state, registers }, outputs: [{ kind: 'persist', durable: { registers, chosen: [] } }, reply] };
}

// Gateways

/**
 * Ignores stale requests. A retry gets the cached response if the request is done, and is ignored while it is in
 * progress.
 */
function onRequest(state: AbdGateway, request: Request): AbdStep {
  const { client, number, command } = request;
  const session = state.sessions.find((each) => each.client === client);
  if (session !== undefined && session.number >= number) {
    const isCompleted = session.number === number && session.phase === 'done';
    return isCompleted ? { state, outputs: [responseOf(session)] } : unchanged(state);
  }
  if (command.kind !== 'read' && command.kind !== 'write')
    return rejectRequest(state, request, `a register supports read and write, not ${command.kind}`);
  const chosen = state.chosen.find((each) => each.client === client);
  if (chosen !== undefined && chosen.number > number) return unchanged(state);
  const isResumed = chosen?.number === number;
  const newSession: Session = {
    client,
    number,
    key: command.key ?? 0,
    value: command.kind === 'write' ? (command.value ?? 0) : null,
    phase: isResumed ? 'update' : 'query',
    cell: isResumed ? chosen : null,
    heard: [],
    isOverdue: false,
  };
  const outputs = sendToServers(state.config, newSession);
  if (!state.sessions.some(isOpen)) outputs.push(retryTimer(state.config));
  return { state: withSession(state, newSession), outputs };
}

function onQueryReply(state: AbdGateway, from: NodeIndex, message: MessageOf<'query_reply'>): AbdStep {
  const session = state.sessions.find((each) => each.client === message.client);
  if (session?.number !== message.number || session.phase !== 'query') return unchanged(state);
  if (session.heard.includes(from)) return unchanged(state);
  const cell = compareTags(message.cell, session.cell) > 0 ? message.cell : session.cell;
  const heard = [...session.heard, from];
  const next: Session = { ...session, cell, heard };
  if (heard.length < state.config.quorum) return unchanged(withSession(state, next));
  return session.value === null ? endReadQuery(state, next) : endWriteQuery(state, next, session.value);
}

function endReadQuery(state: AbdGateway, session: Session): AbdStep {
  if (!state.config.writesBack) return finish(state, session);
  const next: Session = { ...session, phase: 'update', heard: [], isOverdue: false };
  return { state: withSession(state, next), outputs: sendToServers(state.config, next) };
}

function endWriteQuery(state: AbdGateway, session: Session, value: number): AbdStep {
  const { client, number } = session;
  const cell: Cell = { time: (session.cell?.time ?? 0) + 1, client, number, value };
  const next: Session = { ...session, phase: 'update', cell, heard: [], isOverdue: false };
  const chosen = [...state.chosen.filter((each) => each.client !== client), cell];
  return {
    state: { ...withSession(state, next), chosen },
    outputs: [{ kind: 'persist', durable: { registers: [], chosen } }, ...sendToServers(state.config, next)],
  };
}

function onUpdateReply(state: AbdGateway, from: NodeIndex, message: MessageOf<'update_reply'>): AbdStep {
  const session = state.sessions.find((each) => each.client === message.client);
  if (session?.number !== message.number || session.phase !== 'update') return unchanged(state);
  if (session.heard.includes(from) || compareTags(message.cell, session.cell) !== 0) return unchanged(state);
  const next: Session = { ...session, heard: [...session.heard, from] };
  if (next.heard.length < state.config.quorum) return unchanged(withSession(state, next));
  return finish(state, next);
}

function finish(state: AbdGateway, session: Session): AbdStep {
  const done: Session = { ...session, phase: 'done', isOverdue: false };
  const next = withSession(state, done);
  const outputs: AbdOutput[] = [responseOf(done)];
  if (!next.sessions.some(isOpen)) outputs.push(cancelTimer(RETRY));
  return { state: next, outputs };
}

/** Resends for phases that were already in progress at the previous firing. Newer phases get one more interval. */
function onRetry(state: AbdGateway): AbdStep {
  if (!state.sessions.some(isOpen)) return unchanged(state);
  const outputs: AbdOutput[] = [];
  for (const session of state.sessions)
    if (isOpen(session) && session.isOverdue) outputs.push(...sendToServers(state.config, session));
  outputs.push(retryTimer(state.config));
  const sessions = state.sessions.map((each) =>
    isOpen(each) && !each.isOverdue ? { ...each, isOverdue: true } : each,
  );
  return { state: { ...state, sessions }, outputs };
}

function sendToServers(config: AbdConfig, session: Session): AbdOutput[] {
  const { client, number, key, cell, heard } = session;
  const message: AbdMessage =
    session.phase === 'update' ? { kind: 'update', client, number, key, cell } : { kind: 'query', client, number, key };
  const outputs: AbdOutput[] = [];
  for (let to = 0; to < config.servers; to++) if (!heard.includes(to)) outputs.push(send(to, message));
  return outputs;
}

function responseOf({ client, number, value, cell }: Session): AbdOutput {
  const response: Response = value === null ? { status: 'ok', value: cell?.value ?? null } : { status: 'ok' };
  return respond({ client, number }, response);
}

function retryTimer({ retryMs }: AbdConfig): AbdOutput {
  return setTimer(RETRY, retryMs);
}

function isOpen({ phase }: Session): boolean {
  return phase !== 'done';
}

function withSession(state: AbdGateway, session: Session): AbdGateway {
  return { ...state, sessions: withClient(state.sessions, session) };
}

// Descriptions

function describeRegisters(registers: Registers): string {
  const written = registers.map((cell, key) => (cell === null ? '' : `key ${key}: ${describeCell(cell)}`));
  return written.filter((text) => text !== '').join('; ') || 'empty';
}

function describeSessions(sessions: readonly Session[]): string {
  const open = sessions.filter(isOpen).map(({ client, number, phase, cell, value, heard }) => {
    const action = value === null ? 'reads' : `writes ${value}`;
    return `client ${client}/${number} ${action}, ${phase}, ${heard.length} replied, has ${describeCell(cell)}`;
  });
  return open.join('; ') || 'idle';
}
