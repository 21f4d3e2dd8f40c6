/** Decides whether the runbooks of a product cover a request. */

import { findProduct, productById, substitutionNote } from '../../src/catalog/products/catalog.ts';
import type { RunbookScope, Symptom } from '../../src/catalog/products/runbook-scope.ts';
import type { PlanRequest } from '../../src/engines/recovery/plan-recovery.ts';
import type { Scenario } from '../../src/engines/recovery/scenarios.ts';
import { withoutNegatedClauses } from '../../src/kernel/negation.ts';
import { slugify } from '../../src/kernel/slugify.ts';

type Request = Pick<PlanRequest, 'system' | 'deployment'>;

export function runbookScopeOf(system: string): RunbookScope {
  const id = findProduct(system, 'recovery')?.id;
  return (id === undefined ? undefined : productById(id).runbookScope) ?? {};
}

export function isExcluded({ system, deployment = '' }: Request): boolean {
  return runbookScopeOf(system).excludes?.test(slugify(`${system} ${deployment}`)) === true;
}

const MANAGED_SERVICE =
  /\b(?:^atlas|mongo(?:db)?-(?:on-)?atlas|aurora|rds|msk|elasticache|memorydb|memorystore|documentdb|cloud-?sql|alloydb|aiven|cloudamqp|hcp|amazon-(?:mq|opensearch|elasticsearch)|azure-(?:database|cache)|(?:clickhouse|confluent|elastic|redis|cockroachdb|tidb)-cloud(?!-on))\b/;

export function isManagedService({ system, deployment = '' }: Request): boolean {
  const text = slugify(`${system} ${deployment}`);
  return /^(?:kubernetes-|k8s-|etcd-)*(?:on-)?(?:eks|gke|aks)\b/.test(text) || MANAGED_SERVICE.test(text);
}

/** Problems of any product that neither a failover nor a rebuilt node solves. */
const UNCOVERED: readonly Symptom[] = [
  { keywords: ['cert expir', 'oom', 'out-of-memory', 'outofmemory'] },
  { keywords: ['flushall', 'flushdb', 'delet key', 'delet table', 'drop table', 'drop collection', 'delet topic'] },
  { keywords: ['restore snapshot', 'restore backup', 'point-in-time', 'pitr'] },
];

/** The first match wins. An exact name of a scenario or failure mode is not searched for keywords. */
export function findSymptom(system: string, slug: string, isName: boolean): Symptom | undefined {
  const matches = (terms: string): boolean => terms.split(' ').every((term) => `-${slug}-`.includes(`-${term}`));
  return [...(runbookScopeOf(system).symptoms ?? []), ...UNCOVERED].find(({ keywords, failureMode, conclusive }) =>
    isName ? failureMode === slug : conclusive?.test(slug) || keywords.some(matches),
  );
}

const STANDALONE = /\bstand-?alone\b(?!-(?:cluster|ha)\b)/;
const UNREPLICATED = /\b(?:non|un)-?(?:replicated|clustered)\b/;

/** Excludes "one node per zone", and the end of a version, as in "Redis 7.1 server". */
const ONE_NODE = /\b(?:single|one|(?<!\d-)1)-?(?:node|instance|server|broker|member)\b(?!-(?:per|in-each)\b)/;

/** In a description, "one node" alone usually counts the failed nodes. */
const ONE_NODE_DEPLOYMENT = new RegExp(`${ONE_NODE.source}-(?:deployment|setup|install\\w*|cluster(?!-wide))\\b`);

export function describesSingleNode(system: string, deployment: string, scenario: string): boolean {
  const name = slugify(`${system} ${deployment}`);
  const affirmed = slugify(withoutNegatedClauses(`${system} ${deployment}`));
  const description = slugify(scenario);
  // A cluster member that "runs standalone" has lost its membership, and still has peers.
  const isStandalone = /^(?:an?-|the-|my-|our-)?stand-?alone\b|\bon-(?:an?-)?stand-?alone\b/.test(description);
  return (
    slugify(deployment) === 'single' ||
    UNREPLICATED.test(name) ||
    STANDALONE.test(affirmed) ||
    ONE_NODE.test(affirmed) ||
    isStandalone ||
    ONE_NODE_DEPLOYMENT.test(description)
  );
}

export function hasSingleNodeRunbook(system: string, scenario: Scenario): boolean {
  const id = findProduct(system, 'recovery')?.id;
  if (id === undefined) return false;
  // A plain database resolves to the runbooks of its cluster manager, which a single server does not run.
  const lacksManager = productById(id).manages !== undefined && substitutionNote(system, 'recovery') !== '';
  const { withoutPeers = ['disk-full'] } = runbookScopeOf(system);
  return withoutPeers.includes(scenario) && (scenario === 'disk-full' || !lacksManager);
}

const COMMON_PRECONDITIONS: RunbookScope['preconditions'] = {
  'quorum-lost': 'The lost nodes are down. If they run, use scenario partition or addresses-changed.',
  'all-down': 'A node has intact data. Otherwise restore a backup.',
  'split-brain': 'Both sides have accepted writes. Otherwise use scenario partition, which needs no rebuild.',
  'leader-corrupted': 'Another node has an undamaged copy. Otherwise run no step, and restore a backup.',
  'replica-diverged': 'Another node has a healthy copy, and the replica does not merely lag (scenario node-slow).',
};

export function scenarioPreconditions(system: string, scenario: Scenario): string[] {
  return [COMMON_PRECONDITIONS, runbookScopeOf(system).preconditions].flatMap((table) => table?.[scenario] ?? []);
}

/** Links the closest page that the catalog cites, because it stores no other URLs. */
export function manualSentence(system: string, scenario?: Scenario): string {
  const recovery = findProduct(system, 'recovery');
  const product = recovery ?? findProduct(system, 'replication');
  const runbook = recovery?.runbooks.find((each) => each.scenario === scenario) ?? recovery?.runbooks[0];
  const url = recovery?.sources[runbook?.sources[0] ?? '']?.url ?? findProduct(system, 'replication')?.facts[0]?.url;
  return url === undefined || product?.id === 'generic'
    ? 'Follow its manual.'
    : `See the manual of ${product?.title} (${url}).`;
}
