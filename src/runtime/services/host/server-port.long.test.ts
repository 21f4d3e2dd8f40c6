/** Another program really takes each port between its choice and the bind. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Exit, Testbed } from '../../../kernel/services/testbed.ts';
import { STORE_NAMES, STORES } from '../stores/catalog.ts';
import { DiskServer } from '../stores/disk-server.ts';
import { CONTRACTS } from '../stores/testdata/contracts.ts';
import { CLIENTS, directUrl, StoreProject } from '../stores/testdata/store-project.ts';
import { ServerPort } from './server-port.ts';

const SERVER = "require('node:http').createServer((_, out) => out.end(process.env.SERVICE_URL))";
const SERVICES = {
  exits: `${SERVER}.listen(process.env.PORT)`,
  'keeps running': `${SERVER}.on('error', () => setInterval(() => {}, 1e6)).listen(process.env.PORT)`,
};

afterEach(() => void vi.restoreAllMocks());

/** The listener accepts connections, and never answers. */
async function take(port: number): Promise<void> {
  const server = createServer((socket) => socket.on('error', () => {}).resume());
  onTestFinished(() => void server.close());
  await once(server.listen(port, '127.0.0.1'), 'listening');
}

/** Returns the list of the ports that have been taken. */
function takeChosenPorts(isVictim: (owner: string) => boolean): number[] {
  const taken: number[] = [];
  const choose = ServerPort.choose.bind(ServerPort);
  vi.spyOn(ServerPort, 'choose').mockImplementation(async (owner, activity) => {
    const port = await choose(owner, activity);
    if (isVictim(owner) && taken.push(port.number)) await take(port.number);
    return port;
  });
  return taken;
}

function createProject(): StoreProject {
  const project = new StoreProject();
  onTestFinished(() => project.close());
  return project;
}

/** Resolves with the exit, or with undefined once the service listens. */
async function startService(testbed: Testbed, code: string): Promise<Exit | undefined> {
  const exits: Exit[] = [];
  testbed.start('A', [process.execPath, '--eval', code], (exit) => exits.push(exit));
  do await setImmediate(await testbed.settle());
  while (exits.length === 0 && !(await testbed.isListening('A')));
  return exits[0];
}

function urlOfService(testbed: Testbed): Promise<URL> {
  return new Promise((resolve) =>
    testbed.send('A', { method: 'GET', path: '/', headers: {}, body: undefined }, (response) =>
      resolve(new URL(response?.body ?? '')),
    ),
  );
}

test.each(STORE_NAMES.filter((name) => !STORES[name].isEmbedded))(
  '%s starts on another port',
  async (name) => {
    const taken = takeChosenPorts((owner) => owner !== 'A');
    const { schema, setup } = CONTRACTS[name];
    const testbed = await createProject().open(name, schema);
    const client = await CLIENTS[name](await directUrl(testbed, name));
    onTestFinished(() => client.close());
    await client.run(setup);
    expect(taken).not.toEqual([]);
  },
  600_000,
);

test('a store that restarts must keep its port', async () => {
  const testbed = await createProject().open('postgres', '');
  const port = Number(new URL(await directUrl(testbed, 'postgres')).port);
  vi.spyOn(DiskServer.prototype, 'start').mockImplementationOnce(async function (this: object, ...args) {
    await take(port);
    return DiskServer.prototype.start.apply(this, args);
  });
  await expect(testbed.recreate()).rejects.toMatchObject({
    code: 'service/port_taken',
    message: expect.stringContaining(`${port} of postgres`),
  });
});

test.each(Object.entries(SERVICES))('a service that %s after a failed bind gets another port', async (_, code) => {
  const taken = takeChosenPorts((owner) => owner === 'A');
  const testbed = await createProject().open('redis', undefined);
  expect(await startService(testbed, code)).toBeUndefined();
  const port = Number((await urlOfService(testbed)).port);
  expect(taken).toEqual([expect.toSatisfy((each) => each !== port)]);

  testbed.kill('A');
  await testbed.settle();
  await take(port);
  await expect(startService(testbed, code)).rejects.toMatchObject({ code: 'service/port_taken' });
});

test('neither the words of an error nor a taken port alone repeat a start', async () => {
  const project = createProject();
  const count = "require('node:fs').appendFileSync(process.env.TMPDIR + '/starts', '.');";
  const report = "console.log(require('node:fs').readFileSync(process.env.TMPDIR + '/starts', 'utf8'));";
  const bindsTwice = `${count} ${report} ${SERVICES.exits}; ${SERVICES.exits}`;
  const exit = await startService(await project.open('redis', undefined), bindsTwice);
  expect(exit).toMatchObject({ stdout: '.', output: expect.stringContaining('EADDRINUSE') });

  takeChosenPorts((owner) => owner === 'A');
  const testbed = await project.open('redis', undefined);
  const command = [process.execPath, '--eval', `${count} ${report} process.exitCode = 1`];
  expect(await new Promise((resolve) => testbed.start('A', command, resolve))).toMatchObject({ stdout: '.' });
});
