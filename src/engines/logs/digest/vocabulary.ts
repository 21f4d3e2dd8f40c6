/** The words in which servers of any product report trouble. They rank and select lines, and never name a cause. */

/** Words that are joined by `_`, `.`, `-` or `=` name a setting or a metric, and do not match. */
function words(...alternatives: readonly string[]): RegExp {
  return new RegExp(`(?<![\\w./=$-])(?:${alternatives.join('|')})(?![\\w=]|[./-]\\w| = )`, 'gi');
}

const REFUSALS = [
  'refus\\w{0,4}|reject\\w{0,4}|den(?:y|ied|ying)|forbidden|unauthori[sz]ed|not (?:allowed|authorized|permitted|enough)',
  'fail(?:ed|ing|s|ure)?|errors?|errmsg|\\w+exception|unable|cannot|can.t|could(?: not|n.t)|abort(?:ed|ing)?',
  'too (?:many|large|big|few)|no (?:space|more)|out of|exceed\\w{0,4}|exhausted|full|reached|insufficient',
  'timed out|timeout|expired|invalid|read-?only|unavailable|blocked|throttl\\w{0,4}',
];
const REFUSAL = words(...REFUSALS);
const TROUBLE = words(
  ...REFUSALS,
  'too (?:long|slow)|slow|stall\\w{0,4}|stuck|still waiting|overload\\w{0,4}|lagging|paus\\w{0,4}|skew|drift|limit|alarm',
  'corrupt\\w{0,4}|mismatch\\w{0,4}|inconsisten\\w{0,4}|diverg\\w{0,4}|deadlock\\w{0,4}|lost|unreachable|killed|crash\\w{0,4}|panic\\w{0,4}',
);
const CLIENT = words(
  'clients?|connections?|users?|auth\\w*|log(?:in|on)|sessions?|requests?|quer(?:y|ies)|statements?|transactions?',
  'writes?|inserts?|updates?|append|produce|publish\\w{0,4}|put|post',
);
const WRITE = words('writes?|insert|update|commit|append|produce|publish|put|post|patch|set');
const PEER = words(
  'peers?|members?|leaders?(?:hip)?|followers?|primary|master|replicas?|replication|standby|wal stream|quorum',
  'raft|elections?|heartbeats?|votes?|controllers?|(?:to|from) node|fetch\\w{0,4}|gossip|routes?|failover',
);
const OUTGOING = words(
  '(?:re)?connect(?:ing|ion)? to|(?:to|not) (?:connect|establish|reach)|dial|retrying|hostunreachable',
  '(?<=: )connection refused|connectexception',
);
/** A status is the only number that a message keeps. A missing page is no refusal. */
const FAILED_STATUS = /\b(?!404)[45]\d\d\b/;
/** The level is ranked separately. */
const LEVEL = /\bERROR\b|\[error\]/;

/** Counts the different words for trouble. */
export function countTroubleWords(text: string): number {
  return new Set(text.replace(LEVEL, '').toLowerCase().match(TROUBLE)).size + Number(FAILED_STATUS.test(text));
}

export const saysRefused = (text: string): boolean => text.search(REFUSAL) >= 0 || FAILED_STATUS.test(text);
/** A web server logs this error for each 404 of a static file. */
export const isMissingPage = (text: string): boolean => /\bGET\b/.test(text) && text.includes('No such file');
export const isAboutClients = (text: string): boolean => text.search(CLIENT) >= 0;
export const isAboutWrites = (text: string): boolean => text.search(WRITE) >= 0;
export const isAboutPeers = (text: string): boolean => text.search(PEER) >= 0;
export const isAboutOutgoingConnections = (text: string): boolean => text.search(OUTGOING) >= 0;
