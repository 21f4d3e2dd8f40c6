/** Servers behind relays, whose port another program really takes. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ServerGroup } from '../../engines/harness/drivers/servers/server-group.ts';
import { minimalPlan } from '../../engines/harness/drivers/servers/server-plan.ts';
import { createPrng } from '../../kernel/prng.ts';
import { createPrograms } from './programs.ts';

const node = (code: string): string[] => ['node', '--eval', code, '{port}'];
const SERVER = node("require('net').createServer((socket) => socket.end('own')).listen(process.argv[1], '127.0.0.1')");
const READY = node("process.exitCode = 1; require('net').connect(process.argv[1]).on('data', () => process.exit(0))");

test.each(['before', 'after'])(
  'all servers get new ports if one is taken %s the check before the launch',
  async (time) => {
    const programs = createPrograms({ directory: process.cwd(), isConfined: false, path: process.env.PATH ?? '' });
    onTestFinished(() => programs.close());
    const other = createServer((socket) => socket.on('error', () => {}).end());
    onTestFinished(() => void other.close());
    let taken: number | undefined;
    const isPortFree = async (port: number): Promise<boolean> => {
      const wasFree = await programs.isPortFree?.(port);
      if (taken !== undefined) return wasFree === true;
      taken = port;
      await once(other.listen(port, '127.0.0.1'), 'listening');
      return time === 'after' || (await programs.isPortFree?.(port)) === true;
    };
    const plan = minimalPlan(SERVER, ['cat']);
    const group = new ServerGroup({
      programs: { ...programs, isPortFree },
      command: { ...plan, ready: READY, network: 'relays' },
      names: ['n1', 'n2'],
      latency: { meanMs: 0, distribution: 'constant' },
      rng: createPrng(1),
      signal: new AbortController().signal,
    });
    onTestFinished(() => group.close());
    await group.start();
    const ports = group.commands.servers.flatMap((server) => [...server.ports.values()].map(({ listen }) => listen));
    expect(ports).not.toContain(taken);
    expect([group.isRunning(0), group.isRunning(1), group.journal.nodeErrors]).toEqual([true, true, []]);
  },
);
