/** Says which period was fetched, what is missing, and which figures come from a sample. */
import { type Additions, addToAnswer, minor } from '../../src/kernel/answer.ts';
import { formatTimestamp } from '../../src/kernel/calendar.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { FetchManifest, StoreResult } from '../../src/kernel/telemetry.ts';
import { command, text } from '../../src/kernel/text.ts';
import type { AnsweredLogReport } from './schema.ts';

const GAPS_MAX = 3;

export function hasGaps(fetches: readonly FetchManifest[]): boolean {
  return fetches.some(({ stores }) => stores.some(({ gaps }) => gaps.length > 0));
}

export function notesOfReport(fetches: readonly FetchManifest[]): Additions {
  const stores = fetches.flatMap((each) => each.stores);
  const hasFailed = stores.some(({ fetched }) => fetched === '');
  return {
    conditions: [
      ...describeGaps(stores),
      ...stores.map(({ name, sample }) => sample && `The store ${name} was sampled. ${sample}`),
      ...fetches.map(({ scope: { services }, stores: own }) =>
        services !== undefined && own.some(({ kind, fetched }) => kind === 'jaeger' && fetched !== '')
          ? 'Other services have only the traces that pass through the selected ones.'
          : '',
      ),
      hasWeights(stores) ? 'A figure with "about" is scaled from that sample, which can miss a rare record.' : '',
    ],
    details: [
      ...fetches.map(describeFetch),
      ...stores.flatMap(({ name, notes }) => notes.map((note) => `${name}: ${note}`)),
      minor(
        `The stores sent ${formatList(stores.map(({ name, bytes, requests }) => `${(bytes / 1e6).toFixed(1)} MB in ${requests} replies (${name})`))}.`,
      ),
    ],
    nextSteps: [hasFailed ? text`To test the stores, the operator can run ${command('quorate doctor')}.` : undefined],
  };
}

export function withFetchNotes(
  report: AnsweredLogReport,
  fetches: readonly FetchManifest[],
  sql: string | undefined,
): AnsweredLogReport {
  const stores = fetches.flatMap((each) => each.stores);
  const isRead = ({ kind }: StoreResult): boolean =>
    (kind === 'jaeger' ? /\bspans\b/i : /\b(?:logs|sources)\b/i).test(sql ?? 'logs');
  const sampled = stores.filter((store) => store.sample !== undefined && isRead(store));
  const conditions = [
    ...fetches.map(({ period }) => `The fetch covers ${clockOf(period.fromMs)} to ${clockOf(period.untilMs)} UTC.`),
    ...describeGaps(stores),
    sampled.length === 0
      ? ''
      : `It has only a sample from ${formatList(sampled.map(({ name }) => name))}, whose counts are no totals.`,
    sql !== undefined && hasWeights(sampled) ? 'On logs, sum(weight) estimates a total.' : '',
  ];
  return addToAnswer(
    { ...report, ...((hasGaps(fetches) || sampled.length > 0) && { complete: false }) },
    { conditions },
  );
}

function hasWeights(stores: readonly StoreResult[]): boolean {
  return stores.some(({ sample, kind }) => sample !== undefined && kind !== 'jaeger');
}

function describeGaps(stores: readonly StoreResult[]): string[] {
  const byGaps = Map.groupBy(
    stores,
    ({ gaps }) => gaps.slice(0, GAPS_MAX).join(', and ') + (gaps.length > GAPS_MAX ? ', and more' : ''),
  );
  return [...byGaps].flatMap(([gaps, same]) =>
    gaps === '' ? [] : [`Not fetched from ${formatList(same.map(({ name }) => name))}: ${gaps}.`],
  );
}

function describeFetch({ period: { fromMs, sinceMs, untilMs }, stores }: FetchManifest): string {
  const amounts = stores.flatMap(({ name, fetched }) => (fetched === '' ? [] : [`${fetched} from ${name}`]));
  const dated = (ms: number): string => formatTimestamp(ms).slice(0, 19).replace('T', ' ');
  const near = (ms: number): string =>
    dated(ms).slice(0, 10) === dated(sinceMs).slice(0, 10) ? clockOf(ms) : dated(ms);
  return `Fetched ${dated(sinceMs)} to ${near(untilMs)} UTC, with a baseline from ${near(fromMs)}: ${formatList(amounts)}.`;
}

function clockOf(ms: number): string {
  return formatTimestamp(ms).slice(11, 19);
}
