/**
 * Input rules that translate generic arguments into the settings of a named product. A generic argument never overrides
 * those settings, because the result would attribute to the product the guarantees of a mode that it lacks.
 */

import { formatSettings } from '../../src/catalog/products/settings.ts';
import { changesOf } from '../../src/deployment/consistency-remedy.ts';
import { type DeployedProduct, withSettings } from '../../src/deployment/deployment.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { arg, listText, text } from '../../src/kernel/text.ts';
import { configFrom, productConfig } from './configuration.ts';
import type { ConsistencyRequest } from './schema.ts';
import { doubted } from './unmodeled-report.ts';

type Product = DeployedProduct;
type Adjusted = Adjustment<ConsistencyRequest> | undefined;

export const GENERIC_ARGUMENT_RULES = [
  translateReplication,
  translateReads,
  flagUnsupportedSessions,
  flagUnsupportedVersions,
].map(
  (rule): InputRule<ConsistencyRequest> =>
    (request) =>
      request.product && rule(request, request.product),
);

const MODE_ARGUMENTS = ['read_quorum', 'write_quorum', 'reads', 'read_repair', 'sloppy_quorum'] as const;

function translateReplication(request: ConsistencyRequest, product: Product): Adjusted {
  const { write_quorum: acks = 1 } = request;
  const own = productConfig(product, request.replicas).replication;
  const replication = request.replication ?? (own === 'asynchronous' && acks > 1 ? 'semi_synchronous' : own);
  if (replication === own) return undefined;
  const implied = product.replicationModes?.[replication];
  const isTranslated = implied !== undefined && areOmitted(implied, product);
  const change = {
    replication: undefined,
    ...(isTranslated && { product: withSettings(product, implied, 'implied') }),
  };
  // Arguments that were valid only for the replaced mode are dropped with it.
  const dependent = MODE_ARGUMENTS.filter((name) => {
    const others = Object.fromEntries(MODE_ARGUMENTS.map((each) => [each, each === name ? request[each] : undefined]));
    return request[name] !== undefined && !attempt(() => configFrom({ ...request, ...change, ...others })).ok;
  });
  const ignored = [...(isTranslated || request.replication === undefined ? [] : ['replication']), ...dependent];
  return {
    change: { ...change, ...Object.fromEntries(dependent.map((name) => [name, undefined])) },
    conditions: [
      isTranslated
        ? `Assumed: ${replication} replication means ${formatSettings(product.nativeSettings?.(implied) ?? implied)}.`
        : undefined,
      ignored.length > 0
        ? text`${listText(ignored.map((name) => arg(name)))} had no effect: the settings of ${product.title} decide how it replicates.`
        : undefined,
    ],
  };
}

function translateReads(request: ConsistencyRequest, product: Product): Adjusted {
  const { reads, replicas } = request;
  const own = productConfig(product, request.replicas);
  if (reads === undefined || own.replication === 'leaderless' || reads === own.reads) return undefined;
  const ignored = {
    change: { reads: undefined },
    conditions: [text`${arg('reads')} had no effect: the settings of ${product.title} decide how it serves reads.`],
  };
  // A client can always connect to the leader, which then still applies the product's own checks.
  if (reads === 'leader') return own.reads === 'any' ? undefined : ignored;
  const current = product.values;
  const matching = changesOf(product, current, replicas).filter((changes) => {
    const config = attempt(() => product.consistency?.({ ...current, ...changes }, replicas));
    return Object.keys(changes).length === 1 && config.ok && config.value?.reads === reads;
  });
  if (matching.length === 0 && reads === 'any') return undefined;
  const implied = matching.find((changes) => areOmitted(changes, product));
  if (implied === undefined) return ignored;
  const change = { reads: undefined, product: withSettings(product, implied, 'implied') };
  // The caller may mean a default read through any member, which has the opposite answer.
  if (reads === 'any' && product.forwardsReads === true) {
    const reason = `with default reads, a follower of ${product.title} consults the leader, so its own lag causes no stale read. Local reads (${formatSettings(implied)}) can be stale`;
    return doubted(reason);
  }
  return { change, conditions: [text`Assumed: ${arg('reads', reads)} means ${formatSettings(implied)}.`] };
}

function flagUnsupportedSessions(request: ConsistencyRequest, product: Product): Adjusted {
  const own = productConfig(product, request.replicas);
  const { reads, stickySessions } = configFrom(request);
  if (reads === 'any' && stickySessions && own.stickySessions !== true) {
    const reason = `with these settings, nothing in ${product.title} makes a session wait for its own writes. Pinning it to a replica does not do that`;
    const remedy = text`Check whether the application reads from a node that has applied those writes. For the guarantees without that, omit ${arg('sticky_sessions')}.`;
    return { ...doubted(reason), remedy };
  }
  return undefined;
}

function flagUnsupportedVersions(request: ConsistencyRequest, product: Product): Adjusted {
  const { replication, versions } = configFrom(request);
  if (
    replication !== 'leaderless' ||
    versions !== 'quorum' ||
    productConfig(product, request.replicas).versions === 'quorum'
  )
    return undefined;
  const reason = text`with these settings, ${product.title} orders writes by timestamp, so ${arg('versions', 'quorum')} does not describe it`;
  return doubted(reason);
}

function areOmitted(implied: SettingValues, { stated }: Product): boolean {
  return Object.keys(implied).every((name) => !(name in stated));
}
