/** The first sentences of a failed scan: what can go wrong, and how many findings there are. */
import type { FindingKind } from '../../../src/engines/services/findings/cause.ts';
import { plural } from '../../../src/kernel/format.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import type { ScanFinding } from './schema.ts';

const ROW_LENGTH_MAX = 160;
const CONSEQUENCES: Readonly<Record<FindingKind, string>> = {
  leak: 'a client can get the data of another',
  race: 'a race leaves wrong data',
  'both-succeed': 'two requests succeed where only one should',
  'wrong-effect': 'an outside call gets wrong arguments',
  'duplicate-effect': 'an outside call takes effect twice',
  'lost-effect': 'an outside call is lost',
  hang: 'a request hangs',
  deadlock: 'two transactions deadlock',
  error: 'a valid request fails',
  'partial-write': 'a crash leaves a request half done',
  'stale-cache': 'a cache keeps a stale value',
  response: 'a client gets a wrong response',
};

export function consequenceOf({ kind, requests }: Pick<ScanFinding, 'kind' | 'requests'>): string {
  return `${requests[0]}: ${CONSEQUENCES[kind]}`;
}

/** `first` is the most severe. */
export function summarizeFindings(first: ScanFinding, count: number): string {
  const [row] = first.rows;
  const evidence = row === undefined ? '' : ` (${oneLine(row, ROW_LENGTH_MAX)})`;
  return `${consequenceOf(first)}${evidence}. This is ${count === 1 ? 'the only new finding' : `the most severe of ${plural(count, 'new finding')}`}.`;
}
