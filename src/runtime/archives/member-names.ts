/** Gives each member of an archive a relative, unique name, and finds the links whose target is missing. */
import { posix } from 'node:path';
import type { StoredArchive } from './block-store.ts';

export type Member = StoredArchive['members'][number];

/** As many as Linux follows. */
const LINK_HOPS_MAX = 40;

/** Drops the root, the drive and leading `..`, as tar does. Nothing is extracted, so the name is only a label. */
export function relativeName(path: string): string {
  return posix
    .normalize(path.replaceAll('\\', '/').replace(/^[a-z]:/i, ''))
    .replace(/^(?:\.{0,2}(?:\/|$))+/, '')
    .replaceAll(/[\p{Cc}\p{Cf}]/gu, ' ');
}

/**
 * Numbers the members that share a name: `etcd.log`, `etcd (2).log`. A member replaces the previous one only if it
 * continues it, as after `tar --update` of a growing log, which would otherwise count as two nodes.
 */
export function withUniqueNames(
  members: readonly Member[],
  startsWith: (longer: Member, shorter: Member) => boolean,
): Member[] {
  const versions = new Map<string, Member[]>();
  for (const member of members) {
    const kept = versions.get(member.name) ?? [];
    versions.set(member.name, kept);
    const previous = kept.at(-1);
    if (previous !== undefined && previous.bytes > 0 && startsWith(member, previous)) kept.pop();
    kept.push(member);
  }
  const taken = new Set(versions.keys());
  return [...versions].flatMap(([original, kept]) => {
    let number = 1;
    return kept.map((member, index) => {
      if (index === 0) return member;
      let name = original;
      while (taken.has(name)) name = numbered(original, ++number);
      taken.add(name);
      return { ...member, name };
    });
  });
}

/** The number precedes the extensions, which identify logs and their rotation. */
function numbered(name: string, number: number): string {
  const folder = name.slice(0, name.lastIndexOf('/') + 1);
  return folder + name.slice(folder.length).replace(/(?=\.[a-z])|$/i, ` (${number})`);
}

/** `links` maps the name of each link to that of its target. A link to a folder of the archive is not dangling. */
export function danglingLinks(links: ReadonlyMap<string, string>, files: readonly string[]): readonly string[] {
  if (links.size === 0) return [];
  const present = new Set(['', ...files.flatMap(prefixesOf)]);
  return [...links].flatMap(([link, target]) => {
    let name = target;
    for (let hops = 0; hops < LINK_HOPS_MAX && !present.has(name); hops++) {
      const prefix = prefixesOf(name).find((each) => links.has(each));
      if (prefix === undefined) break;
      name = relativeName(`${links.get(prefix)}${name.slice(prefix.length)}`);
    }
    return present.has(name) ? [] : [link];
  });
}

/** `a`, `a/b` and `a/b/c` for `a/b/c`. */
function prefixesOf(name: string): string[] {
  return [...name.matchAll(/\/|$/g)].map(({ index }) => name.slice(0, index));
}
