/** Reads the product of a request, and declines one whose reads the model may not describe. */

import { DEFAULT_ORIGIN } from '../../src/catalog/products/likely-values.ts';
import { formatSettings } from '../../src/catalog/products/settings.ts';
import { omittedDefaults } from '../../src/deployment/deciding-settings.ts';
import { statedSettings, withoutSettings, withSettings } from '../../src/deployment/deployment.ts';
import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { requirePlainMembers } from '../../src/deployment/members.ts';
import { readDeployment } from '../../src/deployment/read.ts';
import { requireModeled } from '../../src/deployment/unmodeled-settings.ts';
import { analyzeGuarantees } from '../../src/engines/consistency/guarantees/analyze-guarantees.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { present } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { Adjustment, Adjustments, InputRule } from '../../src/kernel/input-rules.ts';
import { applyInputRules } from '../../src/kernel/input-rules.ts';
import { nameKey } from '../../src/kernel/names.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { configFrom } from './configuration.ts';
import { GENERIC_ARGUMENT_RULES } from './generic-arguments.ts';
import { type ConsistencyArguments, type ConsistencyRequest, REPLICAS_MAX } from './schema.ts';
import { CONSISTENCY_TOPICS, decidingFactOf, declineProduct, declineVariant, doubted } from './unmodeled-report.ts';

type Adjusted = Adjustment<ConsistencyRequest> | undefined;

export const CONSISTENCY_INPUT_RULES = [
  declineVariant,
  read,
  declineProduct,
  withholdAssumed,
  applyProductRules,
  useReadRouting,
  classifySettings,
  assumeReplicaReads,
  countLeader,
  ...GENERIC_ARGUMENT_RULES,
] satisfies InputRule<ConsistencyArguments>[];

function read(
  args: ConsistencyArguments,
  _: Budget,
  provided: readonly string[] = [],
): Adjustments<ConsistencyRequest> {
  const { system, settings, replicas, write_quorum: acks } = args;
  if (system === undefined) return undefined;
  const size = provided.includes('replicas') ? replicas : undefined;
  const readWith = (added: SettingValues) =>
    readDeployment({ system, settings: { ...settings, ...added }, node_count: size }, { sizeArgument: 'replicas' });
  const plain = readWith({});
  const name = plain.product?.writeQuorumSetting ?? '';
  const isSetting = acks !== undefined && name !== '' && plain.product?.stated[name]?.origin !== 'given';
  const { deployment, product, notes } = isSetting ? readWith({ [name]: acks }) : plain;
  return [
    {
      change: { product, replicas: deployment.nodes?.length ?? replicas },
      conditions: isSetting
        ? [text`Assumed: ${arg('write_quorum')} is the write concern ${name}: ${String(acks)}.`]
        : [],
    },
    // An outcome under an assumption could be the opposite of what the product does.
    ...present([...notes, product && flagInvalidTimers(product)]).map((note) => ({
      ...note,
      undecided: note.undecided && { reason: note.undecided.reason },
    })),
    product?.consistency && requirePlainMembers(deployment, 'the model of consistency'),
  ];
}

function applyProductRules(request: ConsistencyRequest): Adjustments<ConsistencyRequest> {
  let current = request;
  return request.product?.consistencyRules?.map((rule) => {
    const { product } = current;
    const made = product && rule({ ...current, ...product, stated: statedSettings(product) });
    if (product === undefined || made === undefined) return undefined;
    const { consumed = [], settings = {}, doubt, ...notes } = made;
    const change = { ...made.change, product: withSettings(withoutSettings(product, consumed), settings, 'implied') };
    current = { ...current, ...change };
    return { ...notes, change, ...(doubt && doubted(doubt)) };
  });
}

/** Without `replicas`, the size is the tool's default, which a product's own default may contradict. */
function withholdAssumed(request: ConsistencyRequest, _: Budget, provided: readonly string[] = []): Adjusted {
  const { product, required = [], replicas } = request;
  if (product === undefined || required.length === 0 || provided.includes('replicas')) return undefined;
  const verdictWith = (settings: SettingValues): string | undefined => {
    const changed = { ...request, product: withSettings(product, settings) };
    const found = attempt(() => analyzeGuarantees(configFrom(applyInputRules(changed, [applyProductRules]).input)));
    if (!found.ok) return undefined;
    return found.value.violates.some(({ model }) => required.includes(model)) ? 'is violated' : 'holds';
  };
  for (const { name, values } of omittedDefaults(product)) {
    const likely = values?.(replicas, product.values) ?? [];
    const hasOwnDefault = likely.some(
      ({ value, origin }) => origin === DEFAULT_ORIGIN && value === product.values[name],
    );
    const cases = likely.map(({ value }) => ({ [name]: value }));
    if (!hasOwnDefault || new Set(present(cases.map(verdictWith))).size < 2) continue;
    const results = cases.map((each) => `With ${formatSettings(each)}, the requirement ${verdictWith(each)}.`);
    return {
      remedy: text`Add ${name} to ${arg('settings')}.`,
      undecided: {
        reason: `The verdict depends on a missing setting. ${results.join(' ')}`,
        assumption: `there are ${replicas} replicas`,
      },
    };
  }
  return undefined;
}

function classifySettings(request: ConsistencyRequest): Adjusted {
  const { product } = request;
  if (product === undefined) return undefined;
  const classified = requireModeled(product, product.otherSettings, CONSISTENCY_TOPICS);
  return classified.undecided === undefined
    ? classified
    : { ...classified, conditions: [decidingFactOf(product, request)] };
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

function useReadRouting({ product, reads }: ConsistencyRequest): Adjusted {
  if (product?.isRoutedByClient !== true) return undefined;
  const entries = Object.entries(product.otherSettings);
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
      product: withoutSettings(
        product,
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
function countLeader({ product, replication = 'leaderless', reads, replicas }: ConsistencyRequest): Adjusted {
  const hasFollowerReads =
    reads === 'any' && (product === undefined ? replication !== 'leaderless' : product.isRoutedByClient === true);
  const needed = Math.max(hasFollowerReads ? 2 : 1, product?.minReplicas?.(product.values) ?? 1);
  if (needed <= replicas || needed > REPLICAS_MAX) return undefined;
  return {
    change: { replicas: needed },
    conditions: [
      text`Assumed: ${arg('replicas', needed)}, the fewest that the other arguments allow. The count includes the leader.`,
    ],
  };
}

function assumeReplicaReads({ product, replication, reads, latency }: ConsistencyRequest): Adjusted {
  const hasReadSetting = Object.keys(product?.stated ?? {}).some((name) => /read|consistency/i.test(name));
  if (latency?.lag_ms === undefined || reads !== undefined || hasReadSetting) return undefined;
  const hasLeader = replication === undefined ? product !== undefined : replication !== 'leaderless';
  return hasLeader
    ? {
        change: { reads: 'any' },
        conditions: [text`Assumed: replicas serve reads, because ${arg('latency.lag_ms')} is given.`],
      }
    : undefined;
}
