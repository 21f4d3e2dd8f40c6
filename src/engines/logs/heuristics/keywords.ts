/** System-independent keywords for roles and failures in distributed systems. */

const KEYWORDS = [
  'leader|master|primary|coordinator|controller',
  'follower|replica|secondary|slave|standby',
  'elect\\w*|candidate|vot(?:e|es|ed|ing)|promot\\w*|campaign\\w*',
  'quorum|majority|minority',
  'term|epoch|ballot|view',
  'member\\w*|peers?|node|broker|cluster',
  'los[tes]\\w*|gone|missing|disappear\\w*|disconnect\\w*|broken|broke',
  'fail\\w*|error\\w*|unable|cannot|could not|abort\\w*|gave up|giving up',
  'time[ds]?[ -]?out|expired?|deadline|unresponsive|no response|heartbeat\\w*',
  'refused|unreachable|no route|reset|closed|eof',
  'down|dead|died|kill\\w*|crash\\w*|panic\\w*|terminat\\w*|exit\\w*',
  'shut\\w*|stop\\w*|restart\\w*|start\\w*',
  'partition\\w*|split\\w*|isolat\\w*|diverge\\w*',
  'slow|took|too long|stall\\w*|overload\\w*|late|lag\\w*|behind|paus\\w*|slept|stuck',
  'disk|fsync|fdatasync|wal|storage',
  'space|full|quota|memory|limit|exceed\\w*|alarm',
  'clock|skew|drift|offset',
  'corrupt\\w*|mismatch\\w*|inconsisten\\w*|differ\\w*|conflict\\w*|checksum|duplicate\\w*|unexpected',
  'deadlock\\w*|lock\\w*',
  'reject\\w*|denied|unauthori\\w*|forbidden|invalid|wrong|certificate',
  'lease|session',
  'sync\\w*|snapshot|transfer\\w*|recover\\w*|rejoin\\w*|remov\\w*|join\\w*',
  'step\\w* down|demot\\w*|resign\\w*|read-only|fenc\\w*',
].map((words) => new RegExp(`(?<![a-z])(?:${words})(?![a-z])`, 'i'));

/** Counts the keyword categories that occur in the text. */
export function countKeywords(text: string): number {
  return KEYWORDS.reduce((count, word) => count + Number(word.test(text)), 0);
}
