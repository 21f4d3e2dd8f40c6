/**
 * Patroni outages, with a primary, two replicas and etcd. The primary is lost while the nodes have different data, and
 * the runbook must keep every row that is on a reachable disk.
 */
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { followPlan, type Outages } from './follow-plan.ts';
import {
  awaitSuccess,
  crash,
  createMachines,
  expectSuccess,
  installUnit,
  kill,
  type Machine,
  runOn,
} from './machine.ts';
import { type Disk, expectLoss, type RecordCount, type RecordsOutage, recordsIn } from './records.ts';

/** The rows that every node has, and the total. The difference exceeds maximum_lag_on_failover (1 MiB). */
const EARLY_ROWS = 100;
const ROWS = 50_100;
const FIRST_PORT = 5441;
const PROGRAMS = '/usr/lib/postgresql';

type Nodes = readonly [primary: Machine, second: Machine, third: Machine];

type Outage = readonly [scenario: string, disk: Disk];

const OUTAGES: readonly Outage[] = [
  ['quorum-lost', 'ahead'],
  ['member-lost', 'behind'],
  ['member-lost', 'empty'],
  ['member-lost', 'unreachable'],
  ['all-down', 'ahead'],
];

export const patroniOutages: Outages = {
  'Patroni, the primary lost and a replica rebuilt': (scratch) => withCluster(scratch, failOverAndRebuild),
  'Patroni, control: failover forced first': (scratch) =>
    expectLoss(recordsOutageOf(['quorum-lost', 'ahead']), scratch, async (machines) => {
      const [, replica] = machines as Nodes;
      await expectSuccess(replica, `patronictl -c patroni.yml failover main --candidate ${replica.name} --force`);
      await awaitSuccess(replica, `curl -sf http://${replica.address}:8008/read-write`);
    }),
};

export const patroniRecordsOutages = OUTAGES.map(recordsOutageOf);

function recordsOutageOf([scenario, disk]: Outage): RecordsOutage {
  return {
    product: 'Patroni',
    scenario,
    lost: disk,
    run: (scratch, follow) => withCluster(scratch, (nodes) => loseLeader(nodes, follow, scenario, disk)),
  };
}

export async function withCluster<T>(scratch: string, use: (nodes: Nodes) => Promise<T>): Promise<T> {
  const [store, ...nodes] = createMachines(scratch, 'pg', 4) as [Machine, ...Nodes];
  for (const folder of [dirname(scratch), scratch]) chmodSync(folder, 0o755);
  try {
    const url = `http://${store.address}:2379`;
    const urls = `--listen-client-urls ${url} --advertise-client-urls ${url} --listen-peer-urls http://${store.address}:2380`;
    installUnit(store, 'etcd', {
      run: `exec etcd --data-dir "$MACHINE/data" ${urls}`,
      ready: `etcdctl --endpoints ${url} endpoint health`,
    });
    await expectSuccess(store, 'systemctl start etcd');
    for (const machine of nodes) {
      await install(machine, portOf(nodes, machine), store);
      await expectSuccess(machine, 'systemctl start patroni');
    }
    await execute(nodes[0], nodes, 'CREATE TABLE orders (id int, value text)');
    await insert(nodes, 1, EARLY_ROWS);
    for (const machine of nodes) await expectRows(machine, nodes, EARLY_ROWS);
    return await use(nodes);
  } finally {
    crash([store]);
    crashWithDatabase(nodes);
  }
}

async function failOverAndRebuild(nodes: Nodes): Promise<string> {
  const [primary] = nodes;
  crashWithDatabase([primary]);

  const failover = await followPlan(requestFor('member-lost', nodes, [primary]), nodes);
  const rebuild = await followPlan(
    requestFor('replica-diverged', nodes, [await nodeWithRole(nodes, 'replica')]),
    nodes,
  );

  for (const machine of nodes) await expectRows(machine, nodes, EARLY_ROWS);
  return `${failover.steps} and ${rebuild.steps} steps, ${EARLY_ROWS} rows on all three`;
}

/**
 * Both replicas lag, so Patroni promotes neither. The second node has only the early rows. The third has all rows and
 * lacks only the WAL of another table, unless the primary is `ahead`.
 */
async function loseLeader(nodes: Nodes, follow: typeof followPlan, scenario: string, disk: Disk): Promise<RecordCount> {
  const [primary, second, third] = nodes;
  const backUp = `pg_basebackup -U postgres -p ${portOf(nodes, primary)} -c fast -D early && rm early/backup_manifest`;
  if (disk === 'behind') await expectSuccess(primary, `${backUp} && chown -R postgres: early`);
  await disconnect(second, nodes);
  if (disk === 'ahead') await disconnect(third, nodes);
  await insert(nodes, EARLY_ROWS + 1, ROWS);
  if (disk !== 'ahead') {
    await expectRows(third, nodes, ROWS);
    await disconnect(third, nodes);
    await execute(primary, nodes, 'CREATE TABLE filler AS SELECT * FROM orders');
  }
  // The leader publishes its position in the DCS once per loop_wait.
  await runOn(primary, 'sleep 6');
  const lost = scenario === 'all-down' ? nodes : [primary];
  crashWithDatabase(lost);
  await expectSuccess(primary, "sed -i '/ reject$/d' pg/data/pg_hba.conf");
  if (disk === 'behind') await expectSuccess(primary, 'rm -r pg/data && mv early pg/data');
  if (disk === 'empty') await expectSuccess(primary, 'find pg/data -mindepth 1 -delete');
  // The operator is called when the leader lock has expired.
  await runOn(second, 'sleep 25');

  const unreachable = disk === 'unreachable' ? [primary] : [];
  const plan = await follow(requestFor(scenario, nodes, lost), nodes, {
    unreachable,
    waitMs: disk === 'ahead' ? 120_000 : 5_000,
  });

  const leader = await nodeWithRole(nodes, 'primary');
  const left = recordsIn(await awaitSuccess(leader, `${psql(portOf(nodes, leader))} 'SELECT value FROM orders'`));
  const version = /[\d.]+/.exec((await runOn(leader, 'patroni --version')).stdout)?.[0] ?? '';
  return { version, written: ROWS, left, plan };
}

/** The primary rejects new replication connections and terminates the replica's connection. The replica stays up. */
async function disconnect(replica: Machine, nodes: Nodes): Promise<void> {
  const [primary] = nodes;
  await expectSuccess(primary, `sed -i '1i host replication all all reject' pg/data/pg_hba.conf`);
  await execute(primary, nodes, 'SELECT pg_reload_conf(), pg_sleep(1)');
  const senders = `pg_stat_replication WHERE application_name = '${replica.name}'`;
  await execute(primary, nodes, `SELECT pg_terminate_backend(pid, 5000) FROM ${senders}`);
}

function insert(nodes: Nodes, first: number, last: number): Promise<void> {
  const rows = `SELECT id, 'record-' || id FROM generate_series(${first}, ${last}) AS id`;
  return execute(nodes[0], nodes, `INSERT INTO orders ${rows}`);
}

function execute(machine: Machine, nodes: Nodes, statement: string): Promise<void> {
  return expectSuccess(machine, `${psql(portOf(nodes, machine))} "${statement}"`);
}

function requestFor(scenario: string, nodes: Nodes, lost: readonly Machine[]): object {
  return { system: 'patroni', scenario, topology: { ...topologyOf(nodes), affected: lost.map(({ name }) => name) } };
}

/** Patroni starts PostgreSQL in a separate session, so the database must be killed separately. */
function crashWithDatabase(machines: readonly Machine[]): void {
  const files = machines.map(({ folder }) => join(folder, 'pg/data/postmaster.pid')).filter((file) => existsSync(file));
  crash(machines);
  for (const file of files) kill(Number.parseInt(readFileSync(file, 'utf8'), 10));
}

async function install(machine: Machine, port: number, store: Machine): Promise<void> {
  const { folder, address, name } = machine;
  mkdirSync(join(folder, 'pg'));
  const settings = {
    scope: 'main',
    name,
    restapi: { listen: `${address}:8008`, connect_address: `${address}:8008` },
    etcd3: { host: `${store.address}:2379` },
    bootstrap: { dcs: { ttl: 20, loop_wait: 2, retry_timeout: 5, postgresql: { use_pg_rewind: true } } },
    postgresql: {
      listen: `${address}:${port}`,
      connect_address: `${address}:${port}`,
      data_dir: join(folder, 'pg/data'),
      pgpass: join(folder, 'pg/pgpass'),
      bin_dir: join(PROGRAMS, readdirSync(PROGRAMS).at(-1) ?? '', 'bin'),
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      pg_hba: [
        'local all all trust',
        'local replication all trust',
        'host all all 127.0.0.0/8 trust',
        'host replication all 127.0.0.0/8 trust',
      ],
      parameters: { shared_buffers: '16MB', wal_keep_size: '64MB' },
    },
  };
  // JSON is valid YAML.
  writeFileSync(join(folder, 'patroni.yml'), JSON.stringify(settings));
  await expectSuccess(machine, 'chown postgres: pg');
  installUnit(machine, 'patroni', {
    // Remove the stale socket lock, as a reboot would: its pid may now belong to another process.
    run: `rm -f /run/postgresql/.s.PGSQL.${port}*; exec setpriv --reuid=postgres --regid=postgres --init-groups patroni "$MACHINE/patroni.yml"`,
    ready: `curl -sf http://${address}:8008/health`,
  });
}

function topologyOf(machines: readonly Machine[]): { readonly nodes: readonly object[]; readonly settings: object } {
  return {
    nodes: machines.map((machine) => ({
      name: machine.name,
      host: machine.address,
      port: portOf(machines, machine),
      data_dir: join(machine.folder, 'pg/data'),
      config_file: join(machine.folder, 'patroni.yml'),
      backup_dir: join(machine.folder, 'tmp'),
    })),
    settings: { cluster_name: 'main' },
  };
}

/** All Unix sockets share one folder, so each node needs its own port. */
export function portOf(machines: readonly Machine[], machine: Machine): number {
  return FIRST_PORT + machines.indexOf(machine);
}

function psql(port: number): string {
  return `psql -U postgres -p ${port} -Atc`;
}

async function nodeWithRole(machines: readonly Machine[], role: 'primary' | 'replica'): Promise<Machine> {
  for (const machine of machines) {
    const { stdout } = await runOn(machine, `${psql(portOf(machines, machine))} 'SELECT pg_is_in_recovery()'`);
    if (stdout.trim() === (role === 'replica' ? 't' : 'f')) return machine;
  }
  throw new Error(`no node is a ${role}`);
}

async function expectRows(machine: Machine, machines: readonly Machine[], rows: number): Promise<void> {
  const count = `${psql(portOf(machines, machine))} 'SELECT count(DISTINCT id) FROM orders'`;
  await awaitSuccess(machine, `${count} | grep -x ${rows}`);
}
