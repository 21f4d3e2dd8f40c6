/** Status output for a generated placement of Kafka's brokers, controllers and partitions on hosts. */

export interface Placement {
  /** The host of each broker. */
  readonly brokers: readonly number[];
  /** The host of each controller. Their ids follow those of the brokers. */
  readonly controllers: readonly number[];
  readonly partitions: readonly (readonly number[])[];
  readonly minIsr: number;
}

export function kafkaOutput({ brokers, controllers, partitions, minIsr }: Placement): string {
  const topic = 'Topic: orders';
  const used = new Set(partitions.flat());
  const hosts = [...brokers, ...controllers];
  return [
    '$ kafka-topics.sh --list',
    'orders',
    '$ kafka-topics.sh --describe',
    `${topic}\tPartitionCount: ${partitions.length}\tReplicationFactor: ${partitions[0]?.length}\tConfigs: min.insync.replicas=${minIsr}`,
    ...partitions.map((ids, at) => `\t${topic}\tPartition: ${at}\tLeader: ${ids[0]}\tReplicas: ${ids.join()}\tIsr: ${ids.join()}`),
    'NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus',
    ...controllers.map((_, at) => `${brokers.length + at}\t9\t0\t1\t1\t${at === 0 ? 'Leader' : 'Follower'}`),
    '',
    'node,host,zone',
    ...hosts.flatMap((host, id) => (id >= brokers.length || used.has(id) ? `${id},h${host},z${host % 3}` : [])),
  ].join('\n');
}
