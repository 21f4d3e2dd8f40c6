/**
 * Guesses the failure mode of an unrecognized line from about a hundred system-independent keywords. Each rule pairs a
 * subject with a symptom. A match is only a hint: it can make a cause possible or prevent a `healthy` result.
 */
import type { FailureMode } from '../failure-modes.ts';
import { errorKindOf } from '../patterns/error-kind.ts';

export interface KeywordMatch {
  readonly mode: FailureMode;
  /** Whether the affected node differs from the node that logged the line. */
  readonly isAboutPeer?: true;
  /** Completes "node1 …". */
  readonly description: string;
  /** Number of distinct keywords that matched. */
  readonly strength: number;
  /** A subject stands next to a symptom. Keywords that are far apart usually describe different things. */
  readonly isPhrase: boolean;
  /** The line names the failure itself, as in `clock skew detected`. */
  readonly isOutright?: true;
}

interface KeywordRule extends Omit<KeywordMatch, 'strength' | 'isPhrase'> {
  readonly subject: RegExp;
  readonly symptom: RegExp;
}

/** Compiles a `|`-separated keyword list, which may span several lines. */
function words(list: string): RegExp {
  const whole = list.replaceAll(/\s*\n\s*/g, '');
  return new RegExp(`(?<![a-z])(?:${whole})(?![a-z])`, 'g');
}

/** More specific rules come first: a full disk also fails writes, and a bad certificate also closes connections. */
const RULES: readonly KeywordRule[] = [
  {
    mode: 'disk_full_quota',
    description: 'seems to have run out of space',
    subject: words('space|disks?|quota|device|storage|volume|partition|watermark|file resources'),
    symptom: words(`
      full|no space|out of|not enough|insufficient|exceed(?:s|ed)?|low|left|flood|exhausted|read-only|
      non[- ]writable|above|usage
    `),
  },
  {
    mode: 'disk_error',
    description: 'seems to have a failing disk',
    subject: words('disks?|drives?|devices?|sectors?|volumes?|file ?systems?|i/o|eio|smart|raid'),
    symptom: words(`
      i/o errors?|eio|(?:read|write|media|medium|hardware) errors?|bad sectors?|unreadable|faulty|degraded|
      uncorrectable|remount\\w* read-only|io_error|fail\\w*
    `),
  },
  {
    mode: 'clock_skew',
    description: 'seems to have detected clock skew',
    subject: words('clocks?|maximum offset|time ?stamps?|wall time|system time|ntp|server.{0,2} time'),
    symptom: words(`
      offset|ahead|behind|skew\\w*|drift\\w*|differ\\w*|future|too far|incorrect|wrong|
      (?:un|not )synchroni[sz]ed|difference|too large
    `),
  },
  {
    mode: 'clock_jump',
    description: 'seems to have had a clock jump',
    subject: words('clocks?|system time|wall time'),
    symptom: words('jump\\w*|backwards?|stepped|went back|forwards?'),
  },
  {
    mode: 'process_pause',
    description: 'seems to have paused',
    subject: words('gc|garbage|jvm|process|thread|scheduler|event loop|slept|pauses?|paused|stop-the-world'),
    symptom: words('pauses?|paused|slept|stalled|starv\\w*|blocked for|frozen|stop-the-world|unresponsive'),
  },
  {
    mode: 'disk_stall',
    description: 'seems to have a slow disk',
    subject: words('disks?|fsync\\w*|fdatasync|sync|wal|journal|flush\\w*|i/o|io|commit|write(?:s|r)?'),
    symptom: words(`
      slow\\w*|too long|stall\\w*|latency|took|lagging|stuck|duration|expected less|longer than|exceeds?|
      above
    `),
  },
  {
    mode: 'auth_failure',
    description: 'seems to have failed authentication',
    subject: words(`
      certificates?|tls|ssl|x509|auth\\w*|passwords?|credentials?|tokens?|cookies?|handshake|secrets?|
      keyring|permission|encrypt\\w*|decrypt\\w*
    `),
    symptom: words(`
      fail\\w*|denied|invalid|expired|reject\\w*|unknown authority|bad|wrong|untrusted|unauthori[sz]ed|
      refused|mismatch\\w*
    `),
  },
  {
    mode: 'membership_mistake',
    description: 'seems to have found mismatched identities',
    subject: words(`
      
      (?:cluster|node|server|store|member|broker|replica|system|group|database)[ _-]?(?:uu)?(?:id|identifier|identity|name|address)s?|
      uuids?|identit\\w*|ids?|myid|members?|membership|cluster|peers?
    `),
    symptom: words(`
      different|mismatch\\w*|differ\\w*|!=|expected .{1,120} (?:current|got|found|received|actual|but)|
      (?:doesn|don|didn)['’]?t match|(?:does|do|did) not match|not match\\w*|duplicated?|
      already (?:exists?|in use|a member|(?:been )?[a-z]+ed)|same|conflict\\w*|inconsistent\\w*|wrong|
      unknown|not (?:a )?(?:member|part|found in)|incompatible|belongs? to|foreign|removed
    `),
  },
  {
    mode: 'dns_failure',
    description: 'seems to have failed a DNS lookup',
    subject: words('hosts?|host ?names?|dns|names?|lookup|nxdomain'),
    symptom: words(`
      unknown host|no such host|not known|not resolve\\w*|unresolved\\w*|cannot resolve|
      unable to resolve host|nxdomain|name resolution|lookup .{1,80} fail\\w*
    `),
  },
  {
    mode: 'configuration_mistake',
    description: 'seems to have a wrong or missing setting',
    subject: words(`
      config\\w*|settings?|options?|parameters?|propert(?:y|ies)|flags?|arguments?|variables?|address|
      version|port
    `),
    symptom: words(`
      required|must (?:be|not)|missing|not set|unset|invalid|unsupported|unrecogni[sz]ed|unknown|
      not specified|not configured|mis-?configured|incompatible|already in use|cannot be empty|
      invariants changed|too old for|expected .{1,120} (?:current|got|found|received|actual|but)|only one|
      should (?:not )?be
    `),
  },
  {
    mode: 'data_divergence',
    description: 'seems to have found corrupt or diverged data',
    subject: words(`
      data|checksums?|crc|hash\\w*|pages?|blocks?|segments?|index|log|files?|history|records?|
      entr(?:y|ies)|table|snapshot|database|consensus|copies
    `),
    symptom: words(`
      corrupt\\w*|diverge\\w*|inconsisten\\w*|mismatch\\w*|damaged|bad magic|multiple references|
      unreachable freed|truncated|crc|revers\\w*|checksum (?:error|failure)|read error|differs?
    `),
  },
  {
    mode: 'data_loss_risk',
    description: 'seems to have lost data',
    subject: words('data|records?|entr(?:y|ies)|writes|messages|segments?|transactions|commits'),
    symptom: words('lost|missing|unrecoverable|cannot be recovered|data ?loss|discarded|truncated'),
  },
  {
    mode: 'replication_lag',
    description: 'seems to have a lagging replica',
    subject: words(`
      replicas?|replication|followers?|standby|secondary|slaves?|wal|binlog|oplog|consumer|offset|
      state version|catch(?:ing)? up
    `),
    symptom: words(`
      lag\\w*|behind|too old|stale|removed|purged|catch up|catching up|out of range|no longer available|
      purged
    `),
  },
  {
    mode: 'state_transfer_failure',
    description: 'seems to have failed a state transfer',
    subject: words('snapshots?|state transfer|sst|ist|restore|resync|initial sync|backfill|rebuild|clone'),
    symptom: words('fail\\w*|abort\\w*|error|cannot|unable|timed out|rejected'),
  },
  {
    mode: 'node_crash',
    description: 'seems to have died',
    subject: words(`
      process|server|node|signal|memory|heap|container|pod|service|oom|sig\\w+|goroutine|thread|shard|
      machine
    `),
    symptom: words(`
      killed|crash\\w*|died|terminated|out of memory|oom\\w*|segfault|segmentation|exit\\w*|core dump\\w*|
      panic\\w*|unrecoverable|fatal
    `),
  },
  {
    mode: 'quorum_loss',
    description: 'seems to have had no quorum',
    subject: words(`
      quorum|majority|members?|nodes?|replicas?|votes?|tables|peers|leader|master|controller|drives
    `),
    symptom: words(`
      no|lost|not enough|insufficient|without|fewer|less than|below|not available|unavailable|waiting for|
      not able|unable|blocked|not responding|alive|need|not f(?:ind|ound)|offline|online|not reached|
      unreachable
    `),
  },
  {
    mode: 'overload',
    description: 'seems to have been overloaded',
    subject: words('queues?|requests?|connections?|threads?|mailbox|buffers?|pool|load|rate|overload\\w*'),
    symptom: words(`
      full|too many|overload\\w*|throttl\\w*|exhausted|dropp\\w*|reject\\w*|exceed\\w*|limit|
      back-?pressure
    `),
  },
  {
    mode: 'network_partition',
    description: 'seems to have lost its connection to peers',
    subject: words(`
      network|connections?|peers?|nodes?|hosts?|servers?|members?|heartbeats?|socket|session|rpc|cluster|
      seeds?|net-?split
    `),
    symptom: words(`
      partition\\w*|isolated|net-?split|not (?:sent|received)|unable to (?:contact|reach|connect)|
      time[ds]? ?-?out|unreachable|disconnect\\w*|lost|reset|no route|split|missed|refused|broken|
      fail\\w*
    `),
  },
];

/** The usual names of failures. Words that are joined by `_` or `.` name a setting or a metric, and do not match. */
const STATEMENTS: Partial<Record<FailureMode, RegExp>> = {
  clock_skew:
    /\b(?:clock|time) (?:skew|drift)|\bclocks? (?:\S+ ){0,4}(?:out of sync|(?:un|not )synchroni[sz]ed|ahead|behind)/,
  disk_stall:
    /\bslow (?:disk|f(?:data)?sync|(?:wal|log) (?:sync|write))|\b(?:disk|f(?:data)?sync\S*|(?:wal|log|file) sync|i\/o) (?:\S+ ){0,3}(?:stall|slow|took)/,
  process_pause:
    /\b(?:gc|jvm|process|vm|event loop|reactor|scheduler|main thread) (?:\S+ )?(?:pause|stall|blocked for|frozen)/,
  auth_failure: /\bauth(?:entication)? (?:\S+ ){0,3}fail|\b(?:failed|unable) to authenticate|\bfailed authentication/,
};

/** A denial, a possibility or a failed measurement is no report. */
const HEDGE =
  /\b(?:no|if|avoid|prevent|disabled|deprecated|(?:may|might|can|could) (?:cause|lead|result)|to (?:check|measure))\b/;

const ASSIGNMENT = /=|->|: /g;
const ASSIGNMENTS_MAX = 16;

/** Returns the rule with the most matching keywords. */
export function matchKeywords(text: string): KeywordMatch | undefined {
  // A dump of settings or of a request contains keywords by chance.
  if ((text.match(ASSIGNMENT)?.length ?? 0) > ASSIGNMENTS_MAX) return undefined;
  // Split camel case, so that `SocketTimeoutException` counts as three words.
  const spaced = text.replaceAll(/([a-z])(?=[A-Z])/g, '$1 ').toLowerCase();
  const stated = RULES.find(({ mode }) => {
    const at = STATEMENTS[mode]?.exec(spaced)?.index;
    return at !== undefined && !HEDGE.test(spaced.slice(0, at));
  });
  if (stated !== undefined)
    return { mode: stated.mode, description: stated.description, strength: 2, isPhrase: true, isOutright: true };
  let best: KeywordMatch | undefined;
  for (const rule of RULES) {
    const { mode, description, subject, symptom } = rule;
    const subjects = spaced.match(subject);
    const symptoms = subjects === null ? null : spaced.match(symptom);
    // A word that is both a subject and a symptom, such as `pause`, counts once.
    const strength = subjects === null || symptoms === null ? 0 : new Set([...subjects, ...symptoms]).size;
    if (strength > (best?.strength ?? 0)) best = { mode, description, strength, isPhrase: hasPhrase(spaced, rule) };
  }
  // A refused connection means that the network works but no process is listening.
  return best?.mode === 'network_partition' && errorKindOf(text) === 'refused' ? { ...best, ...REFUSED } : best;
}

const PHRASE_GAP_WORDS_MAX = 2;

function hasPhrase(text: string, { subject, symptom }: KeywordRule): boolean {
  const symptoms = [...text.matchAll(symptom)];
  return [...text.matchAll(subject)].some((one) =>
    symptoms.some((other) => {
      const [first, second] = one.index < other.index ? [one, other] : [other, one];
      const gap = text.slice(first.index + first[0].length, second.index);
      return (gap.match(/[a-z\d]+/g)?.length ?? 0) <= PHRASE_GAP_WORDS_MAX;
    }),
  );
}

const REFUSED = {
  mode: 'node_crash',
  isAboutPeer: true,
  description: 'seems to have tried to reach a node that was down: the connection was refused',
} as const;
