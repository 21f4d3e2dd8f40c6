/**
 * A host by its name, and the file in which it looks for servers on this machine.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';
import { foldersOf, type Machine, pathsOf } from './folders.ts';
import { HOSTS, type Host } from './host-table.ts';

export function findHost(name: string): Host {
  const host = Object.hasOwn(HOSTS, name) ? HOSTS[name] : undefined;
  if (host !== undefined) return host;
  const names = Object.keys(HOSTS);
  const meant = meantNames(name.toLowerCase(), names);
  return fail('input/invalid', {
    message: 'there is no host with this name',
    path: 'host',
    received: JSON.stringify(name.slice(0, 80)),
    expected: `one of ${names.join(', ')}`,
    nextStep:
      meant.length === 0
        ? 'For another host, paste what `quorate setup cursor` prints: most hosts read that form.'
        : `Did you mean ${meant.join(' or ')}?`,
  });
}

/** `claude` matches two hosts. */
function meantNames(given: string, names: readonly string[]): readonly string[] {
  const longer = names.filter((name) => name.startsWith(given));
  return longer.length > 0 ? longer : [closestName(given, names)].filter((name) => name !== undefined);
}

export function hostFile(host: Host, machine: Machine): string {
  return pathsOf(machine.platform).join(...host.file(foldersOf(machine)));
}
