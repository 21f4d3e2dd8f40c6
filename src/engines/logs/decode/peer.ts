/** Finds the address or host that a record names. The component that failed often has no log, and appears only here. */
import type { LogRecord } from './record.ts';

const IP = String.raw`(?:\d{1,3}\.){3}\d{1,3}|\[[\da-f]{0,4}:[\da-f:.]{1,40}\]`;
const HOST = String.raw`${IP}|[a-z\d][\w-]{0,62}(?:\.[a-z\d][\w-]{0,62}){0,8}`;
/** A source file and its line look like a host and its port. */
const NO_FILE = String.raw`(?![\w.-]{1,200}\.(?:java|scala|kt|go|py|rb|php|[cm]?[jt]s|rs|cc?|cpp|cs|erl|exs?|lua):)`;
/** A time of day does too. */
const ADDRESS = String.raw`${NO_FILE}(?!\d+:)(?<host>${HOST})["']?:(?<port>\d{2,5})(?![\w-]|[.:]\d)`;

/** Most specific first, because a message may also name its writer, a client or a name server. */
const FORMS = [
  String.raw`\b(?:UnknownHostException:|ENOTFOUND|EAI_AGAIN|(?:resolve|translate) host(?: name)?:?) ["']?(?<host>${HOST})`,
  String.raw`\blookup (?<host>${HOST})(?: on |: )`,
  String.raw`\bhost[=:] ?["']?(?<host>${HOST})["']?,? port[=:] ?["']?(?<port>\d{2,5})\b`,
  String.raw`\b(?:to|at|host) ["']?(?<host>${HOST})["']?(?: \([\da-f.:]+\))?,? (?:on )?port (?<port>\d{2,5})\b`,
  // Java writes a socket's address as `name/address:port`, and Go a connection as `local->remote`.
  String.raw`(?:->|\b(?:to|dial (?:tcp|udp)|destination host is:|ECONN[A-Z]+|ETIMEDOUT|EHOSTUNREACH) )["'(]?(?:[\w.-]{0,200}/)?${ADDRESS}`,
  // A link to a manual is no peer.
  String.raw`://(?<!\b(?:see|visit|refer|docs?|documentation|information|help|report)\b.{0,50})(?:[^\s/@]{1,200}@)?(?<host>${HOST})(?::(?<port>\d{2,5}))?`,
  String.raw`\b(?:address|addr|host|server|upstream|peer|remote|endpoint|broker|target)["']?[=: ] ?["']?${ADDRESS}`,
  // Without a word before it, `name:1234` may be a logger and its line, or a key and its value.
  String.raw`(?<![\w.-])(?=${IP}|localhost:)${ADDRESS}`,
].map((form) => new RegExp(form, 'i'));

const SEARCHED_LENGTH_MAX = 2000;

/** Returns `host:port`, or a host alone. The cause is nearer to the failure than the message, so it comes first. */
export function peerOf({ message, cause }: Pick<LogRecord, 'message' | 'cause'>): string | undefined {
  return (cause === undefined ? undefined : peerIn(cause)) ?? peerIn(message);
}

export function peerIn(text: string): string | undefined {
  // NGINX appends its client, and its own name and address.
  const searched = text
    .slice(0, SEARCHED_LENGTH_MAX)
    .replaceAll(/, client: \S+, server: [^,]*|(?<="), (?:host|referrer): "[^"]*"/g, '');
  for (const form of FORMS) {
    const { host, port } = form.exec(searched)?.groups ?? {};
    if (host !== undefined) return port === undefined ? host : `${host}:${port}`;
  }
  return undefined;
}
