/** Galera outages: two or all three MariaDB servers are killed during writes. */
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectSuccess, installUnit, type Machine, runOn } from './machine.ts';
import { topologyOf } from './topology.ts';

const ROWS = 1000;

/** State transfers do not run as root. */
const OWNER = userInfo().uid === 0 ? 'mysql' : userInfo().username;

export const galeraOutages: Outages = {
  'Galera, all nodes down': (scratch) => loseNodes(scratch, 3, 'all-down'),
  'Galera, all nodes down without a saved view': (scratch) => loseNodes(scratch, 3, 'all-down', 'forgotten'),
  'Galera, all nodes down at different times': (scratch) => loseNodes(scratch, 3, 'all-down', 'different'),
  'Galera, the quorum lost without a saved view': (scratch) => loseNodes(scratch, 2, 'quorum-lost', 'forgotten'),
  'Galera, the quorum lost': (scratch) => loseNodes(scratch, 2, 'quorum-lost'),
};

/**
 * The state of the nodes' saved cluster views (gvwstate.dat). After a clean stop there is none, and the nodes time out.
 * If the views differ, the nodes wait forever and ignore a stop request.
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
    // One node crashes early, so that the nodes have different positions.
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
    return `${steps} steps, ${ROWS + 1} identical rows on all three nodes, MariaDB ${version}`;
  } finally {
    crash(machines);
  }
}

function viewOf(folder: string): string {
  return join(folder, 'data/gvwstate.dat');
}

/** Per-machine settings go into `~/.my.cnf`, which the server and the client read after the system settings. */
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
    // Like MariaDB's own unit, pass the recovered position. Without it, crashed nodes form a cluster that has no state.
    run: `BEGIN=/run/mariadb-wsrep-new-cluster; [ ! -e "$BEGIN" ] || . "$BEGIN"
      AT=$(mariadbd --user=${OWNER} --wsrep-recover --disable-log-error 2>&1 | sed -n 's/.*Recovered position: *//p')
      exec mariadbd --user=${OWNER} $_WSREP_NEW_CLUSTER --wsrep-start-position="$AT"`,
    ready: `mariadb -N -e "SHOW STATUS LIKE 'wsrep_ready'" | grep -q ON`,
  });
}

/** The recovered sequence number, which the runbook uses to choose the bootstrap node. */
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
