/** Keeps the password of a queue out of messages, and out of the environment of programs. */
import { unescape as percentDecode } from 'node:querystring';

/** A message may truncate an argument, but keeps at least this much. */
const QUOTED_LENGTH_MIN = 24;

/** The address without its credentials and its query, which may hold a password too. */
export function withoutPassword(url: string): string {
  const [, scheme = '', rest = ''] = /^(\w+:\/\/)?(.*)$/s.exec(url) ?? [];
  const at = rest.lastIndexOf('@');
  // With a ? before the last @, either side of the @ could be a part of a password.
  if (rest.slice(0, at + 1).includes('?')) return `${scheme}…`;
  return scheme + rest.slice(at + 1).replace(/[?#].*/s, '');
}

/** The password of an address, as written and decoded, and the address itself. Empty if it has no password. */
export function secretsOf(url: string): string[] {
  const address = /^\w+:\/\//.test(url) ? url : `redis://${url}`;
  if (!URL.canParse(address)) return [];
  const { password, searchParams } = new URL(address);
  const passwords = [password, percentDecode(password), ...searchParams.getAll('password')].filter(
    (each) => each !== '',
  );
  return passwords.length === 0 ? [] : [url, ...passwords];
}

/** Masks the addresses among arguments that are not parsed yet, because a usage error may quote any of them. */
export function maskAddresses(text: string, args: readonly string[]): string {
  const addresses = args.flatMap((word, index) => {
    if (['-q', '--queue'].includes(args[index - 1] ?? '')) return word;
    return /(?<=^-q|^-*queue=).*|(?:rediss?|valkeys?):\/\/.*/s.exec(word)?.[0] ?? [];
  });
  let masked = text;
  for (const address of addresses.filter((each) => each !== withoutPassword(each)))
    for (const form of [address, JSON.stringify(address).slice(1, -1)])
      for (let length = form.length; length >= Math.min(form.length, QUOTED_LENGTH_MIN); length--)
        if (!withoutPassword(address).startsWith(form.slice(0, length)))
          masked = masked.replaceAll(form.slice(0, length), () => withoutPassword(address));
  return masked;
}
