/** Starts a private Kafka node in KRaft mode, on loopback and on real time, and loads its message definitions. */

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parse } from 'jsonc-parser';
import yauzl from 'yauzl';
import { fail } from '../../../../kernel/failure.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import { installedProgram, type StoreContext, startServer, withArguments } from '../store.ts';
import { Codec, type Definition } from './codec.ts';
import { ENDLESS_MS } from './groups.ts';

const KAFKA = {
  product: 'Kafka',
  folders: ['/opt/kafka/bin'],
  install: 'unpack a release of version 4 from kafka.apache.org, and set KAFKA_HOME to its folder',
};
const JAVA = {
  product: 'Java 17 or newer, for Kafka',
  folders: [],
  install: 'Debian: apt install default-jre-headless',
};
/** The process has another owner than the store's sockets, so that a step does not wait for its threads. */
const OWNER = 'the Kafka broker';
const JVM_FLAGS = [
  '-Xmx512m',
  '-Xmn128m',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-XX:-UsePerfData',
  '-Djava.net.preferIPv4Stack=true',
];
const SETTINGS = {
  'process.roles': 'broker,controller',
  'node.id': 1,
  'controller.listener.names': 'CONTROLLER',
  'offsets.topic.replication.factor': 1,
  'offsets.topic.num.partitions': 1,
  'num.network.threads': 1,
  'num.io.threads': 2,
  'background.threads': 2,
  'group.coordinator.threads': 1,
  'group.coordinator.append.linger.ms': 0,
  'group.initial.rebalance.delay.ms': 0,
  'compression.type': 'uncompressed',
  // Without sessions, every fetch names all its partitions and can be repeated.
  'max.incremental.fetch.session.cache.slots': 0,
  'log.cleaner.enable': false,
  'log.segment.delete.delay.ms': 0,
  'metadata.max.idle.interval.ms': 0,
  // These limits would compare real time with the virtual clock.
  'log.message.timestamp.after.max.ms': Number.MAX_SAFE_INTEGER,
  'log.retention.ms': -1,
  'group.max.session.timeout.ms': ENDLESS_MS,
  'broker.session.timeout.ms': ENDLESS_MS,
  'connections.max.idle.ms': ENDLESS_MS,
};

export interface RunningNode {
  readonly port: number;
  readonly version: string;
  readonly folder: string;
  readonly codec: Codec;
  readonly clusterId: string;
  readonly exit: Promise<unknown>;
}

export async function startNode(context: StoreContext): Promise<RunningNode> {
  const folder = context.launcher.host.dataFolder('kafka');
  const port = await ServerPort.choose(OWNER, context.activity);
  const controllerPort = await ServerPort.choose(OWNER, context.activity);
  mkdirSync(`${folder}/data`);
  const clusterId = randomBytes(16).toString('base64url');
  // This file replaces a run of the storage formatter, which would start another JVM.
  writeFileSync(`${folder}/data/meta.properties`, `version=1\nnode.id=1\ncluster.id=${clusterId}\n`);
  const jar = findClientsJar(context, folder);
  const codec = new Codec(await readDefinitions(jar));
  const args = [
    ...JVM_FLAGS,
    `-Djava.io.tmpdir=${folder}`,
    '-cp',
    join(jar, '../*'),
    'kafka.Kafka',
    'server.properties',
  ];
  const specOf = (): ProcessSpec => {
    writeFileSync(`${folder}/server.properties`, propertiesOf(folder, port.number, controllerPort.number));
    return withArguments(installedProgram(context, JAVA, ['java'], folder), args);
  };
  const realTime = { ...context, clockVariables: {} };
  const { exit } = await startServer(realTime, OWNER, [port, controllerPort], specOf, async () => {
    const host = port.hasForeignListener ? undefined : await port.findListener();
    if (host === undefined) throw new Error('the broker does not listen yet');
    return host;
  });
  return { port: port.number, version: jar, folder, codec, clusterId, exit };
}

function propertiesOf(folder: string, port: number, controllerPort: number): string {
  const settings = {
    ...SETTINGS,
    'log.dirs': `${folder}/data`,
    listeners: `PLAINTEXT://${LOOPBACK}:${port},CONTROLLER://${LOOPBACK}:${controllerPort}`,
    'controller.quorum.voters': `1@${LOOPBACK}:${controllerPort}`,
  };
  return Object.entries(settings)
    .map((entry) => entry.join('='))
    .join('\n');
}

function findClientsJar(context: StoreContext, folder: string): string {
  const findScript = (): string => installedProgram(context, KAFKA, ['kafka-server-start.sh'], folder).command[0] ?? '';
  const libs = resolve(process.env.KAFKA_HOME || join(realpathSync(findScript()), '../..'), 'libs');
  const name = existsSync(libs) && readdirSync(libs).find((each) => /^kafka-clients-[4-9][\d.]*\.jar$/.test(each));
  if (name) return join(libs, name);
  return fail('program/not_started', {
    message: 'the test needs Kafka 4, which is not installed',
    received: `no kafka-clients-4.*.jar in ${libs}`,
    nextStep: `Install it (${KAFKA.install}).`,
  });
}

async function readDefinitions(jar: string): Promise<Definition[]> {
  const definitions: Definition[] = [];
  const archive = await yauzl.fromBufferPromise(readFileSync(jar));
  for await (const entry of archive.eachEntry())
    if (/^common\/message\/\w+(?:Request|Response)\.json$/.test(entry.fileName))
      definitions.push(parse(await text(await archive.openReadStreamPromise(entry))) as Definition);
  return definitions;
}
