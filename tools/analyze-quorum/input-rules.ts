/** Reads the deployment of a request, and adjusts the arguments whose intent is clear. */

import { findBaseProduct, findProduct } from '../../src/catalog/products/catalog.ts';
import type { Topic } from '../../src/catalog/products/configuration.ts';
import type { DecisiveSetting } from '../../src/catalog/products/decisive-settings.ts';
import { isModeled, omitSettings } from '../../src/catalog/products/settings.ts';
import type { Deployment } from '../../src/deployment/deployment.ts';
import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { DEFAULT_NODE_COUNT } from '../../src/deployment/members.ts';
import { parseSteps } from '../../src/deployment/plan/read-steps.ts';
import { readDeployment } from '../../src/deployment/read.ts';
import { unmodeledName } from '../../src/deployment/read-product.ts';
import { survivalVerdict, withholdAssumed } from '../../src/deployment/survival/assumed-values.ts';
import { declineUnmodeledChange } from '../../src/deployment/survival/product-change.ts';
import { usualSize } from '../../src/deployment/survival/product-model.ts';
import { topicsOf } from '../../src/deployment/survival/requirements.ts';
import { assumingVerdict } from '../../src/deployment/survival/verdict.ts';
import { splitTimers } from '../../src/deployment/timers.ts';
import { decisiveAmong, requireModeled, volatileSettingsOf } from '../../src/deployment/unmodeled-settings.ts';
import { describeVolatile, listSettings, unusedSettings } from '../../src/deployment/wording.ts';
import { changesMembers } from '../../src/engines/audit/plan/plan-model.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { attempt, fail } from '../../src/kernel/failure.ts';
import { type Adjustment, type Adjustments, applyInputRules, type InputRule } from '../../src/kernel/input-rules.ts';
import { arg, call, text } from '../../src/kernel/text.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import { failOnUnusedArgument, rejectContradictions } from './contradictions.ts';
import { NAME_RULES } from './informal-names.ts';
import { type QuorumArguments, type QuorumRequest, quorumRequestSchema } from './schema.ts';

type Adjusted = Adjustment<QuorumArguments> | undefined;

export const QUORUM_INPUT_RULES = [
  replaceUnmodeledProduct,
  moveConsistencyLevels,
  omitRedundantArguments,
  read,
  declineUnmodeledChange,
  restrictPlan,
  ...[rejectContradictions, ...NAME_RULES].map(unlessPlan),
  classifySettings,
  unlessPlan(withholdAssumed),
] satisfies InputRule<QuorumArguments>[];

/** A plan resolves its own names, and checks its own omitted settings. */
function unlessPlan(rule: InputRule<QuorumRequest>): InputRule<QuorumRequest> {
  return (request, ...rest) => (request.plan === undefined ? rule(request, ...rest) : undefined);
}

const PLAN_ARGUMENTS =
  /^(?:plan|system|product|settings|nodes|node_count|sites|zones|down|behind|survive|no_write_loss|include|time_limit_ms|response_format)$/;

function restrictPlan(request: QuorumRequest): Adjusted {
  const { plan, product } = request;
  if (plan === undefined) return undefined;
  const { enabledBy: flag } = product?.reconfiguration ?? {};
  if (product !== undefined && product.reconfiguration === undefined)
    return {
      undecided: {
        reason: `There is no verdict, because a plan for ${product.name} depends on its real placement and roles.`,
      },
      remedy: text`Pass the plan and the status output to ${call('audit_cluster')}, or check one state with ${arg('down')}.`,
    };
  const defaults: Readonly<Record<string, unknown>> = quorumRequestSchema.parse({});
  const [other] =
    Object.entries(request).find(([name, value]) => !PLAN_ARGUMENTS.test(name) && value !== defaults[name]) ?? [];
  if (other !== undefined)
    fail('input/conflict', {
      message: `plan and ${other} are both given`,
      path: other,
      expected: 'a plan with system, settings, the nodes, down, behind, survive and no_write_loss',
      nextStep: text`Omit ${arg(other)}. To require surviving one more failure, add ${arg('survive', ['node'])}.`,
    });
  if (flag === undefined || product?.values[flag] === true || !parseSteps(plan).some(changesMembers)) return undefined;
  return {
    undecided: {
      reason: `There is no verdict, because ${product?.title} changes its members at run time only with ${flag}=true.`,
    },
    remedy: 'Enable it, and pass it as a setting.',
  };
}

const MAJORITY_PROTOCOL = /^(?:raft|(?:multi.?)?paxos|zab|majority|generic)$/i;

/** Declines a product without a model, unless the request defines the quorums itself. */
function replaceUnmodeledProduct(request: QuorumArguments): Adjusted {
  const { settings = {}, nodes, sites, node_count: count, replication_factor: factor } = request;
  const system = MAJORITY_PROTOCOL.test(request.system ?? '') ? request.system : unmodeledName(request);
  if (system === undefined) return undefined;
  const hasQuorums = (request.reads ?? request.writes ?? request.construction) !== undefined;
  const isSelfContained = hasQuorums || request.fault_model !== 'crash' || request.durability !== undefined;
  if (!MAJORITY_PROTOCOL.test(system) && !isSelfContained) return declineProduct(system);
  const isSized =
    hasQuorums ||
    request.durability !== undefined ||
    (nodes ?? sites ?? count ?? factor ?? request.failure_tolerance ?? request.membership_change) !== undefined;
  const names = Object.keys(settings);
  if (names.length > 0)
    return {
      remedy: text`For the other arguments alone, repeat the call without ${arg('settings')}.`,
      undecided: { reason: `There is no verdict, because the model lacks ${listSettings(names)}.` },
    };
  const subject = isSelfContained
    ? `${system} is not modeled: the answer is for the other arguments alone.`
    : `${system} is analyzed as a majority quorum.`;
  return {
    change: {
      system: undefined,
      settings: undefined,
      ...(hasQuorums && { replication_factor: undefined }),
      ...(isSized ? {} : { node_count: DEFAULT_NODE_COUNT }),
    },
    conditions: [subject],
  };
}

/** States no outcome, because a majority is the wrong rule for many products. */
function declineProduct(system: string): Adjusted {
  const base = findBaseProduct(system, 'replication');
  const generic = text`For a majority, repeat the call without ${arg('system')} and ${arg('settings')}. Otherwise, add the rule as ${arg('reads')} and ${arg('writes')}, e.g. "n1 + n2" for either node or "n1 * n2" for both.`;
  return {
    undecided: { reason: `${system} is not modeled, so there is no verdict, and nothing was computed for it.` },
    remedy:
      base === undefined
        ? generic
        : text`If it replicates and fails over like plain ${base.title}, repeat the call with ${arg('system', base.id)}.`,
    conditions: [
      'Its manual must say how many replicas each item has, which members vote, how many replicas a read and a write need, and whether failover depends on a coordination service.',
    ],
    nextSteps: base && [generic],
  };
}

/** Accepts `reads: "QUORUM"` for a product that has consistency levels. */
function moveConsistencyLevels(request: QuorumArguments): Adjusted {
  const { reads, writes, settings } = request;
  const product = findProduct(request.system ?? '', 'replication');
  const levels = Object.entries({ read: reads, write: writes }).flatMap(([name, level]) =>
    level === undefined ? [] : [[name, level] as const],
  );
  const isLevel = ([name, level]: readonly [string, string]): boolean =>
    product !== undefined && isModeled(product, name) && settings?.[name] === undefined && /^[a-z_]+$/i.test(level);
  if (levels.length === 0 || !levels.every(isLevel)) return undefined;
  return {
    change: { reads: undefined, writes: undefined, settings: { ...settings, ...Object.fromEntries(levels) } },
  };
}

function omitRedundantArguments(request: QuorumArguments): Adjusted {
  const { system, nodes, sites, node_count: count, membership_change: change, replication_factor: factor } = request;
  const agreesWithNodes = ([site, size]: readonly [string, number]): boolean =>
    nodes?.filter(({ zone }) => zone === site).length === size;
  const reasons = {
    node_count:
      change !== undefined &&
      [change.from.length, change.to.length].includes(count ?? 0) &&
      text`${arg('membership_change')} lists the members`,
    sites: sites !== undefined && Object.entries(sites).every(agreesWithNodes) && 'the nodes have the same zones',
    construction:
      request.construction === 'majority' &&
      (system ?? factor) !== undefined &&
      text`${system ?? arg('replication_factor')} defines the quorums`,
  };
  const omitted = Object.entries(reasons).flatMap(([name, reason]) => (reason === false ? [] : [{ name, reason }]));
  if (omitted.length === 0) return undefined;
  return {
    change: Object.fromEntries(omitted.map(({ name }) => [name, undefined])),
    ignored: omitted.map(({ name, reason }) => ({ what: text`${arg(name)} had no effect`, harmlessBecause: reason })),
  };
}

function read(args: QuorumArguments, budget: Budget): Adjustments<QuorumRequest> {
  const { system, settings, down = [], behind = [] } = args;
  if (system === undefined && settings !== undefined) failOnUnusedArgument('settings', arg('system'));
  const verdictOf = (deployment: Deployment): VerdictStatus | undefined => {
    const named = attempt(() => applyInputRules<QuorumRequest>({ ...args, ...deployment }, NAME_RULES).input);
    return named.ok ? survivalVerdict(named.value, budget) : undefined;
  };
  const { deployment, notes } = readDeployment(args, {
    sizeArgument: 'node_count',
    named: [...down, ...behind],
    usualSize: usualSize(args),
    keepsLayout: (args.membership_change ?? args.plan) !== undefined,
    verdictOf,
  });
  return [{ change: deployment }, ...notes, deployment.product && flagInvalidTimers(deployment.product)];
}

function classifySettings(request: QuorumRequest, budget: Budget): Adjustments<QuorumRequest> {
  const { product } = request;
  if (product === undefined) return undefined;
  const decide = (topics: readonly Topic[]): DecisiveSetting[] => decisiveAmong(product, product.otherSettings, topics);
  const topics = topicsOf(request);
  const decisive = decide(topics);
  // A setting such as fsync=off only weakens durability, so it cannot remove a violation.
  const isViolatedAnyway =
    decisive.length > 0 &&
    decisive.every(({ topic }) => topic === 'durability') &&
    request.plan === undefined &&
    assumingVerdict(request, budget) === 'violated';
  if (decisive.length > 0 && !isViolatedAnyway) return [requireModeled(product, product.otherSettings, topics)];
  const weakening = decisive.map(({ name }) => name);
  const volatile = volatileSettingsOf(product).filter((name) => !weakening.includes(name));
  // These settings decide which nodes are voters, but not what an outage of given voters does.
  const cleanup = decide(['voter cleanup']).flatMap(({ name, topic }) => (topic === 'voter cleanup' ? name : []));
  // The timers bound the pauses of a plan.
  const hasSteps = (request.plan ?? request.membership_change) !== undefined;
  const timers = hasSteps ? Object.keys(splitTimers(product.detector, product.otherSettings).timers) : [];
  const harmless = Object.keys(omitSettings(product.otherSettings, [...weakening, ...volatile, ...cleanup, ...timers]));
  return [
    {
      conditions: [
        cleanup.length === 0
          ? undefined
          : `The removal of dead voters (${listSettings(cleanup)}) is not modeled. A dead node counts toward the majority until it is removed, and the answer takes the given nodes as all the voters.`,
        describeVolatile(volatile),
      ],
      ignored: [
        ...unusedSettings(harmless),
        isViolatedAnyway
          ? {
              what: `The model lacks ${listSettings(weakening)}`,
              harmlessBecause: 'weaker durability cannot remove a violation',
            }
          : undefined,
      ],
    },
  ];
}
