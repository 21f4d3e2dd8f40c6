/**
 * Galera: three MariaDB servers, all killed while they write, or two of them.
 */
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectSuccess, installUnit, type Machine, runOn } from './machine.ts';
import { topologyOf } from './topology.ts';

const ROWS = 1000;

/** State transfers refuse to write as root. */
const OWNER = userInfo().uid === 0 ? 'mysql' : userInfo().username;

export const galeraOutages: Outages = {
  'Galera, all nodes down': (scratch) => loseNodes(scratch, 3, 'all-down'),
  'Galera, all nodes down for good': (scratch) => loseNodes(scratch, 3, 'all-down', 'forgotten'),
  'Galera, all nodes down at different times': (scratch) => loseNodes(scratch, 3, 'all-down', 'different'),
  'Galera, the quorum lost for good': (scratch) => loseNodes(scratch, 2, 'quorum-lost', 'forgotten'),
  'Galera, the quorum lost': (scratch) => loseNodes(scratch, 2, 'quorum-lost'),
};

/**
 * Whether the nodes know with whom they were. After a clean stop they have forgotten it, and give up after a while; if
 * they saw different members last, they wait for ever, and do not even end when they are told to.
 */
type LastView = 'common' | 'forgotten' | 'different';

async function loseNodes(
  scratch: string,
  count: number,
  scenario: string,
  lastView: LastView = 'common',
): Promise<string> {
  const machines = createMachines(scratch, 'galera', 3);
  const [first, second, third] = machines as [Machine, Machine, Machine];
  const lost = machines.slice(0, count);
  chmodSync(dirname(scratch), 0o755);
  try {
    for (const machine of machines) await install(machine, machines);
    await expectSuccess(first, 'galera_new_cluster');
    for (const machine of [second, third]) await expectSuccess(machine, 'systemctl start mariadb');
    const rows = Array.from({ length: ROWS }, (_, row) => `(${row}, 'value-${row}')`).join(',');
    const create = 'CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY, value TEXT)';
    await expectSuccess(first, `mariadb -e "${create}; INSERT INTO shop.orders VALUES ${rows}"`);
    // One node leaves early, so that they differ in how far they came.
    if (count === 3) crash([third]);
    await expectSuccess(first, `mariadb -e "INSERT INTO shop.orders VALUES (${ROWS}, 'last')"`);
    const before = await checksumOf(second);
    crash(lost);
    if (lastView === 'forgotten') for (const { folder } of lost) rmSync(viewOf(folder), { force: true });
    if (lastView === 'different') await expectSuccess(first, `sed -i 's/^view_id: .*/&0/' ${viewOf(first.folder)}`);

    const positions = await Promise.all(machines.map(positionOf));
    const newest = count === 3 ? machines[positions.indexOf(Math.max(...positions))] : third;
    const version = (await runOn(first, 'mariadbd --version')).stdout.replace(/^.*Ver /s, '').split('-')[0] ?? '';
    const topology = { ...topologyOf(machines, lost, { settings: { user: OWNER } }), leader: newest?.name };
    const steps = await followPlan({ system: 'galera', version, scenario, topology }, machines);

    for (const machine of machines) {
      const after = await checksumOf(machine);
      expectThat(after === before, `${machine.name} has ${after}, not ${before}`);
    }
    await expectSuccess(third, `mariadb -e "INSERT INTO shop.orders VALUES (${ROWS + 1}, 'afterwards')"`);
    return `${steps} steps, ${ROWS + 1} rows alike on all three, MariaDB ${version}`;
  } finally {
    crash(machines);
  }
}

function viewOf(folder: string): string {
  return join(folder, 'data/gvwstate.dat');
}

/**
 * A machine's own settings stand in the home of its root, where server and client both read them after those of the
 * system.
 */
async function install(machine: Machine, machines: readonly Machine[]): Promise<void> {
  const { folder, address, name } = machine;
  mkdirSync(join(folder, 'data'));
  const server = [
    `datadir=${folder}/data`,
    `socket=${folder}/data/socket`,
    `pid-file=${folder}/data/server.pid`,
    `bind-address=${address}`,
    'innodb-buffer-pool-size=64M',
    'innodb-autoinc-lock-mode=2',
    'binlog-format=ROW',
    'wsrep-on=ON',
    'wsrep-provider=/usr/lib/galera/libgalera_smm.so',
    `wsrep-cluster-address=gcomm://${machines.map((each) => each.address).join(',')}`,
    'wsrep-cluster-name=quorate',
    `wsrep-node-name=${name}`,
    `wsrep-node-address=${address}`,
    'wsrep-sst-method=rsync',
    `wsrep-provider-options=gmcast.listen_addr=tcp://${address}:4567;ist.recv_addr=${address}:4568;ist.recv_bind=${address}`,
  ];
  writeFileSync(
    join(folder, '.my.cnf'),
    `[mysqld]\n${server.join('\n')}\n[client]\nsocket=${folder}/data/socket\nuser=root\n`,
  );
  await expectSuccess(machine, `mariadb-install-db --user=${OWNER} --datadir=${folder}/data --skip-test-db`);
  installUnit(machine, 'mariadb', {
    // As MariaDB's own unit does, it tells the server how far it came; without that, nodes that crashed form a cluster
    // without a state.
    run: `BEGIN=/run/mariadb-wsrep-new-cluster; [ ! -e "$BEGIN" ] || . "$BEGIN"
      AT=$(mariadbd --user=${OWNER} --wsrep-recover --disable-log-error 2>&1 | sed -n 's/.*Recovered position: *//p')
      exec mariadbd --user=${OWNER} $_WSREP_NEW_CLUSTER --wsrep-start-position="$AT"`,
    ready: `mariadb -N -e "SHOW STATUS LIKE 'wsrep_ready'" | grep -q ON`,
  });
}

/** The sequence number that the runbook tells to look for. */
async function positionOf(machine: Machine): Promise<number> {
  const { stdout } = await runOn(machine, `mariadbd --user=${OWNER} --wsrep-recover --disable-log-error 2>&1`);
  return Number(/Recovered position: *[\w-]+:(-?\d+)/.exec(stdout)?.[1] ?? -1);
}

async function checksumOf(machine: Machine): Promise<string> {
  const { stdout } = await runOn(
    machine,
    'mariadb -N -e "CHECKSUM TABLE shop.orders; SELECT COUNT(*) FROM shop.orders"',
  );
  return stdout.trim().replaceAll(/\s+/g, ' ');
}
