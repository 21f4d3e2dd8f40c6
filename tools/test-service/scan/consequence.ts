/** The first sentences of a failed scan: what can go wrong, and how many findings there are. */
import type { FindingKind } from '../../../src/engines/services/findings/cause.ts';
import { plural } from '../../../src/kernel/format.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import type { ScanFinding } from './schema.ts';

const ROW_LENGTH_MAX = 160;
const CONSEQUENCES: Readonly<Record<FindingKind, string>> = {
  leak: 'A client can get the data of another',
  race: 'A race leaves wrong data',
  'both-succeed': 'Two requests succeed where only one should',
  'wrong-effect': 'An outside call gets wrong arguments',
  'duplicate-effect': 'An outside call takes effect twice',
  'lost-effect': 'An outside call is lost',
  hang: 'A request hangs',
  deadlock: 'Two transactions deadlock',
  error: 'A valid request fails',
  'partial-write': 'A crash leaves a request half done',
  'stale-cache': 'A cache keeps a stale value',
  response: 'A client gets a wrong response',
};

export function consequenceOf({ kind, requests }: Pick<ScanFinding, 'kind' | 'requests'>): string {
  return `${CONSEQUENCES[kind]} (${requests[0]})`;
}

/** `first` is the most severe. */
export function summarizeFindings(first: ScanFinding, count: number): string {
  const [row] = first.rows;
  const evidence = row === undefined ? '' : `: ${oneLine(row, ROW_LENGTH_MAX)}`;
  return `${consequenceOf(first)}${evidence}. This is ${count === 1 ? 'the only new finding' : `the most severe of ${plural(count, 'new finding')}`}.`;
}
