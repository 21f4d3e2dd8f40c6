/** Reads `docker node ls`. MANAGER STATUS is a manager's state in the Raft group; STATUS only says if it can run tasks. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { damageAt, isUnterminated, LISTED_NODES, malformedLines } from '../../../engines/audit/status/account.ts';
import { readLines } from '../../../engines/audit/status/source.ts';
import { excerpt, latestByKey, type StatusFormat } from '../../../engines/audit/status/status-format.ts';
import type { Member } from '../replication.ts';
import { majorityGroup, plainMember } from '../voting.ts';

const HEADER = /^\s*ID\s+HOSTNAME\s+STATUS\s+AVAILABILITY\s+MANAGER STATUS\b/m;
const ROW =
  /^\s*([a-z0-9]{25})(?: \*)?\s+(\S+)\s+(Ready|Down|Unknown|Disconnected)\s+(?:Active|Pause|Drain)(?:\s+(Leader|Reachable|Unreachable))?(\s+v?\d\S*)?\s*$/;
const ROW_START = /^\s*[a-z0-9]{25}(?:\s|$)/;
const WORKER_STATES: Readonly<Record<string, NodeState>> = { Ready: 'up', Down: 'down' };

export const status: StatusFormat = {
  product: 'docker-swarm',
  commands: 'docker node ls',
  signature: HEADER,
  read: (sources, findings) => {
    const rows = readLines(sources, ROW, ([, id = '', host = '', state = '', manager, version], line) => ({
      id,
      host,
      state,
      manager,
      version,
      line,
    }));
    if (rows.length === 0) return undefined;
    const hasVersions =
      readLines(sources, HEADER, (_, { text }) => text.includes('ENGINE VERSION')).includes(true) ||
      rows.some(({ version }) => version !== undefined);
    // A worker has an empty MANAGER STATUS, so only the next column shows that its row is whole.
    const cut = rows.filter(
      ({ state, manager, version, line }) =>
        (manager ?? version) === undefined && (hasVersions || (state !== 'Ready' && isUnterminated(line))),
    );
    const unused = [...damageAt(cut[0]?.line), ...malformedLines(sources, ROW_START)];
    const nodes = [
      ...latestByKey(
        rows.filter((row) => !cut.includes(row)),
        ({ id }) => id,
        ({ state, manager }) => [state, manager],
        findings,
      ).values(),
    ];
    const managers = nodes.flatMap(({ id, host, state: taskState, manager }): Member[] => {
      // A host that rejoined is also listed under its old ID.
      const name = excerpt(nodes.some((other) => other.host === host && other.id !== id) ? `${host}/${id}` : host);
      const managerState = manager === 'Unreachable' ? 'down' : 'up';
      const state = manager === undefined ? (WORKER_STATES[taskState] ?? 'unknown') : managerState;
      const isLeader = manager === 'Leader';
      const role = manager === undefined ? 'worker' : 'manager';
      const hasUnknownLoad = manager === undefined && state === 'up';
      const index = findings.nodes.push({ name, role, state, isLeader, hasUnknownLoad, address: host }) - 1;
      return manager === undefined ? [] : [{ ...plainMember(index, name), state, isLeader }];
    });
    if (managers.filter(({ isLeader }) => isLeader).length !== 1)
      findings.gaps.push('The managers do not have exactly one leader. Pass one complete capture of one swarm.');
    findings.scopes.push({ covered: 'the manager quorum' });
    findings.assumptions.push('Services and their tasks are not covered.');
    if (managers.length > 0)
      findings.groups.push({ ...majorityGroup('', 'manager quorum', managers), controls: 'scheduling and changes' });
    return { unused, unproven: [LISTED_NODES] };
  },
};
