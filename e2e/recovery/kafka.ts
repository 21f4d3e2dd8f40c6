/**
 * Kafka (KRaft) outage: one of three combined broker and controller nodes loses its machine and disk. Kafka comes from
 * Maven Central.
 */
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectSuccess, installUnit, type Machine, runOn } from './machine.ts';
import { THIS_USER, topologyOf } from './topology.ts';

const VERSION = '4.1.2';
const RECORDS = 100;
const CLUSTER = 'cXVvcmF0ZS1jbHVzdGVyMQ';

/** The distribution's scripts are not on Maven Central, but each only runs a main class. */
const CLASSES: Readonly<Record<string, string>> = {
  'kafka-server-start.sh': 'kafka.Kafka',
  'kafka-storage.sh': 'kafka.tools.StorageTool',
  'kafka-cluster.sh': 'org.apache.kafka.tools.ClusterTool',
  'kafka-topics.sh': 'org.apache.kafka.tools.TopicCommand',
  'kafka-leader-election.sh': 'org.apache.kafka.tools.LeaderElectionCommand',
  'kafka-metadata-quorum.sh': 'org.apache.kafka.tools.MetadataQuorumCommand',
  'kafka-console-producer.sh': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-get-offsets.sh': 'org.apache.kafka.tools.GetOffsetShell',
};

export const kafkaOutages: Outages = { 'Kafka, a server lost': loseServer };

async function loseServer(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'kafka', 3);
  const [first, , last] = machines as [Machine, Machine, Machine];
  try {
    await startCluster(scratch, machines);
    await expectSuccess(first, `seq ${RECORDS} | kafka-console-producer.sh ${bootstrapFlag(first)} --topic orders`);
    crash([last]);
    rmSync(join(last.folder, 'data'), { recursive: true });
    const topology = topologyOf(machines, [last], {
      node: ({ folder }) => ({ config_file: join(folder, 'server.properties') }),
      settings: THIS_USER,
    });
    const steps = await followPlan({ system: 'kafka', version: VERSION, scenario: 'member-lost', topology }, machines);
    await expectRecords(last);
    return `${steps} steps, ${RECORDS} records on ${last.name}, Kafka ${VERSION}`;
  } finally {
    crash(machines);
  }
}

async function startCluster(scratch: string, machines: readonly Machine[]): Promise<void> {
  const [first] = machines as [Machine];
  await installPrograms(scratch, first);
  const { stdout } = await runOn(first, machines.map(() => 'kafka-storage.sh random-uuid').join(';'));
  const identities = stdout.trim().split('\n');
  const voters = machines.map((each, index) => `${index + 1}@${each.address}:9093:${identities[index]}`).join(',');
  for (const [index, machine] of machines.entries()) {
    install(machine, index + 1, machines);
    const format = `kafka-storage.sh format --config server.properties --cluster-id ${CLUSTER}`;
    await expectSuccess(machine, `${format} --initial-controllers ${voters}`);
    await expectSuccess(machine, 'systemctl start --no-block kafka');
  }
  const topic = '--create --topic orders --partitions 3 --replication-factor 3';
  await expectSuccess(first, `until kafka-topics.sh ${bootstrapFlag(first)} ${topic}; do sleep 1; done`);
}

/** Downloads Kafka and its dependencies with Maven, and writes the launcher scripts. */
async function installPrograms(scratch: string, machine: Machine): Promise<void> {
  const dependencies = ['kafka_2.13', 'kafka-tools'].map(
    (name) =>
      `<dependency><groupId>org.apache.kafka</groupId><artifactId>${name}</artifactId><version>${VERSION}</version></dependency>`,
  );
  const project = `<modelVersion>4.0.0</modelVersion><groupId>e2e</groupId><artifactId>kafka</artifactId><version>1</version>`;
  writeFileSync(
    join(scratch, 'pom.xml'),
    `<project>${project}<dependencies>${dependencies.join('')}</dependencies></project>`,
  );
  const programs = join(scratch, 'programs');
  await expectSuccess(
    machine,
    `HOME=${homedir()} mvn -q -B -f ${scratch}/pom.xml dependency:copy-dependencies -DoutputDirectory=${programs}`,
  );
  for (const [script, name] of Object.entries(CLASSES)) {
    const file = join(scratch, 'bin', script);
    writeFileSync(file, `#!/bin/sh\nexec java -Xmx256m -XX:TieredStopAtLevel=1 -cp '${programs}/*' ${name} "$@"\n`);
    chmodSync(file, 0o755);
  }
}

function install(machine: Machine, id: number, machines: readonly Machine[]): void {
  const { folder, address } = machine;
  mkdirSync(join(folder, 'data'));
  const settings = [
    `node.id=${id}`,
    'process.roles=broker,controller',
    `listeners=PLAINTEXT://${address}:9092,CONTROLLER://${address}:9093`,
    `controller.quorum.bootstrap.servers=${machines.map((each) => `${each.address}:9093`).join(',')}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${folder}/data`,
  ];
  writeFileSync(join(folder, 'server.properties'), `${settings.join('\n')}\n`);
  installUnit(machine, 'kafka', { run: 'exec kafka-server-start.sh "$MACHINE/server.properties"' });
}

function bootstrapFlag({ address }: Machine): string {
  return `--bootstrap-server ${address}:9092`;
}

async function expectRecords(machine: Machine): Promise<void> {
  const { stdout, stderr } = await runOn(machine, `kafka-get-offsets.sh ${bootstrapFlag(machine)} --topic orders`);
  const records = stdout
    .trim()
    .split('\n')
    .reduce((sum, line) => sum + Number(line.split(':').at(-1)), 0);
  expectThat(records === RECORDS, `${records} records instead of ${RECORDS}: ${stdout}${stderr.slice(-500)}`);
}
