/**
 * Formats a call as a POSIX shell command: `quorate call analyze_quorum node_count=5 reads='a*b'`. Every result ends
 * with this command, and the reference prints it for each example. It is the inverse of the CLI's `key=value` parsing.
 */

import { canonicalJson, fingerprint } from '../../kernel/canonical-json.ts';
import { maskCredentials } from '../../kernel/credentials/mask.ts';
import { shellQuote } from '../../kernel/shell-words.ts';

/** A longer command would be unreadable and would crowd out the result. */
const COMMAND_LENGTH_MAX = 2_048;

/** Keys that are valid in a dotted path, and characters that are invalid in a process argument. */
const PLAIN_KEY = /^[A-Za-z_][\w-]*$/;
const UNPRINTABLE = /\0|\p{Surrogate}/u;

/**
 * The command that reproduces a call, independent of key order. If the input is too long or has a credential, the command reads it from a
 * file that the caller must write; the fingerprint identifies the expected input.
 */
export function reproduceCommand(toolName: string, input: unknown): string {
  const text = canonicalJson(input);
  const command = callCommand(toolName, JSON.parse(text));
  if (command.length <= COMMAND_LENGTH_MAX && !UNPRINTABLE.test(command) && !hasCredential(input)) return command;
  return `quorate call ${toolName} --input input.json # input.json: the arguments of this call, fingerprint ${fingerprint(input)}`;
}

/** The command that calls `toolName` with `input`, preserving key order. */
export function callCommand(toolName: string, input: unknown): string {
  const fields = isPlainObject(input) ? Object.entries(input) : [];
  return ['quorate', 'call', toolName, ...fields.flatMap(([key, value]) => assignments(key, value))].join(' ');
}

/** Flattens an object into dotted paths, unless it is empty or has a key that is not valid in a path. */
export function assignments(path: string, value: unknown): string[] {
  if (isPlainObject(value)) {
    const fields = Object.entries(value);
    if (fields.length > 0 && fields.every(([key]) => PLAIN_KEY.test(key)))
      return fields.flatMap(([key, child]) => assignments(`${path}.${key}`, child));
  }
  return [`${path}=${shellQuote(typeof value === 'string' ? value : JSON.stringify(value))}`];
}

/** A key such as `password` labels every value below it. */
function hasCredential(value: unknown, path: readonly string[] = []): boolean {
  if (typeof value === 'string') {
    const labeled = path.reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
    return [value, JSON.stringify(labeled)].some((each) => maskCredentials(each) !== each);
  }
  if (Array.isArray(value) && value.every((each) => typeof each === 'string') && hasCredential(value.join(' ')))
    return true;
  return (
    typeof value === 'object' &&
    Object.entries(value ?? {}).some(([name, child]) => hasCredential(child, [...path, name]))
  );
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
