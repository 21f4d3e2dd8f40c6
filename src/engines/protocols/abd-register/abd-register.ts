/**
 * ABD: an atomic register over servers that crash, without consensus (Attiya, Bar-Noy and Dolev, JACM 42(1), 1995), in
 * the form for many writers and readers (Lynch and Shvartsman, FTCS 1997).
 *
 * Every value carries a tag, and tags are totally ordered. An operation takes two phases, each of which asks all
 * servers and waits for a majority:
 * - query: learn the largest tag;
 * - update: store a value under a tag. A write stores its own value under a larger tag. A read stores what it found
 *   under the tag that it found it with, and only then answers: two majorities meet, so no later read finds less. A
 *   server keeps, for each key, the value of the largest tag it was told, and has it on disk before it says so.
 *
 * In the paper the clients run the phases. Here gateways do it for them; a client asks its own gateway. Two things
 * follow. Tags are made unique by the request (client and number), since a gateway writes for many clients. And a write
 * that the client repeats must not take effect twice: the gateway has the tag on disk before the first server sees it,
 * and after a restart goes on with the same one.
 *
 * A phase costs 2n messages, an operation 4n. A timer sends lost messages again, to the servers that have not answered.
 * Not decided here: who the servers are (no reconfiguration), and what happens when a majority is gone for good
 * (operations wait).
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { refuse } from '../kit/answers.ts';
import { withClient, withItem } from '../kit/lists.ts';
import { byKind } from '../kit/messages.ts';
import { cancelTimer, respond, send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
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

const stepServer = stepBy<AbdServer, AbdMessage, AbdStep>({ messages: { query: onQuery, update: onUpdate } });

const stepGateway = stepBy<AbdGateway, AbdMessage, AbdStep>({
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

/** Stores what is newer. What is older is answered too: the server has had that tag, or a larger one in its place. */
function onUpdate(state: AbdServer, from: NodeIndex, message: MessageOf<'update'>): AbdStep {
  const { client, number, key, cell } = message;
  const reply: AbdOutput = send(from, { kind: 'update_reply', client, number, cell });
  if (cell === null || compareTags(cell, state.registers[key] ?? null) <= 0) return { state, outputs: [reply] };
  const registers = withItem(state.registers, key, cell, null);
  return { state: { ...state, registers }, outputs: [{ kind: 'persist', durable: { registers, chosen: [] } }, reply] };
}

// Gateways

/** A request of the past is none; a repeated one is answered again when it is done, and under way otherwise. */
function onRequest(state: AbdGateway, request: Request): AbdStep {
  const { client, number, command } = request;
  const session = state.sessions.find((each) => each.client === client);
  if (session !== undefined && session.number >= number) {
    const isAnswerable = session.number === number && session.phase === 'done';
    return isAnswerable ? { state, outputs: [answer(session)] } : unchanged(state);
  }
  if (command.kind !== 'read' && command.kind !== 'write')
    return refuse(state, request, `a register takes read and write, not ${command.kind}`);
  const chosen = state.chosen.find((each) => each.client === client);
  if (chosen !== undefined && chosen.number > number) return unchanged(state);
  const isResumed = chosen?.number === number;
  const begun: Session = {
    client,
    number,
    key: command.key ?? 0,
    value: command.kind === 'write' ? (command.value ?? 0) : null,
    phase: isResumed ? 'update' : 'query',
    cell: isResumed ? chosen : null,
    heard: [],
    isOverdue: false,
  };
  const outputs = askServers(state.config, begun);
  if (!state.sessions.some(isOpen)) outputs.push(armed(state.config));
  return { state: withSession(state, begun), outputs };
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
  return { state: withSession(state, next), outputs: askServers(state.config, next) };
}

function endWriteQuery(state: AbdGateway, session: Session, value: number): AbdStep {
  const { client, number } = session;
  const cell: Cell = { time: (session.cell?.time ?? 0) + 1, client, number, value };
  const next: Session = { ...session, phase: 'update', cell, heard: [], isOverdue: false };
  const chosen = [...state.chosen.filter((each) => each.client !== client), cell];
  return {
    state: { ...withSession(state, next), chosen },
    outputs: [{ kind: 'persist', durable: { registers: [], chosen } }, ...askServers(state.config, next)],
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
  const outputs: AbdOutput[] = [answer(done)];
  if (!next.sessions.some(isOpen)) outputs.push(cancelTimer(RETRY));
  return { state: next, outputs };
}

/** Phases that were under way at the last firing already send again; younger ones get their time. */
function onRetry(state: AbdGateway): AbdStep {
  if (!state.sessions.some(isOpen)) return unchanged(state);
  const outputs: AbdOutput[] = [];
  for (const session of state.sessions)
    if (isOpen(session) && session.isOverdue) outputs.push(...askServers(state.config, session));
  outputs.push(armed(state.config));
  const sessions = state.sessions.map((each) =>
    isOpen(each) && !each.isOverdue ? { ...each, isOverdue: true } : each,
  );
  return { state: { ...state, sessions }, outputs };
}

function askServers(config: AbdConfig, session: Session): AbdOutput[] {
  const { client, number, key, cell, heard } = session;
  const message: AbdMessage =
    session.phase === 'update' ? { kind: 'update', client, number, key, cell } : { kind: 'query', client, number, key };
  const outputs: AbdOutput[] = [];
  for (let to = 0; to < config.servers; to++) if (!heard.includes(to)) outputs.push(send(to, message));
  return outputs;
}

function answer({ client, number, value, cell }: Session): AbdOutput {
  const response: Response = value === null ? { status: 'ok', value: cell?.value ?? null } : { status: 'ok' };
  return respond({ client, number }, response);
}

function armed({ retryMs }: AbdConfig): AbdOutput {
  return setTimer(RETRY, retryMs);
}

function isOpen({ phase }: Session): boolean {
  return phase !== 'done';
}

function withSession(state: AbdGateway, session: Session): AbdGateway {
  return { ...state, sessions: withClient(state.sessions, session) };
}

// In words

function describeRegisters(registers: Registers): string {
  const written = registers.map((cell, key) => (cell === null ? '' : `key ${key}: ${describeCell(cell)}`));
  return written.filter((text) => text !== '').join('; ') || 'empty';
}

function describeSessions(sessions: readonly Session[]): string {
  const open = sessions.filter(isOpen).map(({ client, number, phase, cell, value, heard }) => {
    const what = value === null ? 'reads' : `writes ${value}`;
    return `client ${client}/${number} ${what}, ${phase}, ${heard.length} heard, has ${describeCell(cell)}`;
  });
  return open.join('; ') || 'idle';
}
