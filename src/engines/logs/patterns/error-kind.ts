/**
 * Why a node was not reached, by the words that operating systems and run times have for it. A refused connection
 * means that nobody listens there any more; a time-out that nobody answers, be it the network or the node; and names
 * and credentials make nodes look dead that are not.
 */

export type ErrorKind = 'dns' | 'auth' | 'forbidden' | 'refused' | 'timeout' | 'reset';

/**
 * In lower case. The first that is found counts: a name server may refuse or time out, and a refused log-in also
 * closes the connection.
 */
const WORDS: readonly (readonly [ErrorKind, readonly string[]])[] = [
  [
    'dns',
    [
      'no such host',
      'dial tcp: lookup ',
      'name or service not known',
      'name resolution',
      'could not translate host name',
      'not resolve',
      'failed to resolve',
      'unknownhost',
      'unknown host',
      'unresolvedaddress',
      'hostnotfound',
      'host not found',
      'enotfound',
      'nodename nor servname',
      'no address associated',
      'server misbehaving',
      'nxdomain',
    ],
  ],
  [
    'auth',
    [
      'authentication',
      'unauthorized',
      'unauthenticated',
      'bad credentials',
      'noauth',
      'wrongpass',
      'certificate',
      'x509',
      'handshake fail',
      'sslhandshake',
      'no pg_hba.conf entry',
    ],
  ],
  // Who asked may not: its credentials can be right, and its name or address those of somebody else.
  ['forbidden', ['forbidden', 'not authorized', 'access denied', 'permission denied', 'status code 403']],
  ['refused', ['refused', '(111)']],
  // A host that no route leads to is as silent as one that does not answer.
  [
    'timeout',
    [
      'timed out',
      'timedout',
      'time out',
      'timeout',
      'deadline exceeded',
      'deadline reached',
      'within the time limit',
      'no route to host',
      'noroutetohost',
      'unreachable',
      '(110)',
      '(113)',
    ],
  ],
  ['reset', ['reset by peer', 'connection reset', 'broken pipe', 'eof', 'closed', 'aborted']],
];

/** One search for all words of a kind takes half the time of one for each. */
const PATTERNS = WORDS.map(([kind, words]) => [kind, new RegExp(words.join('|').replace(/[()]/g, '\\$&'))] as const);

export function errorKindOf(message: string): ErrorKind | undefined {
  const lower = message.toLowerCase();
  return PATTERNS.find(([, pattern]) => pattern.test(lower))?.[0];
}
