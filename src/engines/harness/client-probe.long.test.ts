/** Uses real processes: the store's contents reveal what a client does when its connection drops. */
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { findSystemProgram } from '../../runtime/processes/servers/namespaces.ts';
import { HAS_NAMESPACES } from '../../runtime/processes/servers/testdata/has-namespaces.ts';
import { createPrograms, type StartedPrograms } from '../../runtime/programs/programs.ts';
import { ServerGroup } from './drivers/servers/server-group.ts';
import { minimalPlan, type ServerPlan } from './drivers/servers/server-plan.ts';

const directory = fileURLToPath(new URL('testdata/', import.meta.url));
let programs: StartedPrograms | undefined;

afterEach(() => {
  programs?.close();
});

function groupWith(client: readonly string[], network: ServerPlan['network'] = 'relays'): ServerGroup {
  programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  return new ServerGroup({
    programs,
    signal: new AbortController().signal,
    names: ['n1'],
    latency: { meanMs: 0, distribution: 'constant' },
    rng: createPrng(1),
    command: { ...minimalPlan(['./store-server.mjs', '{port}', '{folder}'], client), network },
  });
}

test('reports a client that exits or cannot be started', async () => {
  const group = groupWith(['node', '--eval', 'process.exit(7)']);
  await group.start();
  await expect.poll(() => group.journal.nodeErrors).toMatchObject([{ kind: 'client-ended', text: 'exit code 7' }]);
  group.close();
  await expect(groupWith(['./no-such-client']).start()).rejects.toThrow('program/not_started');
});

/** The server listens on 127.0.0.1, so its port has to be forwarded into its namespace. */
const canForward = HAS_NAMESPACES && findSystemProgram('nft') !== undefined;

test.for([
  ['none', undefined, 'relays'],
  ['again', 'repeats-writes', 'relays'],
  ['deny', 'denies-writes', 'relays'],
  ['again', 'repeats-writes', 'namespaces'],
] as const)('a client with the seeded bug "%s": %s, with %s', async ([bug, clientBug, network], { skip }) => {
  skip(network === 'namespaces' && !canForward);
  const group = groupWith(['./store-client.mjs', '{address}', bug], network);
  await group.start();
  const write = (): Promise<string> =>
    new Promise((resolve) => {
      group.request('c1', 0, { type: 'write', key: 1, value: 1 }, ({ body }) => resolve(body.type));
    });
  await expect.poll(write).toBe('write_ok');
  group.lastAcknowledged = 0;
  expect(await group.detectClientBug()).toBe(clientBug);
  group.close();
});
