/** Finds the queues that get jobs, but have no consumer. */
import { formatList } from '../../../kernel/format.ts';
import type { TestbedData } from '../../../kernel/services/testbed.ts';
import { resourcesOf } from '../model/conflicts.ts';
import type { Exchange } from '../model/schedule.ts';
import { storeViews } from '../model/store-views.ts';

/** A list is data, or has a consumer, if a request reads it or background work accesses it. */
export async function unconsumedQueues(
  testbed: TestbedData,
  requests: readonly Exchange[],
  background: readonly Exchange[],
): Promise<string[]> {
  const written = new Set(requests.flatMap(({ writes = [] }) => writes));
  const used = new Set([...requests.filter(({ isRead }) => isRead), ...background].flatMap(resourcesOf));
  const queues: string[] = [];
  for (const [name, { entry, message, queueTypes }] of storeViews(testbed.spec)) {
    if (message === undefined && queueTypes === undefined) continue;
    const rows = (await testbed.views([name]))[name] ?? [];
    if (message === undefined) {
      const keys = rows.flatMap((row) => (queueTypes?.includes(row.type as string) ? (row[entry.key] as string) : []));
      queues.push(...keys.filter((key) => written.has(key) && !used.has(key)));
      continue;
    }
    // A message with a lifetime may be waiting in a delay queue.
    const waiting = rows.filter((row) => row[message.deliveries] === 0 && (row[entry.ttl ?? ''] ?? null) === null);
    const delivered = rows.filter((row) => row[message.deliveries] !== 0).map((row) => row[message.destination]);
    queues.push(
      ...waiting.map((row) => row[message.destination] as string).filter((each) => !delivered.includes(each)),
    );
  }
  return [...new Set(queues)].sort();
}

export function describeUnconsumed(queues: readonly string[]): string {
  return queues.length === 0
    ? ''
    : `No process consumed ${formatList(queues)}, so any job there was not run: add the consumer under workers, or give it that queue.`;
}
