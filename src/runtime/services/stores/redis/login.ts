/** Translates the first command of a client that expects a Redis server with a password. */
import { readResp, writeCommand } from '../../../../kernel/resp.ts';
import type { Login } from '../login.ts';
import { stringsOf } from './client.ts';

/** The default user of the private server accepts any password, but only together with its name. */
export const redisLogin: Login = async (client, server) => {
  const command = await client.read((bytes) => readResp(bytes)?.end);
  const words = stringsOf(readResp(command)?.value ?? null);
  const [name, , option] = words.map((word) => word.toUpperCase());
  if (name === 'AUTH') server.write(writeCommand(['AUTH', 'default', 'any']));
  else server.write(name === 'HELLO' && option === 'AUTH' ? writeCommand(words.with(3, 'default')) : command);
};
