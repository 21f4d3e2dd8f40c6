/** Finds the files that two actors use in one schedule while one of them writes. No schedule orders these accesses. */
import { basename, dirname } from 'node:path';
import { sessionIdsOf } from '../../../../kernel/services/session-ids.ts';
import { RotatedLogs } from './rotated-logs.ts';

/** `examine` is a call such as stat, and `list` reads a folder. */
export type Access = 'examine' | 'list' | 'read' | 'append' | 'write';
/** What a descriptor was used for is known only at the end of the schedule. */
export type Use = Access | (() => readonly Access[]);

interface SharedFile {
  readonly path: string;
  readonly writer: string;
  readonly peer: string;
  /** Its name has a token from a client's cookie, or it is a folder above such a file. */
  readonly isSession: boolean;
}

export class Sharing {
  private readonly uses = new Map<string, Map<string, Set<Use>>>();
  private readonly sessionIds = new Set<string>();
  /** These outlast a schedule, because the login is usually a part of the setup. */
  private readonly issuedIds = new Set<string>();
  /** The processes whose timers have used each path. */
  private readonly timerUses = new Map<string, Map<string, Set<Use>>>();
  /** The paths that a timer, and that anything else, has opened or changed. A file may stay open for many schedules. */
  readonly timerPaths = new Set<string>();
  private readonly clientPaths = new Set<string>();
  readonly logs = new RotatedLogs();

  /** `timerOf` is the process, if no request can have caused the access. */
  add(path: string, actor: string, use: Use, timerOf?: string): void {
    addUse(this.uses, path, actor, use);
    if (timerOf !== undefined) addUse(this.timerUses, path, timerOf, use);
    if (use !== 'examine')
      (timerOf === undefined ? this.clientPaths : this.timerPaths).add(use === 'list' ? `${path}/` : path);
  }

  /** Only a generated token that the service has issued is a session id. Another cookie may select shared data. */
  addCookies(sent: readonly string[], received: readonly string[]): void {
    const idsOf = (cookie: string): string[] => sessionIdsOf(cookie.replace(/^[^=]*=|;.*/gs, ''));
    for (const id of received.flatMap(idsOf)) if (/\d/.test(id)) this.issuedIds.add(id);
    for (const id of [...sent, ...received].flatMap(idsOf)) if (this.issuedIds.has(id)) this.sessionIds.add(id);
  }

  clear(): void {
    for (const each of [this.uses, this.timerUses, this.sessionIds]) each.clear();
  }

  sharedFiles(): SharedFile[] {
    const ids = [...this.sessionIds];
    const sessions = [...this.uses.keys()].filter((path) => ids.some((id) => basename(path).includes(id)));
    return [...this.uses].flatMap(([path, users]) => {
      const listers = [...(this.uses.get(dirname(path)) ?? [])].flatMap(([actor, uses]) =>
        uses.has('list') ? actor : [],
      );
      const actors = [...new Set([...users.keys(), ...listers])].sort();
      if (actors.length < 2 || this.isRotatedLog(path) || this.isOutputOfTimers(path)) return [];
      const accesses = actors.map((actor) => ({
        actor,
        kinds: accessesOf(users.get(actor)),
      }));
      for (const writer of accesses) {
        const peer = accesses.find((each) => each !== writer && affects(writer.kinds, each.kinds));
        if (peer === undefined) continue;
        const isSession = sessions.some((each) => `${each}/`.startsWith(`${path}/`));
        return { path, writer: writer.actor, peer: peer.actor, isSession };
      }
      return [];
    });
  }

  /** A spool is renamed like a log, but then it is read. */
  private isRotatedLog(path: string): boolean {
    const family = this.logs.familyOf(path);
    const uses = family.flatMap((each) => [...(this.uses.get(each)?.values() ?? [])]);
    return family.length > 0 && !uses.flatMap(accessesOf).includes('read');
  }

  /** Only timers open the file, as with a backup, and no process reads what another has written. */
  private isOutputOfTimers(path: string): boolean {
    if (this.clientPaths.has(path) || this.clientPaths.has(`${dirname(path)}/`)) return false;
    const uses = [...(this.timerUses.get(path)?.values() ?? [])];
    return uses.length === 1 || !uses.flatMap(accessesOf).includes('read');
  }
}

function addUse(uses: Map<string, Map<string, Set<Use>>>, path: string, user: string, use: Use): void {
  const users = uses.get(path) ?? new Map<string, Set<Use>>();
  uses.set(path, users.set(user, (users.get(user) ?? new Set<Use>()).add(use)));
}

function accessesOf(uses: Iterable<Use> = []): Access[] {
  return [...uses].flatMap((use) => (typeof use === 'string' ? use : use()));
}

/** Appends commute unless the file is read. A logger examines its file to create or rotate it. */
function affects(writer: readonly Access[], peer: readonly Access[]): boolean {
  const observes = peer.includes('read') || (peer.includes('examine') && !peer.includes('append'));
  return writer.includes('write') || (writer.includes('append') && observes);
}
