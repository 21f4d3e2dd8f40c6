/** The ZooKeeper Java client, whose messages appear in the logs of Kafka, HBase, Hadoop and others. */
import type { Product } from '../product.ts';

export const zookeeperClient: Product = {
  title: 'ZooKeeper clients',
  log: {
    rows: [
      [
        'dcs_unreachable',
        'Client session timed out, have not heard from server in {durationMs}ms',
        { kind: 'timeout' },
      ],
      ['dcs_unreachable', 'Session …for server {peer}, …socket connection'],
      ['dcs_unreachable', 'Unable to read additional data from server'],
      ['lease_lost', 'Unable to reconnect to ZooKeeper service, session …has expired', { kind: 'session_expired' }],
      ['lease_lost', 'KeeperErrorCode = Session expired', { kind: 'session_expired' }],
    ],
  },
};
