/**
 * Keeps a step open until MongoDB has answered each command, or reports it as blocked by a transaction. The state of
 * its threads cannot tell: a blocked write retries after sleeps in real time.
 */
import { setTimeout } from 'node:timers/promises';
import type { Document } from 'bson';
import { Unsupported } from '../../../../kernel/services/testbed.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import type { StoreContext, StoreTimer } from '../store.ts';
import type { MongoClient } from './client.ts';
import { toJson } from './commands.ts';
import { type CodecContext, type MongoProtocol, REAL_TIME_LIMIT, type Transaction } from './protocol.ts';

const POLL_MS = 5;
/** The server's default of `transactionLifetimeLimitSeconds`. */
const TRANSACTION_LIFETIME_MS = 60_000;
/** The first new conflict may be that of an attempt that began before the last step. */
const CONFLICTS_MIN = 2;

interface Operation {
  readonly command: Document;
  /** The write conflicts at the first poll. */
  conflicts?: number;
}

export class Operations implements CodecContext {
  readonly transactions = new Map<string, Transaction>();
  readonly wallMs: () => number;
  private readonly unanswered = new Map<Protocol, Operation>();
  /** The open transactions when the commands were last examined. */
  private blockers: readonly Transaction[] = [];
  private readonly activity: StoreContext['activity'];
  private readonly launcher: StoreContext['launcher'];
  private readonly client: MongoClient;

  constructor({ activity, launcher, wallMs }: StoreContext, client: MongoClient) {
    this.launcher = launcher;
    this.activity = activity;
    this.wallMs = wallMs;
    this.client = client;
  }

  onUnsupported(feature: string, isTransient = false, remedy = 'turn that off for this test'): void {
    const error = new Unsupported(`The service uses MongoDB with ${feature}`, remedy);
    if (isTransient) this.launcher.isolation.obstacles.onUnsupported(error);
    else this.activity.abort('service/unsupported', error.message);
  }

  onSent(connection: Protocol, command: Document): void {
    if (connection.server?.destroyed) return;
    const operation = { command };
    this.unanswered.set(connection, operation);
    this.activity.incomplete.add(connection);
    this.pollUntilBlocked(connection, operation).catch((error: Error) =>
      this.activity.abort('store/failed', error.message),
    );
  }

  onAnswered(connection: Protocol): void {
    this.unanswered.delete(connection);
    this.activity.incomplete.delete(connection);
    this.resumeBlocked();
  }

  /** A deferred upsert ends with its connection. */
  onClosed(connection: MongoProtocol): void {
    this.activity.incomplete.add(connection);
    void this.abort([toJson(connection.lsid)])
      .catch((error: Error) => this.activity.abort('store/failed', error.message))
      .then(() => this.onAnswered(connection));
  }

  /** A transaction outlives its connection and its process, until the server aborts it. */
  timers(): StoreTimer[] {
    return [...this.transactions].map(([session, { startMs }]) => ({
      atMs: startMs + TRANSACTION_LIFETIME_MS,
      fire: () => this.abort([session]),
    }));
  }

  async abort(sessions = [...this.transactions.keys()]): Promise<void> {
    const killSessions = sessions.flatMap((session) => this.transactions.get(session)?.lsid ?? []);
    if (killSessions.length > 0) await this.client.run('admin', { killSessions });
    for (const session of sessions) this.transactions.delete(session);
    this.resumeBlocked();
  }

  private resumeBlocked(): void {
    const open = [...this.transactions.values()];
    if (this.blockers.some((each) => !open.includes(each)))
      for (const [connection, { command }] of this.unanswered) this.onSent(connection, command);
    this.blockers = open;
  }

  private async pollUntilBlocked(connection: Protocol, operation: Operation): Promise<void> {
    const isCurrent = (): boolean => this.unanswered.get(connection) === operation;
    // A command of a transaction fails instead of waiting.
    while (this.transactions.size > 0 && connection.backend !== undefined && operation.command.autocommit !== false) {
      await setTimeout(POLL_MS);
      if (!isCurrent()) return;
      const { inprog } = await this.client.run('admin', { currentOp: 1, connectionId: connection.backend, type: 'op' });
      const { writeConflicts = 0, waitingForLock = false } = (inprog[0] ?? {}) as {
        writeConflicts?: number;
        waitingForLock?: boolean;
      };
      operation.conflicts ??= writeConflicts;
      if (isCurrent() && (waitingForLock || writeConflicts >= operation.conflicts + CONFLICTS_MIN)) {
        if (operation.command.maxTimeMS) this.onUnsupported(REAL_TIME_LIMIT);
        this.activity.incomplete.delete(connection);
        return;
      }
    }
  }
}
