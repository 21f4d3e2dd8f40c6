/**
 * The answer for a product or a decisive setting without a consistency model: documented behavior and the facts that
 * decide the answer. It states no computed outcome, not even a conditional one, because that can be the opposite of the
 * product's behavior.
 */

import { findBaseProduct } from '../../src/catalog/products/catalog.ts';
import type { Topic } from '../../src/catalog/products/configuration.ts';
import { outageTopics } from '../../src/catalog/products/decisive-settings.ts';
import { type DeployedProduct, productArguments, unconfigured } from '../../src/deployment/deployment.ts';
import { readBehaviorOf } from '../../src/deployment/guarantees.ts';
import { unmodeledName } from '../../src/deployment/read-product.ts';
import { decisiveAmong } from '../../src/deployment/unmodeled-settings.ts';
import { listSettings } from '../../src/deployment/wording.ts';
import { type Fact, withRelease } from '../../src/kernel/fact.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import { productConfig } from './configuration.ts';
import type { ConsistencyArguments, ConsistencyRequest } from './schema.ts';

type Mode = NonNullable<ConsistencyRequest['replication']>;

const REPLICA_READS =
  'Look up which node serves a read: a read on a replica can be stale, unless the commit or the read waits until that replica has applied the write.';

/** Each sentence is true of any product that replicates in this mode. */
const DECIDING_FACTS: Readonly<Record<Mode, string>> = {
  leaderless:
    'Look up whether this kind of read queries R replicas, and whether a write fails without W acknowledgments. R + W > N prevents stale reads only if both are true. Searches often read one replica, while indexes and views can lag.',
  asynchronous: REPLICA_READS,
  semi_synchronous: REPLICA_READS,
  synchronous:
    'Look up what a commit waits for: a read on a replica can be stale, unless the commit or the read waits until that replica has applied the write, not only logged it.',
  consensus:
    'Look up how it serves reads. A local read on a follower or a deposed leader can be stale, but a read that first waits for the commit index of a confirmed leader cannot.',
};

/** Declines a request. `reason` is a clause. */
export function doubted(reason: Text): Adjustment<object> {
  return { undecided: { reason: text`No guarantee was confirmed or refuted, because ${reason}.` } };
}

export function declineVariant(request: ConsistencyArguments): Adjustment<object> | undefined {
  const system = unmodeledName(request);
  if (system === undefined) return undefined;
  const base = findBaseProduct(system, 'replication');
  if (base?.consistency === undefined) return describeProduct(system, undefined, request);
  return {
    ...doubted(`${system} may replicate or route reads differently from plain ${base.title}`),
    remedy: decidingFactOf(unconfigured(base), request),
    nextSteps: [text`For plain ${base.title}, pass ${arg('system', base.id)}.`],
  };
}

export function declineProduct(request: ConsistencyArguments & ConsistencyRequest): Adjustment<object> | undefined {
  const { product } = request;
  if (product === undefined || product.consistency !== undefined) return undefined;
  const decisive = decisiveNames(product);
  const check =
    decisive.length === 0 ? undefined : `Check your value of ${listSettings(decisive)} in the product's documentation.`;
  const declined = describeProduct(product.title, documentedReads(product)?.text, request);
  return { ...declined, conditions: [check, ...(declined.conditions ?? [])] };
}

/** The fact that an unmodeled setting or variant of a modeled product may change. */
export function decidingFactOf(product: DeployedProduct, { replicas }: ConsistencyRequest): string {
  const { replication } = productConfig(product, replicas);
  return DECIDING_FACTS[replication === 'synchronous' ? 'asynchronous' : replication];
}

export function declinedFields({ product }: ConsistencyRequest) {
  const purpose = 'The outages that these settings survive';
  return {
    ...{ guarantees: [], guarantees_without_faults: [], violates: [], evidence: [], references: [] },
    ...(product && { premises: withRelease([documentedReads(product) ?? [], product.facts].flat(), product.versions) }),
    ...(product &&
      !product.consistency && {
        next_calls: [{ purpose, tool: 'analyze_quorum', arguments: productArguments(product) }],
      }),
  };
}

/** An unmodeled setting may void the documented behavior. */
function documentedReads(product: DeployedProduct): Fact | undefined {
  return decisiveNames(product).length > 0 ? undefined : readBehaviorOf(product);
}

export const CONSISTENCY_TOPICS: readonly Topic[] = [...outageTopics(true), 'reads'];

function decisiveNames(product: DeployedProduct): string[] {
  return decisiveAmong(product, product.otherSettings, CONSISTENCY_TOPICS).map(({ name }) => name);
}

function describeProduct(title: string, behavior: string | undefined, input: ConsistencyArguments): Adjustment<object> {
  const { read_quorum: reads, write_quorum: writes } = input;
  const ignored = (['settings', 'replication', 'reads', 'read_quorum', 'write_quorum'] as const).filter(
    (name) => input[name] !== undefined,
  );
  const mode = input.replication ?? (reads === undefined || writes === undefined ? 'asynchronous' : 'leaderless');
  return {
    undecided: { reason: `The consistency of ${title} is not modeled, so no guarantee was confirmed or refuted.` },
    remedy: behavior === undefined ? DECIDING_FACTS[mode] : undefined,
    conditions: [
      behavior === undefined ? undefined : `From the documentation of ${title}: ${behavior}`,
      ignored.length > 0
        ? text`${listText(ignored.map((name) => arg(name)))} had no effect on this answer.`
        : undefined,
    ],
    // The generic model may contradict a documented behavior.
    nextSteps:
      behavior === undefined
        ? [
            text`Describe the product's behavior with ${arg('replication')}, ${arg('reads')} or the quorums, and omit ${arg('system')}.`,
          ]
        : [],
  };
}
