/** Input rules that withhold `holds` if it rests on the release or the size of a cluster, and nobody gave it. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import { productSlug } from '../../src/catalog/products/product-slug.ts';
import { absentSettings, isBefore, undecidedRemoval, withoutAbsent } from '../../src/catalog/products/releases.ts';
import { translateSettings } from '../../src/catalog/products/settings.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { nodesOfRequest } from './nodes.ts';
import { DEFAULT_NODE_COUNT } from './product-model.ts';
import { verdictWith } from './readings.ts';
import { hasRequirement } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';

type Adjusted = Adjustment<QuorumRequest> | undefined;

/** A setting that a later release removed may be left over from before an upgrade. */
export function requireRelease(request: QuorumRequest, budget: Budget): Adjusted {
  const { system = '', settings = {} } = request;
  const product = findProduct(system, 'replication');
  const removal = product && undecidedRemoval(product, settings);
  if (product === undefined || removal === undefined || !hasRequirement(request)) return undefined;
  const { release } = removal;
  const absent = absentSettings({ ...product, release }, settings);
  const later = verdictWith(request, { settings: withoutAbsent(product, settings, absent) }, budget);
  if (later === 'holds' || verdictWith(request, {}, budget) !== 'holds') return undefined;
  const names = formatList(absent.map(({ name }) => name));
  const earlier = product.versions.filter((each) => isBefore(each, release)).slice(-1);
  return {
    change: {},
    remedy: text`Name the release, as in ${arg('system', `${product.id} ${release}`)}.`,
    undecided: {
      reason: `The verdict depends on the release. ${product.title} ${release} removed ${names}, so the verdict for it is ${later ?? 'unknown'}.`,
      assumption: `the release is older than ${release}`,
    },
    otherReadings: [release, ...earlier].map((version) => ({
      meaning: `${product.title} ${version}`,
      change: {},
      addedSettings: { version },
    })),
  };
}

/** For a cluster that cannot exist, such as Kafka 4.0 with ZooKeeper. */
export function flagRemovedComponent({ system = '', nodes = [] }: QuorumRequest): Adjusted {
  const product = findProduct(system, 'replication');
  const words = [...productSlug(system).split('-'), ...nodes.map(({ role }) => role?.toLowerCase())];
  const removal = product?.releases?.find(
    ({ release, removesComponent: component }) =>
      component !== undefined && words.includes(component) && isBefore(product.release, release) === false,
  );
  if (product === undefined || removal === undefined) return undefined;
  return {
    change: {},
    remedy: 'Name the release that runs, or describe the cluster after its migration.',
    details: [`The changes of release ${removal.release} are described at ${removal.source}.`],
    undecided: {
      reason: `${product.title} ${removal.release} cannot use ${removal.removesComponent}, so there is no verdict.`,
    },
  };
}

/** With `failure_tolerance` or a replication factor instead of a size, the caller asks for the smallest cluster. */
export function requireSize(request: QuorumRequest, budget: Budget): Adjusted {
  const { system, failure_tolerance: failures, replication_factor: factor, membership_change: change } = request;
  const isSized = (failures ?? factor ?? change ?? nodesOfRequest(request)) !== undefined;
  const product = findProduct(system ?? '', 'replication');
  if (product === undefined || isSized || !hasRequirement(request)) return undefined;
  const given = translateSettings(product, request.settings ?? {});
  if (Object.keys(translateSettings(product, { replication_factor: 1 })).some((name) => name in given))
    return undefined;
  const smaller = DEFAULT_NODE_COUNT - 1;
  if (
    verdictWith(request, {}, budget) !== 'holds' ||
    verdictWith(request, { node_count: smaller }, budget) !== 'violated'
  )
    return undefined;
  return {
    change: {},
    remedy: text`Add ${arg('node_count')}.`,
    undecided: {
      reason: `The verdict depends on the number of nodes. With ${smaller}, the verdict is violated.`,
      assumption: `there are ${DEFAULT_NODE_COUNT} nodes`,
    },
    otherReadings: [DEFAULT_NODE_COUNT, smaller].map((count) => ({
      meaning: `${count} nodes`,
      change: { node_count: count },
    })),
  };
}
