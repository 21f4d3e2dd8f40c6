/** Finds the files that two actors use in one schedule while one of them writes. No schedule orders these accesses. */
import { basename, dirname } from 'node:path';
import { sessionIdsOf } from '../../../../kernel/services/session-ids.ts';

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

  add(path: string, actor: string, use: Use): void {
    const users = this.uses.get(path) ?? new Map<string, Set<Use>>();
    this.uses.set(path, users.set(actor, (users.get(actor) ?? new Set<Use>()).add(use)));
  }

  /** Only a generated token that the service has issued is a session id. Another cookie may select shared data. */
  addCookies(sent: readonly string[], received: readonly string[]): void {
    const idsOf = (cookie: string): string[] => sessionIdsOf(cookie.replace(/^[^=]*=|;.*/gs, ''));
    for (const id of received.flatMap(idsOf)) if (/\d/.test(id)) this.issuedIds.add(id);
    for (const id of [...sent, ...received].flatMap(idsOf)) if (this.issuedIds.has(id)) this.sessionIds.add(id);
  }

  clear(): void {
    this.uses.clear();
    this.sessionIds.clear();
  }

  sharedFiles(): SharedFile[] {
    const ids = [...this.sessionIds];
    const sessions = [...this.uses.keys()].filter((path) => ids.some((id) => basename(path).includes(id)));
    return [...this.uses].flatMap(([path, users]) => {
      const listers = [...(this.uses.get(dirname(path)) ?? [])].flatMap(([actor, uses]) =>
        uses.has('list') ? actor : [],
      );
      const actors = [...new Set([...users.keys(), ...listers])].sort();
      if (actors.length < 2) return [];
      const accesses = actors.map((actor) => ({
        actor,
        kinds: [...(users.get(actor) ?? [])].flatMap((use) => (typeof use === 'string' ? use : use())),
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
}

/** Appends commute unless the file is read. A logger examines its file to create or rotate it. */
function affects(writer: readonly Access[], peer: readonly Access[]): boolean {
  const observes = peer.includes('read') || (peer.includes('examine') && !peer.includes('append'));
  return writer.includes('write') || (writer.includes('append') && observes);
}
