/**
 * The specification's invariants on the in-sync replicas (ISR): StrongIsr for the true ISR, and WeakIsr for each
 * leader's local view of it.
 */
import { invariantFrom, type SystemProperty } from '../transition-system.ts';
import { type KafkaView, logOf, presumesLeadership, replicaStateOf } from './kafka-isr-rules.ts';
import { endOffsetOf, hwOf, isrOf, quorumIndex, recordAt, replicaName } from './kafka-isr-state.ts';

type ViewOf = (words: Int32Array, at: number) => KafkaView;

export function kafkaProperties(viewOf: ViewOf, checksWeakIsr: boolean): readonly SystemProperty[] {
  const trueIsr = (view: KafkaView): number => isrOf(view.words[view.at + quorumIndex(view)] as number);
  const ownIsr = (view: KafkaView, leader: number): number => isrOf(replicaStateOf(view, leader));
  const weakIsr: SystemProperty = {
    name: 'WeakIsr',
    statement:
      'If a replica considers itself leader, every replica in its local ISR has all records below its high watermark.',
    ...isrInvariant(viewOf, ownIsr),
  };
  return [
    {
      name: 'StrongIsr',
      statement:
        'If a replica considers itself leader, every replica in the true ISR has all records below its high watermark.',
      ...isrInvariant(viewOf, trueIsr),
    },
    ...(checksWeakIsr ? [weakIsr] : []),
    {
      kind: 'sometimes',
      name: 'a record is committed',
      statement: 'A high watermark is above 0.',
      reached: (words, at) => {
        const view = viewOf(words, at);
        for (let replica = 0; replica < view.replicas; replica++)
          if (hwOf(replicaStateOf(view, replica)) > 0) return true;
        return false;
      },
    },
  ];
}

function isrInvariant(viewOf: ViewOf, isrFor: (view: KafkaView, leader: number) => number) {
  const fields = invariantFrom((words, at) => {
    const view = viewOf(words, at);
    for (let leader = 0; leader < view.replicas; leader++) {
      if (!presumesLeadership(view, leader)) continue;
      const missing = missingRecord(view, leader, isrFor(view, leader));
      if (missing !== undefined) return missing;
    }
    return undefined;
  });
  return { source: 'KafkaReplication.tla', ...fields };
}

function missingRecord(view: KafkaView, leader: number, isr: number): string | undefined {
  const log = logOf(view, leader);
  const hw = hwOf(replicaStateOf(view, leader));
  for (let replica = 0; replica < view.replicas && hw > 0; replica++) {
    if ((isr & (1 << replica)) === 0) continue;
    const other = logOf(view, replica);
    for (let offset = 0; offset < hw; offset++) {
      const isPresent = offset < endOffsetOf(log) && offset < endOffsetOf(other);
      if (isPresent && recordAt(log, offset) === recordAt(other, offset)) continue;
      return `${replicaName(leader)} has high watermark ${hw}, but in-sync replica ${replicaName(replica)} lacks its record at offset ${offset}`;
    }
  }
  return undefined;
}
