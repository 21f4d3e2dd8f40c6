/**
 * Causes outages in real clusters, runs the commands that `plan_recovery` returns, and compares the data with the data
 * before the outage. The servers come from Debian, conda-forge or Maven Central (Kafka), and run as processes on
 * loopback addresses.
 */
import { join } from 'node:path';
import type { Check } from './check.ts';
import { controlPlaneOutages } from './recovery/control-plane.ts';
import { etcdOutages } from './recovery/etcd.ts';
import { etcdEmulationChecks } from './recovery/etcd-emulation.ts';
import { galeraOutages } from './recovery/galera.ts';
import { consulOutages, nomadOutages } from './recovery/hashicorp.ts';
import { kafkaOutages } from './recovery/kafka.ts';
import { mongodbOutages } from './recovery/mongodb.ts';
import { openSearchOutages } from './recovery/opensearch.ts';
import { patroniOutages } from './recovery/patroni.ts';
import { postgresqlOutages } from './recovery/postgresql.ts';
import { findProgram } from './recovery/program-folders.ts';
import { rabbitmqOutages } from './recovery/rabbitmq.ts';
import { redisOutages } from './recovery/redis.ts';
import { redisClusterOutages } from './recovery/redis-cluster.ts';
import { zookeeperOutages } from './recovery/zookeeper.ts';

const OTHER_FOLDERS = ['/usr/share/zookeeper/bin'];

/** The required packages (Debian, or conda-forge if `environment` is set) and the outages of each product. */
const CLUSTERS = [
  { packages: 'zookeeper', programs: ['java', 'zkCli.sh'], outages: zookeeperOutages },
  {
    packages: 'etcd-server etcd-client',
    programs: ['etcd', 'etcdctl'],
    outages: { ...etcdOutages, ...etcdEmulationChecks },
  },
  {
    packages: 'etcd-server etcd-client openssl',
    programs: ['etcd', 'etcdctl', 'openssl', 'mount'],
    outages: controlPlaneOutages,
  },
  {
    packages: 'redis-server redis-sentinel redis-tools',
    programs: ['redis-server', 'redis-cli'],
    outages: { ...redisOutages, ...redisClusterOutages },
  },
  {
    packages: 'mariadb-server galera-4 rsync',
    programs: ['mariadbd', 'galera_new_cluster', 'rsync'],
    outages: galeraOutages,
  },
  {
    packages: 'patroni python3-etcd postgresql etcd-server etcd-client',
    programs: ['patroni', 'psql', 'etcd', 'etcdctl'],
    outages: patroniOutages,
  },
  { packages: 'postgresql', programs: ['psql', 'runuser', 'mount'], outages: postgresqlOutages },
  // Debian's version has neither Khepri nor forced recovery of quorum queues.
  { environment: 'rabbitmq', packages: 'rabbitmq-server=4.2.4', programs: ['rabbitmqctl'], outages: rabbitmqOutages },
  { packages: 'default-jre-headless maven', programs: ['java', 'mvn'], outages: kafkaOutages },
  { environment: 'consul', packages: 'consul=1.7.3', programs: ['consul'], outages: consulOutages },
  // Later versions are not open source.
  { environment: 'nomad', packages: 'nomad=1.6.3', programs: ['nomad'], outages: nomadOutages },
  {
    environment: 'opensearch',
    packages: 'opensearch=3.5.0 openjdk',
    programs: ['opensearch', 'opensearch-node'],
    outages: openSearchOutages,
  },
  {
    environment: 'mongodb',
    packages: 'mongodb mongo-tools',
    programs: ['mongod', 'mongodump', 'mongosh'],
    others: 'npm install --global mongosh',
    outages: mongodbOutages,
  },
] as const;

export function recoveryChecks(scratch: string): readonly Check[] {
  return CLUSTERS.flatMap((cluster) => {
    const missing = cluster.programs.filter((program) => findProgram(program, OTHER_FOLDERS) === undefined);
    if (missing.length === 0) {
      return Object.entries(cluster.outages).map(([name, follow]) => ({
        name: `recovery: ${name}`,
        run: () => follow(join(scratch, name.toLowerCase().replaceAll(/\W+/g, '-'))),
      }));
    }
    const message = `${missing.join(', ')} not found; ${installationOf(cluster)}`;
    return [{ name: `recovery: ${cluster.packages}`, run: () => Promise.reject(new Error(message)) }];
  });
}

interface Installation {
  readonly packages: string;
  readonly environment?: string;
  /** A command that installs any further programs. */
  readonly others?: string;
}

function installationOf({ packages, environment, others }: Installation): string {
  if (environment === undefined) return `on Debian: apt-get install ${packages}`;
  const command = `micromamba create -y -p /opt/${environment} -c conda-forge ${packages}`;
  return `from conda-forge: ${command}${others === undefined ? '' : `; then ${others}`}`;
}
