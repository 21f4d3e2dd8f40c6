/** Lists the descendants of a process. Some servers, such as PostgreSQL, move their children out of their process group. */
import { readdirSync, readFileSync } from 'node:fs';
import { groupBy } from '../../../kernel/group-by.ts';

/** Parents come before their children. The list is empty on a system without /proc. */
export function descendantsOf(root: number): number[] {
  if (process.platform !== 'linux') return [];
  const pids = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? [Number(name)] : []));
  const children = groupBy(pids, parentOf);
  const tree = [root];
  for (const pid of tree) tree.push(...(children.get(pid) ?? []));
  return tree.slice(1);
}

/** In /proc/PID/stat, the parenthesized name is followed by the state and the parent. */
function parentOf(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return Number(stat.slice(stat.lastIndexOf(')')).split(' ')[2]);
  } catch {
    // The process has exited.
    return 0;
  }
}
