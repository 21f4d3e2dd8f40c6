/** A question about consistency is about one JetStream stream, whose replicas are N. */
import type { ConsistencyRule } from '../consistency-rule.ts';

export const consistencyRules: readonly ConsistencyRule[] = [
  ({ name, stated, otherSettings }) =>
    /stream|kv/i.test(name) || Object.keys({ ...stated, ...otherSettings }).length > 0
      ? undefined
      : {
          conditions: [
            'Core NATS is not modeled: this answer is about reads from a JetStream stream or key-value bucket.',
          ],
        },
  ({ stated: { num_replicas: count }, replicas }) =>
    count === undefined
      ? { conditions: replicas === 1 ? [] : [`Assumed: num_replicas=${replicas}, although the default is 1.`] }
      : {
          consumed: ['num_replicas'],
          change: { replicas: Number(count) },
          facts: count === replicas ? [] : [`num_replicas is ${count}.`],
        },
];
