/**
 * Has real products parse the settings that `tune_timeouts` generates, for a low-latency and a high-latency network,
 * and compares the parsed values with the recommended ones.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { renderFailure } from '../src/kernel/failure.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../src/runtime/threads/in-process-executor.ts';
import { registry } from '../tools/index.ts';
import type { TimeoutReport } from '../tools/tune-timeouts/schema.ts';
import { type Check, expectThat } from './check.ts';
import { GO_COMMAND, javaCommand, pythonCommand, runExternalProject } from './external-project.ts';

const PROJECTS = fileURLToPath(new URL('election-settings/', import.meta.url));

const NETWORKS = {
  near: { nodes: 3, rtt_ms: 1, rtt_p99_ms: 3 },
  far: { nodes: 5, rtt_ms: 300, rtt_p99_ms: 500 },
};

/** A private loopback address, because another etcd may be running on this machine. */
const ETCD_BASE_CONFIG = `
logger: zap
data-dir: etcd
listen-peer-urls: http://127.9.0.1:2380
listen-client-urls: http://127.9.0.1:2379
advertise-client-urls: http://127.9.0.1:2379
`;

interface Reader {
  readonly project: string;
  /** For each product, its configuration file and a function that embeds the generated settings in it. */
  readonly files: Readonly<Record<string, readonly [file: string, wrap?: (settings: string) => string]>>;
  readonly command: string;
}

const READERS: readonly Reader[] = [
  {
    project: 'servers',
    files: {
      etcd: ['etcd.conf.yml', (settings) => settings + ETCD_BASE_CONFIG],
      'redis-cluster': ['redis.conf'],
      'redis-sentinel': ['sentinel.conf', (settings) => `sentinel monitor mymaster 127.0.0.1 6379 2\n${settings}`],
    },
    command: 'sh check.sh',
  },
  {
    project: 'go',
    files: { 'hashicorp-raft': ['settings.go', asGoFunction], 'kubernetes-lease': ['flags'] },
    command: GO_COMMAND,
  },
  {
    project: 'java',
    files: {
      'kafka-kraft': ['controller.properties'],
      'kafka-broker': ['server.properties'],
      zookeeper: ['zoo.cfg'],
      akka: ['application.conf'],
      cassandra: ['cassandra.yaml'],
    },
    command: javaCommand('Check'),
  },
  { project: 'python', files: { patroni: ['dynamic.yaml'] }, command: pythonCommand('check.py') },
];

export function electionSettingsChecks(scratch: string): readonly Check[] {
  return READERS.map((reader) => ({
    name: `election settings: ${Object.keys(reader.files).join(', ')}`,
    run: async () => {
      const read = [];
      for (const [name, network] of Object.entries(NETWORKS))
        read.push(...(await compare(reader, network, join(scratch, `${reader.project}-${name}`))));
      return `${read.length} values match`;
    },
  }));
}

async function compare({ project, files, command }: Reader, network: object, folder: string): Promise<string[]> {
  const recommendedValues = new Map<string, number>();
  const written: Record<string, string> = {};
  for (const [system, [file, wrap = String]] of Object.entries(files)) {
    const { recommended, config } = await tune({ ...network, system });
    for (const { name, value } of recommended.settings) recommendedValues.set(`${system} ${name}`, value);
    written[file] = wrap(config.content);
  }
  const output = await runExternalProject({ sources: join(PROJECTS, project), folder, files: written, command });
  const read = output as Readonly<Record<string, Readonly<Record<string, number>>>>;
  for (const [key, value] of recommendedValues) {
    const [system = '', name = ''] = key.split(' ');
    const got = read[system]?.[name];
    expectThat(got === value, `${key}: parsed as ${got}, expected ${value}\n${JSON.stringify(written)}`);
  }
  return [...recommendedValues.keys()];
}

async function tune(request: object): Promise<TimeoutReport> {
  const executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => performance.now() });
  const outcome = await executor.call('tune_timeouts', request);
  if (!outcome.ok) throw new Error(renderFailure(outcome.failure));
  return outcome.value as unknown as TimeoutReport;
}

function asGoFunction(statements: string): string {
  return (
    'package main\n\nimport (\n\t"time"\n\n\t"github.com/hashicorp/raft"\n)\n\n' +
    `func raftSettings() *raft.Config {\n${statements}return config\n}\n`
  );
}
