/**
 * Values that go into commands. People paste these commands as root, so a value is taken only if no shell reads
 * anything but itself in it, quoted or not, and no program takes it for an option. Nothing is escaped: who names a node
 * `a; reboot` is told so.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';

const PLAIN = /^[A-Za-z0-9_/:.][A-Za-z0-9_.:/@%+,=-]*$/;
const VALUE_LENGTH_MAX = 255;
/** Paths may hold spaces, and are then quoted. */
const PATH_WITH_SPACES = /^\/[A-Za-z0-9_/.@%+,=: -]+$/;

/**
 * Commands move and empty whole directories and give them to other users: never those of the system, and never by a
 * detour.
 */
const DIRECTORY = /^(?:\/[\w@%+,=-][\w .@%+,=-]*)+$/;
const OF_THE_SYSTEM =
  /^\/(?:bin|boot|dev|etc|home|lib\d*|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var|(?:usr|var)\/\w+)$/;

/** Devices and memory. */
const KEEPS_NOTHING = /^\/(?:dev|proc|sys|run|var\/run)(?:\/|$)/;

/** `value` as text if it is harmless; fails otherwise. */
export function shellValue(value: string | number, path: string, name: string): string {
  const text = String(value);
  const isDirectory = name.endsWith('_dir');
  const hasSpaces = (isDirectory || name.endsWith('_file')) && text.includes(' ');
  if (name === 'backup_dir' && KEEPS_NOTHING.test(text)) failOnLostCopy(value, path);
  const isHarmless = text.length <= VALUE_LENGTH_MAX && (hasSpaces ? PATH_WITH_SPACES : PLAIN).test(text);
  if (isHarmless && (!isDirectory || isOwnDirectory(text, name))) return hasSpaces ? `'${text}'` : text;
  return fail('input/invalid', {
    message: 'this would not be safe in a command that somebody pastes',
    path,
    received: renderReceived(value),
    expected: isDirectory
      ? 'the absolute path of a directory of its own, of letters, digits, spaces and _ - . , e.g. "/var/lib/etcd"'
      : `letters, digits and _ . : / @ % + , = -, beginning with a letter or digit, at most ${VALUE_LENGTH_MAX} characters`,
    nextStep: `Give the ${name.replaceAll('_', ' ')} as it stands in the configuration, without quotes.`,
  });
}

/** Copies may go to a directory of the system, such as /var/tmp; data may not lie in one. */
function isOwnDirectory(path: string, name: string): boolean {
  return DIRECTORY.test(path) && (name === 'backup_dir' || !OF_THE_SYSTEM.test(path));
}

function failOnLostCopy(value: string | number, path: string): never {
  return fail('input/invalid', {
    message: 'a copy there would be lost, and it is the only way back from the steps that destroy',
    path,
    received: renderReceived(value),
    expected: 'a directory on a disk, where the copy is kept, e.g. "/var/tmp"',
    nextStep: 'Leave backup_dir out for /var/tmp, or name a disk with enough room.',
  });
}
