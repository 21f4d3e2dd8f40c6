/** Returns the topics to a saved state. Running consumers cannot seek back, so the saved records are appended again. */
import { type Partition, TIMEOUT, type Topics } from './topics.ts';

export function savePartitions({ partitions }: Topics): Partition[] {
  return partitions.map((partition) => ({
    ...partition,
    records: partition.records.map((record) => ({ ...record })),
    commits: new Map(partition.commits),
  }));
}

/** No client may be connected. */
export async function recreateTopics(topics: Topics, saved: readonly Partition[]): Promise<void> {
  await topics.deleteAll();
  const counts = new Map(saved.map(({ topic, index }) => [topic, index + 1]));
  const Topics = [...counts].map(([Name, NumPartitions]) => ({ Name, NumPartitions, ReplicationFactor: 1 }));
  if (Topics.length > 0) await topics.add((await topics.admin.call('CreateTopics', { Topics, ...TIMEOUT })).Topics);
  for (const partition of topics.partitions) await refill(topics, partition, savedCopy(partition, saved));
}

/** A topic that a schedule created stays, empty, because producers cache it. Returns the obstacle if there is one. */
export async function restoreTopics(topics: Topics, saved: readonly Partition[]): Promise<string | undefined> {
  for (const partition of topics.partitions) {
    const copy = savedCopy(partition, saved);
    partition.commits = new Map(copy.commits);
    if (deliveriesOf(partition).join() === deliveriesOf(copy).join()) continue;
    if ([...deliveriesOf(copy), ...copy.commits.values()].some((count) => count > 0))
      return `records of ${partition.topic} had been consumed before the schedule`;
    partition.base += partition.records.length;
    partition.records = [];
    const Partitions = [{ PartitionIndex: partition.index, Offset: partition.base }];
    await topics.admin.call('DeleteRecords', { Topics: [{ Name: partition.topic, Partitions }], ...TIMEOUT });
    await refill(topics, partition, copy);
  }
  return undefined;
}

type Content = Pick<Partition, 'records' | 'commits'>;

async function refill(topics: Topics, partition: Partition, { records, commits }: Content): Promise<void> {
  partition.commits = new Map(commits);
  await topics.append(partition, records);
}

function savedCopy({ topic, index }: Partition, saved: readonly Partition[]): Content {
  return saved.find((each) => each.topic === topic && each.index === index) ?? { records: [], commits: new Map() };
}

function deliveriesOf({ records }: Content): number[] {
  return records.map(({ deliveries }) => deliveries);
}
