/** Starts the clusters of the `recovery` suite, connects clients, and lists the planned failovers of each product. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from 'ioredis';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { MongoClient } from 'mongodb';
import pg from 'pg';
import { expectThat } from '../check.ts';
import { etcdctl, startEtcdCluster } from '../recovery/etcd.ts';
import { createTopic, read as readTopic } from '../recovery/kafka.ts';
import { bootstrapFlag, KAFKA_VERSION, startKafkaCluster } from '../recovery/kafka-cluster.ts';
import { awaitSuccess, crash, createMachines, expectSuccess, type Machine, runOn } from '../recovery/machine.ts';
import { mongosh, startReplicaSet } from '../recovery/mongodb.ts';
import { portOf, withCluster } from '../recovery/patroni.ts';
import { recordsIn } from '../recovery/records.ts';
import { replicaOf, startRedisCluster } from '../recovery/redis-cluster.ts';
import { cli, versionOf } from '../recovery/redis-server.ts';
import { startEnsemble, client as zkCli } from '../recovery/zookeeper.ts';
import { until, type Writer } from './load.ts';
import { type RunningCluster, tryProcedures } from './procedures.ts';

const WRITE_TIMEOUT_MS = 5000;

export async function tryEtcd(scratch: string): Promise<string> {
  using resources = new DisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'etcd', 3), crash);
  const [first] = machines as [Machine];
  const version = await startEtcdCluster(machines);
  const statusOf = async (machine: Machine): Promise<string[]> =>
    (await awaitSuccess(machine, `${etcdctl(machine)} endpoint status`)).split(', ');
  const put: Writer = async (record) => {
    const { address } = machines[record % machines.length] as Machine;
    const body = JSON.stringify({ key: btoa(`record-${record}`) });
    const signal = AbortSignal.timeout(WRITE_TIMEOUT_MS);
    const response = await fetch(`http://${address}:2379/v3/kv/put`, { method: 'POST', body, signal });
    expectThat(response.ok, await response.text());
  };
  return await tryProcedures({
    system: 'etcd',
    version,
    machines,
    unit: 'etcd',
    writers: [put],
    read: async () => recordsIn(await awaitSuccess(first, `${etcdctl(first)} get record- --prefix --keys-only`)),
    isLeader: async (machine) => (await statusOf(machine))[4] === 'true',
    awaitCaughtUp: (machine) => awaitSuccess(machine, `${etcdctl(machine)} endpoint health`),
    switchover: {
      words: 'etcdctl move-leader',
      run: async (leader, next) => expectSuccess(leader, `${etcdctl(leader)} move-leader ${(await statusOf(next))[1]}`),
    },
  });
}

/** The client uses w=1, so that only the handover protects its writes. */
export async function tryMongodb(scratch: string): Promise<string> {
  await using resources = new AsyncDisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'mongo', 3), crash);
  const version = await startReplicaSet(machines);
  const seeds = machines.map(({ address }) => address).join();
  const client = new MongoClient(`mongodb://${seeds}/shop?replicaSet=shop&w=1&retryWrites=false`);
  resources.defer(() => client.close());
  const records = client.db().collection<{ _id: number }>('records');
  const hello = async ({ address }: Machine) => {
    await using direct = new MongoClient(`mongodb://${address}/?directConnection=true`);
    return await direct.db().command({ hello: 1 });
  };
  const signal = (all: readonly Machine[], command: string) =>
    Promise.all(all.map((machine) => expectSuccess(machine, `systemctl ${command} mongod`)));
  return await tryProcedures({
    system: 'mongodb',
    version,
    machines,
    unit: 'mongod',
    writers: [(record) => records.insertOne({ _id: record })],
    read: () => records.distinct('_id'),
    isLeader: async (machine) => (await hello(machine)).isWritablePrimary === true,
    awaitCaughtUp: () =>
      client
        .db()
        .collection('barrier')
        .insertOne({}, { writeConcern: { w: machines.length } }),
    switchover: { words: 'rs.stepDown()', run: (leader) => expectSuccess(leader, mongosh(leader, 'rs.stepDown()')) },
    // A secondary that is locked for a backup answers heartbeats, but applies no writes.
    lag: async (follower, released) => {
      await using direct = new MongoClient(`mongodb://${follower.address}/admin?directConnection=true`);
      await direct.db().command({ fsync: 1, lock: true });
      await released;
      await direct.db().command({ fsyncUnlock: 1 });
    },
    control: {
      name: 'the primary is killed while its secondaries are down',
      run: async (leader, followers) => {
        crash(followers);
        await sleep(1000);
        crash([leader]);
        await signal(followers, 'start');
      },
    },
  });
}

/** The standbys are asynchronous, so that only the handover protects the writes. */
export function tryPatroni(scratch: string): Promise<string> {
  return withCluster(scratch, async (machines) => {
    const [first] = machines;
    await using resources = new AsyncDisposableStack();
    const pools = machines.map((machine) => {
      const pool = new pg.Pool({ host: machine.address, port: portOf(machines, machine), user: 'postgres' });
      resources.defer(() => pool.end());
      return pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
    });
    const query = async (machine: Machine, statement: string) =>
      (await (pools[machines.indexOf(machine)] as pg.Pool).query(statement)).rows;
    let primary = first;
    const onPrimary = (statement: string) => {
      const machine = primary;
      return query(machine, statement).catch((error: unknown) => {
        primary = machines[machines.indexOf(machine) + 1] ?? first;
        throw error;
      });
    };
    const api = ({ address }: Machine, path: string): string => `curl -sf 'http://${address}:8008/${path}'`;
    await query(first, 'CREATE TABLE records (id int)');
    return await tryProcedures({
      system: 'patroni',
      version: /[\d.]+/.exec((await runOn(first, 'patroni --version')).stdout)?.[0] ?? '',
      machines,
      unit: 'patroni',
      writers: [(record) => onPrimary(`INSERT INTO records VALUES (${record})`)],
      read: async () => (await onPrimary('SELECT id FROM records')).map(({ id }) => id),
      isLeader: async (machine) => (await runOn(machine, api(machine, 'primary'))).exitCode === 0,
      awaitCaughtUp: (machine) =>
        awaitSuccess(machine, `${api(machine, 'primary')} || ${api(machine, 'replica?lag=64kB')} | grep streaming`),
      switchover: {
        words: 'patronictl switchover',
        run: (leader) => expectSuccess(leader, 'patronictl -c patroni.yml switchover main --force | grep Successfully'),
      },
      lag: async (follower, released) => {
        const [{ pid }] = await query(follower, 'SELECT pid FROM pg_stat_wal_receiver');
        await expectSuccess(follower, `kill -STOP ${pid}`);
        await released;
        await runOn(follower, `kill -CONT ${pid}`);
      },
    });
  });
}

export async function tryKafka(scratch: string): Promise<string> {
  await using resources = new AsyncDisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'kafka', 3), crash);
  const [first] = machines as [Machine];
  await startKafkaCluster(machines, undefined, () => ['min.insync.replicas=2', 'auto.leader.rebalance.enable=false']);
  await createTopic(first, '1:2:3,1:2:3');
  const kafka = new Kafka({ brokers: machines.map(({ address }) => `${address}:9092`), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  resources.defer(() => producer.disconnect());
  const partitions = async () => {
    const admin = kafka.admin();
    const { topics } = await admin.fetchTopicMetadata({ topics: ['orders'] }).finally(() => admin.disconnect());
    return topics.flatMap((topic) => topic.partitions);
  };
  const election = `kafka-leader-election.sh ${bootstrapFlag(first)} --election-type preferred --all-topic-partitions`;
  const send: Writer = async (record) => {
    await producer.connect();
    await producer.send({ topic: 'orders', acks: -1, messages: [{ value: `record-${record}` }] });
  };
  return await tryProcedures({
    system: 'kafka',
    settings: { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 },
    version: KAFKA_VERSION,
    machines,
    unit: 'kafka',
    writers: [send],
    read: () => readTopic(first),
    isLeader: async (machine) => (await partitions()).some(({ leader }) => leader === machines.indexOf(machine) + 1),
    awaitCaughtUp: () =>
      until('the ISRs are full', async () => (await partitions()).every(({ isr }) => isr.length === 3)),
    // The shutdown before it has moved the leadership away from the preferred replica.
    switchover: { words: 'preferred leader election', run: () => expectSuccess(first, election) },
  });
}

export async function tryZookeeper(scratch: string): Promise<string> {
  using resources = new DisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'zookeeper', 3), crash);
  const [first] = machines as [Machine];
  await startEnsemble(machines);
  const status = (machine: Machine): Promise<string> => {
    const address = zkCli(machine).replace(/.* /, '').replace(':', '/');
    return awaitSuccess(machine, `exec 3<>/dev/tcp/${address}; echo srvr >&3; cat <&3 | grep -B9 Mode:`);
  };
  return await tryProcedures({
    system: 'zookeeper',
    version: /version: ([\d.]+)/.exec(await status(first))?.[1] ?? '',
    machines,
    unit: 'zookeeper',
    writers: [zookeeperWriter(machines, resources)],
    concurrency: 1,
    read: async () =>
      recordsIn(await awaitSuccess(first, `printf 'sync /\\nls /\\n' | ${zkCli(first)} | grep record-`)),
    isLeader: async (machine) => (await status(machine)).includes('Mode: leader'),
    awaitCaughtUp: status,
  });
}

/** Keeps one zkCli.sh session open, which prints a line for each created node. */
function zookeeperWriter(machines: readonly Machine[], resources: DisposableStack): Writer {
  const [first] = machines as [Machine];
  const servers = machines.map((machine) => zkCli(machine).replace(/.* /, '')).join();
  const command = `exec ${zkCli(first).replace(/\S+$/, servers)} 2>&1`;
  const shell = spawn('bash', ['-c', command], { cwd: first.folder, env: first.env });
  resources.defer(() => shell.stdin.end());
  const lines = createInterface({ input: shell.stdout });
  lines.on('line', (line) => lines.emit(/^Created \/record-|^KeeperErrorCode/.test(line) ? 'reply' : 'other', line));
  return async (record) => {
    shell.stdin.write(`create /record-${record}\n`);
    const [reply] = await once(lines, 'reply', { signal: AbortSignal.timeout(6 * WRITE_TIMEOUT_MS) });
    expectThat(reply === `Created /record-${record}`, reply);
  };
}

/** The servers have no persistence, so that only the replica has the data of a restarted master. */
export async function tryRedisCluster(scratch: string): Promise<string> {
  using resources = new DisposableStack();
  const all = resources.adopt(createMachines(scratch, 'redis', 6), crash);
  const [first] = all as [Machine];
  await startRedisCluster(all, 'appendonly no\nsave ""');
  const client = new Cluster(all.map(({ address }) => ({ host: address, port: 6379 }))).on('error', () => {});
  resources.defer(() => client.disconnect());
  // The first master owns the slot of this key.
  const key = 'b';
  const isLeader: RunningCluster['isLeader'] = async (machine) =>
    (await runOn(machine, `${cli(machine)} ROLE`)).stdout.startsWith('master');
  return await tryProcedures({
    system: 'redis-cluster',
    version: await versionOf(first),
    machines: [first, await replicaOf(first, all)],
    unit: 'redis-server',
    writers: [(record) => client.sadd(key, record)],
    read: async () => (await client.smembers(key)).map(Number),
    isLeader,
    awaitCaughtUp: (machine) =>
      awaitSuccess(machine, `${cli(machine)} INFO replication | grep -E 'state=online|link_status:up'`),
    switchover: {
      words: 'CLUSTER FAILOVER on its replica, and repeat it if the replica is not the master after 6 s',
      // The masters refuse a second vote for one shard within twice cluster-node-timeout.
      run: (_, next) =>
        awaitSuccess(next, `${cli(next)} CLUSTER FAILOVER; sleep 6; ${cli(next)} ROLE | grep -x master`),
    },
    needsSwitchover: true,
    lag: async (replica, released) => {
      await expectSuccess(replica, `${cli(replica)} CLIENT PAUSE 60000 WRITE`);
      await released;
      await expectSuccess(replica, `${cli(replica)} CLIENT UNPAUSE`);
    },
    control: {
      name: 'the master restarts without a switchover',
      run: (leader) => expectSuccess(leader, 'systemctl restart redis-server'),
    },
  });
}
