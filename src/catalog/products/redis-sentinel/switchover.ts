/**
 * Words the switchover that loses no write. e2e/switchover/sentinel.ts follows these sentences on real servers.
 *
 * A plain SENTINEL FAILOVER leaves the old primary writable. CLIENT PAUSE is no fence: it ends at a fixed time, and the
 * Sentinels cannot demote a paused server. A high min-replicas-to-write lasts until it is undone.
 */
import { isBefore } from '../releases.ts';
import type { NamedRelease } from '../replication.ts';

const COORDINATED = 'SENTINEL FAILOVER <name> COORDINATED';

/** Continues a sentence such as "To avoid the loss, …". */
export function sentinelSwitchover({ release, fork }: NamedRelease): string {
  if (fork === 'Valkey' && isBefore(release, '9.0') === false)
    return `run ${COORDINATED}, and wait until the Sentinels name the new primary. Writes pause until a replica has caught up.`;
  // With min-replicas-max-lag 0, a server ignores min-replicas-to-write.
  return (
    'reject writes on the primary with CONFIG SET min-replicas-max-lag 10 and CONFIG SET min-replicas-to-write 100. ' +
    'Wait until every replica reaches its current master_repl_offset, and run SENTINEL FAILOVER <name>. ' +
    'When it is a replica, undo both settings and run CONFIG REWRITE. Its clients get errors until then, for 10 to 15 s.' +
    (release === undefined ? ` From Valkey 9.0, ${COORDINATED} replaces these steps.` : '')
  );
}
