/**
 * A call as a person would type it in any POSIX shell: `quorate call analyze_quorum node_count=5 reads='a*b'`. Every
 * answer ends with it, and the reference prints it for the examples. It is the inverse of how the command line reads
 * `key=value`.
 */
import { canonicalJson, fingerprint } from '../../kernel/canonical-json.ts';

/** Nobody reads a longer command, and it would crowd the answer. */
const COMMAND_LENGTH_MAX = 2_048;

/** Characters that cannot appear in a path, or in an argument of a process. */
const PLAIN_KEY = /^[A-Za-z_][\w-]*$/;
const UNPRINTABLE = /\0|\p{Surrogate}/u;

/**
 * The command that repeats a call with this input. The same input in another order gives the same command. If the input
 * is too long for a command, the command reads a file, which the caller has to write; the fingerprint tells whether it
 * is the same input.
 */
export function reproduceCommand(toolName: string, input: unknown): string {
  const text = canonicalJson(input);
  const command = callCommand(toolName, JSON.parse(text));
  if (command.length <= COMMAND_LENGTH_MAX && !UNPRINTABLE.test(command)) return command;
  return `quorate call ${toolName} --input input.json # input.json: the arguments of this call, fingerprint ${fingerprint(input)}`;
}

/** The command that calls `toolName` with `input`, its members in their order. */
export function callCommand(toolName: string, input: unknown): string {
  const members = isPlainObject(input) ? Object.entries(input) : [];
  return ['quorate', 'call', toolName, ...members.flatMap(([key, value]) => assignments(key, value))].join(' ');
}

/** An object is split into its members, unless it is empty or has a key that cannot be part of a path. */
function assignments(path: string, value: unknown): string[] {
  if (isPlainObject(value)) {
    const members = Object.entries(value);
    if (members.length > 0 && members.every(([key]) => PLAIN_KEY.test(key)))
      return members.flatMap(([key, member]) => assignments(`${path}.${key}`, member));
  }
  return [`${path}=${quoted(typeof value === 'string' ? value : JSON.stringify(value))}`];
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** In single quotes if a shell would interpret it. */
function quoted(text: string): string {
  return /^[\w@%+:,./=-]*$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
