/** Adjusts requests about products and settings that have no consistency model. */

import { findProduct, managersOf, resolveProduct, settingsOf } from '../../src/catalog/products/catalog.ts';
import { isModeled, omitSettings, splitSettings, translateSettings } from '../../src/catalog/products/settings.ts';
import { moveVersionToName } from '../../src/catalog/products/settings-version.ts';
import { findSetting } from '../../src/engines/protocols/settings.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { nameKey } from '../../src/kernel/names.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { formatSettings } from '../analyze-quorum/alternatives.ts';
import { useMemberCount } from '../analyze-quorum/member-list.ts';
import { DEFAULT_NODE_COUNT } from '../analyze-quorum/product-model.ts';
import { normalizeProduct } from '../analyze-quorum/product-rules.ts';
import { omitUnused } from '../analyze-quorum/unmodeled-settings.ts';
import { QUORUM_SIZE_RULES, useReadRepairOption, useSerialConsistency } from './cassandra-rules.ts';
import { withDoubt } from './doubts.ts';
import { GENERIC_ARGUMENT_RULES } from './generic-arguments.ts';
import { type ConsistencyRequest, REPLICAS_MAX } from './schema.ts';
import { decidingFactOf, decisiveSettingsOf, lacksConsistencyModel } from './unmodeled-report.ts';

type Rule = InputRule<ConsistencyRequest>;
type Adjusted = Adjustment<ConsistencyRequest> | undefined;

/** These rules consume settings that the product's model lacks, so they precede the check for unmodeled ones. */
const SETTING_RULES: readonly Rule[] = [
  useProductOfSettings,
  moveVersion,
  // The write concern precedes the defaults of an older version, which would contradict it.
  useWriteConcern,
  completeProduct,
  useSerialConsistency,
  useReadRepairOption,
  useReadRouting,
  countMembers,
  omitUnusedSettings,
];

const MODEL_RULES: readonly Rule[] = [
  ...QUORUM_SIZE_RULES,
  flagKubernetesCaches,
  distinguishCoreNats,
  useStreamReplicas,
  assumeReplicaReads,
  countLeader,
  ...GENERIC_ARGUMENT_RULES,
];

/** A report without a model does not depend on the other arguments, so they need no adjustment. */
export const CONSISTENCY_INPUT_RULES = [...SETTING_RULES, ...skipWhen(lacksConsistencyModel, MODEL_RULES)];

function skipWhen(isSkipped: (request: ConsistencyRequest) => boolean, rules: readonly Rule[]): Rule[] {
  return rules.map((rule) => (request, budget) => (isSkipped(request) ? undefined : rule(request, budget)));
}

function moveVersion(request: ConsistencyRequest): Adjusted {
  const change = moveVersionToName(request);
  return change && { change };
}

function completeProduct(request: ConsistencyRequest): Adjusted {
  const adjusted = normalizeProduct(request);
  const base = findProduct(request.system ?? '', 'replication');
  if (adjusted?.undecided === undefined || base === undefined) return adjusted;
  return withDoubt(request, `${request.system} may replicate or route reads differently from plain ${base.title}`, {
    ...adjusted,
    remedy: base.consistency && decidingFactOf(base, { ...request, ...adjusted.change }),
    nextSteps: [text`For plain ${base.title}, pass ${arg('system', base.id)}.`],
  });
}

/** Decisive settings stay in the request, where they select the report without an outcome. */
function omitUnusedSettings(request: ConsistencyRequest): Adjusted {
  const product = findProduct(request.system ?? '', 'replication');
  const others = omitSettings(request.settings ?? {}, decisiveSettingsOf(request));
  return product && omitUnused(request, splitSettings(product, others).unmodeled);
}

/** The schema's default cannot be told from the same given value, so a member list replaces both. */
function countMembers(request: ConsistencyRequest): Adjusted {
  const size = request.replicas === DEFAULT_NODE_COUNT ? undefined : request.replicas;
  const adjusted = useMemberCount(request, { field: 'replicas', size, max: REPLICAS_MAX });
  if (adjusted?.undecided === undefined) return adjusted;
  return withDoubt(request, text`${arg('replicas', size)} contradicts the number of members in the settings`, adjusted);
}

/** The users of a cluster manager often name only the database. */
function useProductOfSettings({ system = '', settings = {} }: ConsistencyRequest): Adjusted {
  const named = findProduct(system, 'replication');
  if (named === undefined) return undefined;
  for (const id of managersOf(named.id)) {
    const layer = resolveProduct(id, 'replication');
    const name = Object.keys(settings).find((each) => !isModeled(named, each) && findSetting(layer.settings, each));
    if (name !== undefined)
      return { change: { system: id }, conditions: [`Assumed: ${layer.title}, which has the setting ${name}.`] };
  }
  return undefined;
}

/** Client and proxy options that choose the node for reads, such as Lettuce's `ReadFrom` or libpq's `target_session_attrs`. */
const READ_ROUTING =
  /^(?:reads?(?:from\w*|mode|policy|preference|routing|target|replicas?)|scalereads|targetsessionattrs)$/;
/** These only permit reads on a replica, so a routing option overrides them. */
const READ_PERMISSION = /^(?:readonly|hotstandby)$/;
/** Such a flag has the opposite meaning of `read_from_replicas`. */
const LEADER_FLAG = /^reads?from(?:master|primary|leader)/;
const LEADER_ONLY = /^(?:(?:master|primary|leader|upstream|source|writer)(?:preferred|only)?|readwrite)$/;
const DISABLED = /^(?:false|no|off|0)$/;
const FOLLOWERS_ONLY = /^(?:(?:any|prefer)?(?:replica|slave|secondary|standby)s?(?:preferred|only)?|readonly)$/;

function useReadRouting({ system = '', settings = {}, reads }: ConsistencyRequest): Adjusted {
  const product = findProduct(system, 'replication');
  if (product?.isRoutedByClient !== true) return undefined;
  const entries = Object.entries(settings);
  const named = (pattern: RegExp) => entries.filter(([name]) => pattern.test(nameKey(name)));
  const routing = named(READ_ROUTING).length > 0 ? named(READ_ROUTING) : named(READ_PERMISSION);
  if (routing.length === 0) return undefined;
  // One option that sends reads to a replica makes stale reads possible.
  const implied = routing.every(readsOnlyLeader) ? 'leader' : 'any';
  if (reads !== undefined && reads !== implied) return undefined;
  return {
    change: {
      reads: implied,
      readsSkipLeader: routing.every(([, value]) => FOLLOWERS_ONLY.test(nameKey(String(value)))),
      settings: omitSettings(
        settings,
        [...routing, ...named(READ_PERMISSION)].map(([name]) => name),
      ),
    },
    conditions: [text`Assumed: ${formatSettings(Object.fromEntries(routing))} means ${arg('reads', implied)}.`],
  };
}

function readsOnlyLeader([name, value]: readonly [string, unknown]): boolean {
  const option = nameKey(String(value));
  return LEADER_FLAG.test(nameKey(name)) ? !DISABLED.test(option) : DISABLED.test(option) || LEADER_ONLY.test(option);
}

/** Users of a primary with read replicas often count only the latter, which would overstate the guarantees. */
function countLeader({ system, settings, replication = 'leaderless', reads, replicas }: ConsistencyRequest): Adjusted {
  const product = findProduct(system ?? '', 'replication');
  const hasFollowerReads =
    reads === 'any' && (system === undefined ? replication !== 'leaderless' : product?.isRoutedByClient === true);
  const needed = Math.max(hasFollowerReads ? 2 : 1, product?.minReplicas?.(settingsOf(product, settings)) ?? 1);
  if (needed <= replicas || needed > REPLICAS_MAX) return undefined;
  return {
    change: { replicas: needed },
    conditions: [
      text`Assumed: ${arg('replicas', needed)}, the fewest that the other arguments allow. The count includes the leader.`,
    ],
  };
}

function flagKubernetesCaches(request: ConsistencyRequest): Adjusted {
  const { system = '' } = request;
  if (findProduct(system, 'replication')?.id !== 'etcd' || /etcd/i.test(system)) return undefined;
  const remedy = text`For reads that bypass those caches, pass ${arg('system', 'etcd')}.`;
  return withDoubt(request, 'the caches of Kubernetes are not modeled', { change: {}, remedy });
}

function distinguishCoreNats({ system = '', settings = {} }: ConsistencyRequest): Adjusted {
  const namesJetStream = /stream|kv/i.test(system) || Object.keys(settings).length > 0;
  if (findProduct(system, 'replication')?.id !== 'nats' || namesJetStream) return undefined;
  return {
    change: {},
    conditions: ['Core NATS is not modeled: this answer is about reads from a JetStream stream or key-value bucket.'],
  };
}

function useStreamReplicas({ system = '', settings = {}, replicas }: ConsistencyRequest): Adjusted {
  const product = findProduct(system, 'replication');
  if (product?.id !== 'nats') return undefined;
  const { num_replicas: given, ...others } = translateSettings(product, settings);
  if (given === undefined) return undefined;
  const count = Number(settingsOf(product, settings).num_replicas);
  return {
    change: { replicas: count, settings: others },
    facts: count === replicas ? [] : [`num_replicas is ${count}.`],
  };
}

function useWriteConcern({ system = '', settings = {}, write_quorum: count }: ConsistencyRequest): Adjusted {
  const hasWriteConcern = Object.keys(settings).some((name) => /^w$|writeconcern/i.test(name));
  if (count === undefined || hasWriteConcern || findProduct(system, 'replication')?.id !== 'mongodb') return undefined;
  return {
    change: { settings: { ...settings, w: count } },
    conditions: [text`Assumed: ${arg('write_quorum')} is the write concern w: ${count}.`],
  };
}

function assumeReplicaReads({ system, settings = {}, replication, reads, latency }: ConsistencyRequest): Adjusted {
  const hasReadSetting = Object.keys(settings).some((name) => /read|consistency/i.test(name));
  if (latency?.lag_ms === undefined || reads !== undefined || hasReadSetting) return undefined;
  const hasLeader = replication === undefined ? system !== undefined : replication !== 'leaderless';
  return hasLeader
    ? {
        change: { reads: 'any' },
        conditions: [text`Assumed: replicas serve reads, because ${arg('latency.lag_ms')} is given.`],
      }
    : undefined;
}
