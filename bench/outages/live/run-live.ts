/** Runs a script of this folder on a real cluster, in namespaces of its own, so that no port or process outlives it. */
import { execFile, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { findExecutable } from '../../../src/runtime/files/find-program.ts';

const POSTGRESQL = '/usr/lib/postgresql';
const NAMESPACES = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
/** The shell stays the first process, because it reaps the servers that Patroni detaches. */
const COMMAND = 'ip link set lo up && python3 -B "$@"; exit $?';

interface Prerequisites {
  readonly programs: readonly string[];
  /** The Python module of the client. */
  readonly module?: string;
  readonly variable?: string;
}

const PREREQUISITES: Readonly<Record<string, Prerequisites>> = {
  etcd: { programs: ['etcd', 'etcdctl'], module: 'urllib3' },
  mongodb: { programs: ['mongod'], module: 'pymongo' },
  kafka: { programs: ['java'], module: 'confluent_kafka', variable: 'KAFKA_HOME' },
  patroni: { programs: ['patroni', 'initdb', 'etcd'], module: 'psycopg' },
  'redis-sentinel': { programs: ['valkey-server'], module: 'valkey' },
  zookeeper: { programs: ['zkServer.sh'], module: 'kazoo' },
};

/** Needs root. The folder with the servers' logs stays if the script fails. */
export async function runLive<Result>(
  script: 'failover_retries.py' | 'planned.py' | 'site_loss.py',
  input: { readonly system: string },
): Promise<Result> {
  const folders = programFolders();
  const missing = missingFor(input.system, folders);
  if (missing.length > 0) throw new Error(`${input.system} needs ${missing.join(', ')}; see e2e/README.md`);
  const folder = mkdtempSync(join(tmpdir(), 'quorate-live-'));
  // PostgreSQL does not run as root.
  chmodSync(folder, 0o755);
  const path = fileURLToPath(new URL(script, import.meta.url));
  const { stdout } = await promisify(execFile)(
    'unshare',
    [...NAMESPACES, 'sh', '-c', COMMAND, 'sh', path, folder, JSON.stringify(input)],
    { cwd: folder, env: { ...process.env, PATH: folders.join(delimiter) } },
  );
  rmSync(folder, { recursive: true, force: true });
  return JSON.parse(stdout) as Result;
}

/** Debian installs these servers outside the PATH. */
function programFolders(): string[] {
  const versions = existsSync(POSTGRESQL) ? readdirSync(POSTGRESQL) : [];
  return [
    ...(process.env.PATH ?? '').split(delimiter),
    ...versions.map((version) => join(POSTGRESQL, version, 'bin')),
    '/usr/share/zookeeper/bin',
    '/usr/sbin',
  ];
}

/** The scripts retry every error while a cluster starts, so they would report a missing client only after a timeout. */
function missingFor(system: string, folders: readonly string[]): string[] {
  const { programs = [], module, variable } = PREREQUISITES[system] ?? {};
  const lacksModule = module !== undefined && spawnSync('python3', ['-c', `import ${module}`]).status !== 0;
  return [
    ...(process.getuid?.() === 0 ? [] : ['root']),
    ...['unshare', 'ip', 'python3', ...programs].filter((program) => findExecutable(folders, program) === undefined),
    ...(lacksModule ? [`the Python module ${module}`] : []),
    ...(variable !== undefined && process.env[variable] === undefined ? [variable] : []),
  ];
}
