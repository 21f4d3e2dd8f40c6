/** Installs a Redis server on a machine, for the Sentinel and Redis Cluster outages. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installUnit, type Machine, runOn } from './machine.ts';

export function installRedis(machine: Machine, settings: string): void {
  const { folder, address } = machine;
  mkdirSync(join(folder, 'data'));
  const lines = [
    `bind ${address}`,
    // Otherwise all connections would appear to come from 127.0.0.1.
    `replica-announce-ip ${address}`,
    `cluster-announce-ip ${address}`,
    'protected-mode no',
    `dir ${folder}/data`,
    'appendonly yes',
    'repl-diskless-sync-delay 0',
    settings,
  ];
  writeFileSync(join(folder, 'redis.conf'), `${lines.join('\n')}\n`);
  installUnit(machine, 'redis-server', {
    run: 'exec redis-server "$MACHINE/redis.conf"',
    ready: `${cli(machine)} PING`,
  });
}

export function cli({ address }: Machine, port = 6379): string {
  return `redis-cli -h ${address} -p ${port}`;
}

export async function versionOf(machine: Machine): Promise<string> {
  const { stdout } = await runOn(machine, 'redis-server --version');
  return /v=([\d.]+)/.exec(stdout)?.[1] ?? '';
}
