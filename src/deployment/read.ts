/**
 * Reads the arguments of any tool into a deployment. Where they have several meanings, the answer is for the first,
 * and has a verdict only if the others have the same.
 */

import { nodesAtSites } from '../catalog/products/nodes-at-sites.ts';
import { productSlug } from '../catalog/products/product-slug.ts';
import { isBefore } from '../catalog/products/releases.ts';
import { findRole, roleNames } from '../catalog/products/roles.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { present } from '../kernel/answer.ts';
import { isMisspelling } from '../kernel/closest-name.ts';
import { fail, renderReceived } from '../kernel/failure.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { arg, text } from '../kernel/text.ts';
import { type Assumption, completeLayout, type ReadContext } from './complete-layout.ts';
import type { DeployedProduct, Deployment, Layout } from './deployment.ts';
import { flagOtherMemberCount, useMemberList } from './member-list.ts';
import { isWitness } from './members.ts';
import { readProduct } from './read-product.ts';
import { listNames } from './wording.ts';

export interface DeploymentArguments extends Layout {
  readonly system?: string | undefined;
  readonly settings?: SettingValues | undefined;
}

export interface DeploymentReading {
  readonly deployment: Deployment;
  /** The product before its layout rules, from which `completeLayout` can build a cluster of another size. */
  readonly product: DeployedProduct | undefined;
  readonly notes: readonly Adjustment<object>[];
}

export function readDeployment(args: DeploymentArguments, context: ReadContext): DeploymentReading {
  const { system, settings, nodes, sites, node_count: count, zones, replication_factor: factor } = args;
  const layout = { nodes, sites, node_count: count, zones, replication_factor: factor };
  rejectConflictingSizes(layout, context.sizeArgument);
  const read = system === undefined ? undefined : readProduct({ system, settings, replication_factor: factor });
  const product = read?.product;
  const listed = context.keepsLayout ? undefined : useMemberList({ ...layout, product }, context);
  const described: Deployment = { ...layout, product, ...listed?.change };
  const { deployment: complete, assumptions } = completeLayout(described, context);
  const { change, ...miscounted } = flagOtherMemberCount(complete, context) ?? {};
  const deployment = { ...complete, ...change };
  const { verdictOf } = context;
  const notes = present([
    ...(read?.notes ?? []),
    listed && { ...listed, change: {} },
    flagRemovedComponent(deployment),
    declineRoles(deployment),
    miscounted,
  ]);
  const isDeclined = notes.some(({ undecided }) => undecided !== undefined && undecided.assumption === undefined);
  const noteOf = ({ readings, ifOpen, ...note }: Assumption): Adjustment<object> =>
    (readings.length > 1 ? ifOpen?.(readings.map((reading) => verdictOf?.(reading(deployment)))) : undefined) ?? note;
  return {
    deployment,
    product: described.product,
    notes: verdictOf === undefined || isDeclined ? notes : [...notes, ...assumptions.map(noteOf)],
  };
}

function rejectConflictingSizes({ nodes, node_count: count, sites }: Layout, path: string): void {
  if (nodes !== undefined && sites !== undefined)
    fail('input/conflict', {
      message: 'nodes and sites both define the nodes',
      path: 'sites',
      expected: 'one of the two',
      nextStep: text`Remove ${arg('sites')}, and set a zone on each node.`,
    });
  nodesAtSites(sites, count, path);
  if (nodes === undefined || count === undefined || nodes.length === count) return;
  fail('input/conflict', {
    message: `node_count is ${count}, but ${nodes.length} nodes are listed`,
    path: 'node_count',
    received: renderReceived(count),
    expected: String(nodes.length),
    nextStep: text`Set either ${arg('nodes')} or ${arg('node_count')}, not both.`,
  });
}

/** For a cluster that cannot exist, such as Kafka 4.0 with ZooKeeper. */
function flagRemovedComponent({ product, nodes = [] }: Deployment): Adjustment<object> | undefined {
  if (product === undefined) return undefined;
  const words = [...productSlug(product.name).split('-'), ...nodes.map(({ role }) => role?.toLowerCase())];
  const removal = product.releases?.find(
    ({ release, removesComponent: component }) =>
      component !== undefined && words.includes(component) && isBefore(product.release, release) === false,
  );
  if (removal === undefined) return undefined;
  return {
    remedy: 'Name the release that runs, or describe the cluster after its migration.',
    details: [`The changes of release ${removal.release} are described at ${removal.source}.`],
    undecided: {
      reason: `${product.title} ${removal.release} cannot use ${removal.removesComponent}, so there is no verdict.`,
    },
  };
}

function declineRoles({ product, nodes = [] }: Deployment): Adjustment<object> | undefined {
  const isUnknown = (role: string): boolean =>
    findRole(role, product ?? {}) === undefined && !isMisspelling(role, roleNames(product ?? {}));
  const unknown = [...new Set(present(nodes.map(({ role }) => role)))].filter(isUnknown).map((role) => `"${role}"`);
  if (unknown.length > 0)
    return {
      remedy:
        'Omit such nodes if they are not members, and use the role witness for a voter without data or learner for a member without a vote.',
      undecided: { reason: `The role ${listNames(unknown, 'or')} is not modeled, so there is no verdict.` },
    };
  const witnesses = nodes.filter(isWitness).map(({ id }) => id);
  if (product === undefined || product.witness !== undefined || witnesses.length === 0) return undefined;
  return {
    remedy: `If ${listNames(witnesses)} ${witnesses.length === 1 ? 'holds' : 'hold'} data too, repeat the call without that role.`,
    undecided: {
      reason: `The model of ${product.title} has no witnesses (voters without data), so there is no verdict.`,
    },
  };
}
