/** Translates the handshake of a client that expects another account or virtual host. */
import type { Login } from '../login.ts';
import { GUEST } from './client.ts';
import { encodeMethod, readCommand } from './commands.ts';

const ACCOUNT = { mechanism: 'PLAIN', response: Buffer.from(`\0${GUEST}\0${GUEST}`) };

export const amqpLogin: Login = async (client, server) => {
  server.forward();
  for (;;) {
    const bytes = await client.read((unread) => readCommand(unread)?.bytes.length);
    const { name, fields } = readCommand(bytes) ?? {};
    if (name === 'ConnectionOpen') return server.write(encodeMethod(name, 0, { ...fields, virtualHost: '/' }));
    server.write(name === 'ConnectionStartOk' ? encodeMethod(name, 0, { ...fields, ...ACCOUNT }) : bytes);
  }
};
