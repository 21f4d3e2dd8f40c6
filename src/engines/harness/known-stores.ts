/** Stores that the harness can start if they are installed. */
import type { ServerCommands, ServerConfig } from './server-group.ts';

export const STORE_NAMES = ['etcd', 'etcd-serializable-reads', 'redis'] as const;

export type StoreName = (typeof STORE_NAMES)[number];

export const KNOWN_STORES: Readonly<Record<StoreName, ServerCommands>> = {
  etcd: { server: etcd, client: ({ port }) => ['@etcd', `127.0.0.1:${port}`], hasPeerPort: true },
  'etcd-serializable-reads': {
    server: etcd,
    client: ({ port }) => ['@etcd-serializable-reads', `127.0.0.1:${port}`],
    hasPeerPort: true,
  },
  redis: { server: redis, client: ({ port }) => ['@redis', `127.0.0.1:${port}`], hasPeerPort: false },
};

/** The first server is the primary, the others replicate it. */
function redis({ name, folder, port, relays }: ServerConfig): readonly string[] {
  const [[primary, relay] = ['', 0]] = relays;
  const replica = name === primary ? [] : ['--replicaof', '127.0.0.1', `${relay}`];
  return [
    'redis-server',
    '--bind',
    '127.0.0.1',
    '--port',
    `${port}`,
    '--dir',
    folder,
    '--appendonly',
    'yes',
    '--appendfsync',
    'always',
    ...replica,
  ];
}

function etcd({ name, folder, port, peerPort, relays }: ServerConfig): readonly string[] {
  const clientUrl = `http://127.0.0.1:${port}`;
  const cluster = [...relays].map(([each, relay]) => `${each}=http://127.0.0.1:${relay}`).join(',');
  const options = {
    name,
    'data-dir': folder,
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': `http://127.0.0.1:${peerPort}`,
    'initial-advertise-peer-urls': `http://127.0.0.1:${relays.get(name)}`,
    'initial-cluster': cluster,
    'heartbeat-interval': '50',
    'election-timeout': '500',
  };
  return ['etcd', ...Object.entries(options).map(([option, value]) => `--${option}=${value}`)];
}
