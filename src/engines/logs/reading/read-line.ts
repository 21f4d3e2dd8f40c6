/**
 * What a line that no format knows seems to tell: a thing, and what befell it. About a hundred general words, of no
 * system. Such a reading is a hint: it can make a cause possible or forbid "healthy", but asserts nothing.
 */
import type { FailureMode } from '../failure-modes.ts';
import { errorKindOf } from '../patterns/error-kind.ts';

export interface Reading {
  readonly mode: FailureMode;
  /** It is about another node than the one that says so. */
  readonly isOfOther?: true;
  /** Completes "node1 …". */
  readonly says: string;
  /** How many of its words the line has. */
  readonly strength: number;
}

interface Frame extends Omit<Reading, 'strength'> {
  readonly thing: RegExp;
  readonly fate: RegExp;
}

/** Words between bars; long lists go over several lines. */
function words(list: string): RegExp {
  const whole = list.replaceAll(/\s*\n\s*/g, '');
  return new RegExp(`(?<![a-z])(?:${whole})(?![a-z])`, 'g');
}

/** What says more goes first: a full disk also fails to write, and a wrong certificate also closes a connection. */
const FRAMES: readonly Frame[] = [
  {
    mode: 'disk_full_quota',
    says: 'seems to have run out of space',
    thing: words('space|disks?|quota|device|storage|volume|partition|watermark|file resources'),
    fate: words(`
      full|no space|out of|not enough|insufficient|exceed(?:s|ed)?|low|left|flood|exhausted|read-only|
      non[- ]writable|above|usage
    `),
  },
  {
    mode: 'disk_error',
    says: 'seems to have a disk that fails',
    thing: words('disks?|drives?|devices?|sectors?|volumes?|file ?systems?|i/o|eio|smart|raid'),
    fate: words(`
      i/o errors?|eio|(?:read|write|media|medium|hardware) errors?|bad sectors?|unreadable|faulty|degraded|
      uncorrectable|remount\\w* read-only|io_error|fail\\w*
    `),
  },
  {
    mode: 'clock_skew',
    says: 'seems to see clocks that differ',
    thing: words('clocks?|maximum offset|time ?stamps?|wall time|system time|ntp|server.{0,2} time'),
    fate: words(`
      offset|ahead|behind|skew\\w*|drift\\w*|differ\\w*|future|too far|incorrect|wrong|
      (?:un|not )synchroni[sz]ed|difference|too large
    `),
  },
  {
    mode: 'clock_jump',
    says: 'seems to have a clock that jumped',
    thing: words('clocks?|system time|wall time'),
    fate: words('jump\\w*|backwards?|stepped|went back|forwards?'),
  },
  {
    mode: 'process_pause',
    says: 'seems to have paused',
    thing: words('gc|garbage|jvm|process|thread|scheduler|event loop|slept|pauses?|paused|stop-the-world'),
    fate: words('pauses?|paused|slept|stalled|starv\\w*|blocked for|frozen|stop-the-world|unresponsive'),
  },
  {
    mode: 'disk_stall',
    says: 'seems to have a slow disk',
    thing: words('disks?|fsync\\w*|fdatasync|sync|wal|journal|flush\\w*|i/o|io|commit|write(?:s|r)?'),
    fate: words(`
      slow\\w*|too long|stall\\w*|latency|took|lagging|stuck|duration|expected less|longer than|exceeds?|
      above
    `),
  },
  {
    mode: 'auth_failure',
    says: 'seems to have been refused for its credentials',
    thing: words(`
      certificates?|tls|ssl|x509|auth\\w*|passwords?|credentials?|tokens?|cookies?|handshake|secrets?|
      keyring|permission|encrypt\\w*|decrypt\\w*
    `),
    fate: words(`
      fail\\w*|denied|invalid|expired|reject\\w*|unknown authority|bad|wrong|untrusted|unauthori[sz]ed|
      refused|mismatch\\w*
    `),
  },
  {
    mode: 'membership_mistake',
    says: 'seems to have found identities that do not match',
    thing: words(`
      
      (?:cluster|node|server|store|member|broker|replica|system|group|database)[ _-]?(?:uu)?(?:id|identifier|identity|name|address)s?|
      uuids?|identit\\w*|ids?|myid|members?|membership|cluster|peers?
    `),
    fate: words(`
      different|mismatch\\w*|differ\\w*|!=|expected .{1,120} (?:current|got|found|received|actual|but)|
      (?:doesn|don|didn)['’]?t match|(?:does|do|did) not match|not match\\w*|duplicated?|
      already (?:exists?|in use|a member|(?:been )?[a-z]+ed)|same|conflict\\w*|inconsistent\\w*|wrong|
      unknown|not (?:a )?(?:member|part|found in)|incompatible|belongs? to|foreign|removed
    `),
  },
  {
    mode: 'dns_failure',
    says: 'seems not to have found a host by its name',
    thing: words('hosts?|host ?names?|dns|names?|lookup|nxdomain'),
    fate: words(`
      unknown host|no such host|not known|not resolve\\w*|unresolved\\w*|cannot resolve|
      unable to resolve host|nxdomain|name resolution|lookup .{1,80} fail\\w*
    `),
  },
  {
    mode: 'configuration_mistake',
    says: 'seems to have a wrong or missing setting',
    thing: words(`
      config\\w*|settings?|options?|parameters?|propert(?:y|ies)|flags?|arguments?|variables?|address|
      version|port
    `),
    fate: words(`
      required|must (?:be|not)|missing|not set|unset|invalid|unsupported|unrecogni[sz]ed|unknown|
      not specified|not configured|mis-?configured|incompatible|already in use|cannot be empty|
      invariants changed|too old for|expected .{1,120} (?:current|got|found|received|actual|but)|only one|
      should (?:not )?be
    `),
  },
  {
    mode: 'data_divergence',
    says: 'seems to have found damaged or differing data',
    thing: words(`
      data|checksums?|crc|hash\\w*|pages?|blocks?|segments?|index|log|files?|history|records?|
      entr(?:y|ies)|table|snapshot|database|consensus|copies
    `),
    fate: words(`
      corrupt\\w*|diverge\\w*|inconsisten\\w*|mismatch\\w*|damaged|bad magic|multiple references|
      unreachable freed|truncated|crc|revers\\w*|checksum (?:error|failure)|read error|differ\\w*
    `),
  },
  {
    mode: 'data_loss_risk',
    says: 'seems to miss data that it had',
    thing: words('data|records?|entr(?:y|ies)|writes|messages|segments?|transactions|commits'),
    fate: words('lost|missing|unrecoverable|cannot be recovered|data ?loss|discarded|truncated'),
  },
  {
    mode: 'replication_lag',
    says: 'seems to have a replica that fell behind',
    thing: words(`
      replicas?|replication|followers?|standby|secondary|slaves?|wal|binlog|oplog|consumer|offset|
      state version|catch(?:ing)? up
    `),
    fate: words(`
      lag\\w*|behind|too old|stale|removed|purged|catch up|catching up|out of range|no longer available|
      purged
    `),
  },
  {
    mode: 'state_transfer_failure',
    says: 'seems not to have been brought up to date',
    thing: words('snapshots?|state transfer|sst|ist|restore|resync|initial sync|backfill|rebuild|clone'),
    fate: words('fail\\w*|abort\\w*|error|cannot|unable|timed out|rejected'),
  },
  {
    mode: 'node_crash',
    says: 'seems to have died',
    thing: words(`
      process|server|node|signal|memory|heap|container|pod|service|oom|sig\\w+|goroutine|thread|shard|
      machine
    `),
    fate: words(`
      killed|crash\\w*|died|terminated|out of memory|oom\\w*|segfault|segmentation|exit\\w*|core dump\\w*|
      panic\\w*|unrecoverable|fatal
    `),
  },
  {
    mode: 'quorum_loss',
    says: 'seems to have been without enough members',
    thing: words(`
      quorum|majority|members?|nodes?|replicas?|votes?|tables|peers|leader|master|controller|drives
    `),
    fate: words(`
      no|lost|not enough|insufficient|without|fewer|less than|below|not available|unavailable|waiting for|
      not able|unable|blocked|not responding|alive|need|not f(?:ind|ound)|offline|online|not reached|
      unreachable
    `),
  },
  {
    mode: 'overload',
    says: 'seems to have had more work than it could do',
    thing: words('queues?|requests?|connections?|threads?|mailbox|buffers?|pool|load|rate|overload\\w*'),
    fate: words(`
      full|too many|overload\\w*|throttl\\w*|exhausted|dropp\\w*|reject\\w*|exceed\\w*|limit|
      back-?pressure
    `),
  },
  {
    mode: 'network_partition',
    says: 'seems to have lost its connection to others',
    thing: words(`
      network|connections?|peers?|nodes?|hosts?|servers?|members?|heartbeats?|socket|session|rpc|cluster|
      seeds?|net-?split
    `),
    fate: words(`
      partition\\w*|isolated|net-?split|not (?:sent|received)|unable to (?:contact|reach|connect)|
      time[ds]? ?-?out|unreachable|disconnect\\w*|lost|reset|no route|split|missed|refused|broken|
      fail\\w*
    `),
  },
];

/** The frame of which most words are there. */
export function readLine(text: string): Reading | undefined {
  // `SocketTimeoutException` says three words.
  const spaced = text.replaceAll(/([a-z])(?=[A-Z])/g, '$1 ').toLowerCase();
  let best: Reading | undefined;
  for (const { mode, says, thing, fate } of FRAMES) {
    const things = distinctIn(spaced, thing);
    const fates = distinctIn(spaced, fate);
    const strength = things === 0 || fates === 0 ? 0 : things + fates;
    if (strength > (best?.strength ?? 0)) best = { mode, says, strength };
  }
  // Nobody listens there: the network works.
  return best?.mode === 'network_partition' && errorKindOf(text) === 'refused' ? { ...best, ...REFUSED } : best;
}

const REFUSED = {
  mode: 'node_crash',
  isOfOther: true,
  says: 'seems to have missed a node that was not running: its connection was refused',
} as const;

function distinctIn(text: string, words: RegExp): number {
  return new Set(text.match(words)).size;
}
