/** quorate's own connection to its PostgreSQL server: one simple query at a time, with text values. */
import { connect, type Socket } from 'node:net';
import { DatabaseError, parse, serialize } from 'pg-protocol';
import type { BackendMessage, DataRowMessage } from 'pg-protocol/dist/messages.js';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { LOOPBACK } from '../../proxy/link.ts';

/** The defaults that a migration sets must not apply to quorate, nor may its queries cause serialization failures. */
const SESSION = {
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  synchronous_commit: 'on',
  statement_timeout: '0',
  // This setting turns event triggers off.
  session_replication_role: 'replica',
};

interface Credentials {
  readonly port: number;
  readonly user: string;
  readonly password: string;
}

export class PostgresClient {
  private readonly socket: Socket;
  private previous: Promise<unknown> = Promise.resolve();
  private values: string[] = [];
  private error: Error | undefined;
  private finish: (() => void) | undefined;

  static async connect({ port, user, password }: Credentials, database: string): Promise<PostgresClient> {
    const client = new PostgresClient(port, password);
    await client.send(serialize.startup({ user, database, ...SESSION }));
    return client;
  }

  private constructor(port: number, password: string) {
    this.socket = connect(port, LOOPBACK)
      .setNoDelay()
      .on('error', () => {});
    this.socket.on('close', () => this.finish?.());
    void parse(this.socket, (message: BackendMessage) => {
      if (message instanceof DatabaseError) this.error = message;
      if (message.name === 'authenticationCleartextPassword') this.socket.write(serialize.password(password));
      if (message.name === 'dataRow') this.values.push(String((message as DataRowMessage).fields[0]));
      if (message.name === 'readyForQuery') this.finish?.();
    });
  }

  get isOpen(): boolean {
    return this.socket.writable;
  }

  /** Returns the first column of all results. Queries wait for each other, as those of concurrent logins must. */
  query(sql: string): Promise<string[]> {
    const result = this.previous.then(() => this.send(serialize.query(sql)));
    this.previous = result.catch(() => {});
    return result;
  }

  close(): void {
    this.socket.end(serialize.end());
  }

  private send(message: Buffer): Promise<string[]> {
    this.values = [];
    this.error = undefined;
    return new Promise((resolve, reject) => {
      this.finish = () => {
        if (this.socket.destroyed)
          reject(
            new Inconclusive(
              'store/failed',
              'The private PostgreSQL server closed its connection: check the free memory and disk space.',
            ),
          );
        else if (this.error === undefined) resolve(this.values);
        else reject(this.error);
      };
      if (this.socket.destroyed) this.finish();
      else this.socket.write(message);
    });
  }
}
