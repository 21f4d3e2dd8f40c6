/** The field `deployment` of a result, which shows how the arguments were read. */

import { dataHolders } from '../catalog/products/voting.ts';
import { defined } from '../kernel/defined.ts';
import { attempt } from '../kernel/failure.ts';
import type { DeploymentReport } from '../runtime/schemas/system.ts';
import type { Deployment, Origin } from './deployment.ts';
import { DEFAULT_NODE_COUNT, membersOf, numberedNodes } from './members.ts';
import { timerValues } from './timers.ts';

const ORIGINS: Readonly<Record<Exclude<Origin, 'given'>, string>> = {
  implied: 'implied by the name or the members',
  release: 'the default of the release',
};

/** `size` applies if the layout has none. `tuned` replaces the product's timers. */
export function deploymentReport(
  deployment: Deployment,
  size?: number,
  tuned?: Record<string, number>,
): DeploymentReport {
  const { product } = deployment;
  if (product === undefined) return undefined;
  const members = membersOf(deployment, numberedNodes(size ?? DEFAULT_NODE_COUNT));
  const notGiven = Object.entries(product.stated).flatMap(([name, { value, origin }]) =>
    origin === 'given' ? [] : [[name, `${value}, ${ORIGINS[origin]}`]],
  );
  // A question that reads no timer has a result even if one is invalid.
  const { detector } = product;
  const timers = detector && attempt(() => timerValues(detector, product.otherSettings));
  return defined({
    product: product.id,
    release: product.release,
    nodes: members.length,
    data_nodes: dataHolders(members).length,
    timers: tuned ?? (timers?.ok === true ? timers.value : undefined),
    not_given: notGiven.length === 0 ? undefined : Object.fromEntries(notGiven),
  });
}
