/**
 * Generates a workload's requests from scripts: many concurrent sessions, and optionally a setup and a final script.
 *
 * A session's random choices depend only on its number. A scenario can therefore name a session, and its requests stay
 * valid when shrinking or a fix of the program changes the responses.
 */

import { fail } from '../../../kernel/failure.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { Value } from '../../histories/history.ts';
import { deployedNode } from '../deployment.ts';
import type { Body } from '../message.ts';
import { nodesNamed } from '../roles.ts';
import type {
  OperationSummary,
  Phase,
  Request,
  RequestSource,
  Script,
  SessionState,
  Sessions,
  WorkloadOptions,
} from './request.ts';
import type { Fields, Instructions } from './script.ts';
import { Addressed, GeneratorScript, Sleep } from './script.ts';

/** The argument of every generator. `ScriptContext` in `quorate/test` documents it. */
export interface ScriptContext {
  readonly id: number;
  readonly random: Random;
  readonly nodes: readonly string[];
  readonly sleep: (ms: number) => Sleep;
  readonly to: (receiver: string, body: Body) => Addressed;
}

interface Random {
  readonly int: (min: number, max: number) => number;
  readonly chance: (probability: number) => boolean;
  readonly pick: <Item>(items: readonly Item[]) => Item;
  readonly shuffle: <Item>(items: readonly Item[]) => Item[];
}

/** Each call of `createContext` returns an equal context with its own random source. */
export type Generate = (createContext: () => ScriptContext) => Instructions;

export interface Scripts extends Partial<Record<Phase, Generate | undefined>> {
  readonly session: Generate;
  /** The request with this body. By default, its fields are the input, and those of the response are the output. */
  readonly toRequest?: (body: Body) => Request;
}

/** The search numbers its sessions below this, and the background load from here on. */
export const SEARCH_SESSIONS = 10_000;
/** After this many sessions without a request, the workload is assumed to have none. */
const EMPTY_SESSIONS_MAX = 1_000;

export function sessionSource(scripts: Scripts, options: WorkloadOptions): RequestSource {
  const { rng, clients, nowMs } = options;
  const { toRequest = requestWithFields } = scripts;
  const start = (generate: Generate, id: number): Script =>
    new GeneratorScript(
      generate(() => contextOf(id, options)),
      toRequest,
    );
  const sessions = new SessionTable((id) => start(scripts.session, id), options);
  let lastId = SEARCH_SESSIONS + rng.nextInt(9 * SEARCH_SESSIONS);
  const startSession = (): Request => {
    for (let attempt = 0; attempt < EMPTY_SESSIONS_MAX; attempt++) {
      const state = sessions.stateOf(++lastId);
      // A session may start at any time, so a sleep at its beginning means nothing.
      if (state.kind === 'ready') return state.request;
    }
    return fail('input/invalid', {
      message: `none of ${EMPTY_SESSIONS_MAX} sessions of the workload sent a request`,
      path: 'workload',
      nextStep: "Yield a request, e.g. *session() { yield { type: 'read' }; }",
    });
  };
  return {
    sessions,
    next: () => {
      const open = sessions.open();
      const due = open.flatMap((id) => {
        const state = sessions.stateOf(id);
        return state.kind === 'ready' && state.dueMs <= nowMs() ? [state.request] : [];
      });
      // Sessions interleave only if several are open.
      const startsNew = due.length === 0 || (open.length < clients && rng.nextInt(2) === 0);
      return startsNew ? startSession() : itemAt(due, rng.nextInt(due.length));
    },
    requestFor: (body) => (body.type === '' ? undefined : toRequest(body)),
    script: (phase) => scripts[phase] && start(scripts[phase], 0),
  };
}

export function requestWithFields(body: Body): Request {
  const { type, ...input } = body;
  return { f: type, input: input as Fields, body, outputOf: (response) => fieldsOf(response, type) };
}

/** The usual type is omitted, because the client program of a server returns none. */
function fieldsOf({ type, msg_id: _id, in_reply_to: _replyTo, ...fields }: Body, requestType: string): Value {
  return (type === `${requestType}_ok` ? fields : { type, ...fields }) as Fields;
}

function contextOf(id: number, cluster: WorkloadOptions): ScriptContext {
  const { nodes, roles = [] } = cluster;
  return {
    id,
    nodes: [...nodes],
    random: randomOf(createPrng(id)),
    sleep: (ms) => {
      if (!Number.isFinite(ms) || ms < 0) throw new RangeError(`sleep needs a number of milliseconds, not ${ms}`);
      return new Sleep(ms);
    },
    to: (receiver, body) => {
      const receivers = nodesNamed(cluster, receiver);
      // A spare node may never start.
      const members = receivers.filter((node) => !deployedNode(cluster, node).isSpare);
      if (receivers.length > 0) return new Addressed(receivers, members.length > 0 ? members : receivers, body);
      const names = [...roles.map(({ name }) => name), ...nodes];
      throw new RangeError(`there is no node or role ${receiver}; the names are ${names.join(', ')}`);
    },
  };
}

function randomOf(rng: Prng): Random {
  return {
    int: (min, max) => {
      if (Number.isSafeInteger(min) && Number.isSafeInteger(max) && min <= max && max - min < 2 ** 32)
        return min + rng.nextInt(max - min + 1);
      throw new RangeError(`random.int needs two integers, the minimum and the maximum, not ${min} and ${max}`);
    },
    chance: (probability) => rng.nextFloat() < probability,
    pick: (items) => {
      if (items.length > 0) return items[rng.nextInt(items.length)] as (typeof items)[number];
      throw new RangeError('random.pick needs a list that is not empty');
    },
    shuffle: (items) => {
      const rest = [...items];
      return items.flatMap(() => rest.splice(rng.nextInt(rest.length), 1));
    },
  };
}

interface Session {
  readonly script: Script;
  /** The time of the last outcome, or of the start. */
  sinceMs: number;
  /** The request in flight, and the time at which its response came or it times out. */
  pending: { operation: OperationSummary; response?: Body; atMs: number } | undefined;
}

/**
 * Responses arrive during a node's step, where the user's code must not run. The table therefore resumes its sessions on
 * the next query, in the order of their outcomes, so that the result does not depend on when it is queried.
 */
class SessionTable implements Sessions {
  private readonly running = new Map<number, Session>();
  private readonly started = new Set<number>();
  private readonly start: (id: number) => Script;
  private readonly options: WorkloadOptions;

  constructor(start: (id: number) => Script, options: WorkloadOptions) {
    this.start = start;
    this.options = options;
  }

  has(id: number): boolean {
    return this.started.has(id);
  }

  open(): number[] {
    this.resumeSessions();
    return [...this.running.keys()];
  }

  stateOf(id: number): SessionState {
    this.resumeSessions();
    if (!this.started.has(id)) {
      this.started.add(id);
      const script = this.start(id);
      if (script.next !== undefined)
        this.running.set(id, { script, sinceMs: this.options.nowMs(), pending: undefined });
    }
    const session = this.running.get(id);
    if (session?.script.next === undefined) return { kind: 'ended' };
    if (session.pending !== undefined) return { kind: 'waiting' };
    const { request, delayMs } = session.script.next;
    return { kind: 'ready', request: this.tracked(request, id, session), dueMs: session.sinceMs + delayMs };
  }

  private tracked(request: Request, id: number, session: Session): Request {
    const { nowMs, timeoutMs } = this.options;
    let sent: OperationSummary | undefined;
    let pending: Session['pending'];
    return {
      ...request,
      session: id,
      onSend: (operation) => {
        request.onSend?.(operation);
        sent = operation;
        // The copy keeps its outcome if the response comes after the timeout.
        pending = { operation: { ...operation }, atMs: nowMs() + timeoutMs };
        session.pending = pending;
      },
      onResponse: (response) => {
        if (pending !== undefined && nowMs() < pending.atMs)
          Object.assign(pending, { operation: sent, response, atMs: nowMs() });
        else if (sent !== undefined && pending?.response === undefined) sent.isTimedOut = true;
      },
    };
  }

  private resumeSessions(): void {
    const nowMs = this.options.nowMs();
    const settled = [...this.running].flatMap(([id, session]) =>
      session.pending !== undefined && session.pending.atMs <= nowMs ? [{ id, session, ...session.pending }] : [],
    );
    for (const { id, session, operation, response, atMs } of settled.sort((a, b) => a.atMs - b.atMs)) {
      session.pending = undefined;
      session.sinceMs = atMs;
      session.script.resume(operation, response);
      if (session.script.next === undefined) this.running.delete(id);
    }
  }
}
