/** A whole test gives its verdict although another program takes the first port of every server. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ServerPort } from '../../src/runtime/services/host/server-port.ts';
import { run } from './testdata/project.ts';

const FILES = {
  'shop.cjs': `require('node:http').createServer(async (_, out) => out.end(await (await fetch(process.env.PROVIDER_URL)).text())).listen(4321)`,
  'mock.cjs': `require('node:http').createServer((_, out) => out.end('mock')).listen(process.env.PORT)`,
  'check.mjs': `export default ({ responses }) => responses.filter(({ body }) => body !== 'mock');`,
};

test('the replicas of a service with a fixed port, and its mock server, move to other ports', async () => {
  const owners = new Set<string>();
  const choose = ServerPort.choose.bind(ServerPort);
  const spy = vi.spyOn(ServerPort, 'choose').mockImplementation(async (owner, activity) => {
    const port = await choose(owner, activity);
    const other = createServer((_, response) => response.end('other'));
    onTestFinished(() => void other.close());
    await once(other.listen(port.number, '127.0.0.1'), 'listening');
    owners.add(owner);
    return port;
  });
  onTestFinished(() => spy.mockRestore());
  const document = {
    service: 'node shop.cjs',
    port: 4321,
    stubs: { provider: { run: 'node mock.cjs' } },
    actions: [{ post: '/buy', times: 2 }],
    never: { 'answered by another program': 'check.mjs' },
    faults: [],
  };
  const { verdict, summary } = await run(document, { depth: 'quick' }, FILES);
  expect(verdict, summary).toBe('holds');
  expect([...owners]).toEqual(['A', 'B', 'provider']);
});
