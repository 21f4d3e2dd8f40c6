/** Answers for a system that the simulator does not model, with the facts that other tools have about it. */

import { findBaseProduct, findTimeoutGuide } from '../../src/catalog/products/catalog.ts';
import { productArguments } from '../../src/deployment/deployment.ts';
import { findDetector } from '../../src/deployment/detector.ts';
import { hasPlainMembers, requirePlainMembers } from '../../src/deployment/members.ts';
import { unmodeledName } from '../../src/deployment/read-product.ts';
import { defaultSettings } from '../../src/engines/elections/fitted-settings.ts';
import { type Additions, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import { arg, call, type Text, text } from '../../src/kernel/text.ts';
import { analyzeCrashes } from './product-model.ts';
import type { SimulationArguments, SimulationDecline, SimulationToolRequest } from './schema.ts';

const UNKNOWN_PRODUCT: Additions = {
  remedy:
    'Look up in its manual how many replicas must acknowledge a write, who decides a failover, and how a deposed leader is fenced.',
  nextSteps: [
    text`If a majority acknowledges and elects, replace ${arg('system')} with ${arg('protocol', 'raft')}.`,
    text`If a primary has standbys, use ${arg('protocol', 'primary-backup')} with ${arg('settings.mode')}: an asynchronous failover can lose acknowledged writes.`,
  ],
};

function decline(system: string, ...notes: readonly Additions[]): Adjustment<object> {
  const reason = `${system} is not modeled by the simulator, so nothing was run and there is no verdict.`;
  return { ...mergeAdditions(...notes), undecided: { reason } };
}

export function declineUnknownProduct(request: SimulationArguments): Adjustment<object> | undefined {
  const system = unmodeledName(request);
  if (system === undefined) return undefined;
  const base = findBaseProduct(system, 'replication');
  const nextSteps = [base?.simulation && text`For plain ${base.title}, pass ${arg('system', base.id)}.`];
  return decline(system, UNKNOWN_PRODUCT, describeTimeouts(system), { nextSteps });
}

export function declineUnsimulatedProduct(request: SimulationToolRequest): Adjustment<object> | undefined {
  const { deployment = {}, nodes } = request;
  const { product } = deployment;
  if (product === undefined) return undefined;
  if (product.simulation !== undefined) return requirePlainMembers(deployment, 'the simulation');
  const { name, protocol } = product;
  const textbook =
    protocol &&
    text`For one group of the textbook protocol, replace ${arg('system')} with ${arg('protocol', protocol)}.`;
  return decline(name, { conditions: describeKnownOutage(request, nodes) }, describeTimeouts(name), {
    nextSteps: [textbook],
  });
}

/** The voting rules of a product answer a part of what the simulator declines. */
export function declinedFields({
  deployment = {},
  nodes,
  sites,
  down,
}: SimulationToolRequest): Pick<SimulationDecline, 'next_calls'> {
  const { product } = deployment;
  if (product === undefined || (product.simulation && hasPlainMembers(deployment))) return {};
  const layout =
    deployment.nodes === undefined || sites !== undefined
      ? { node_count: nodes, sites }
      : { nodes: deployment.nodes.map((node) => defined(node)) };
  const input = { ...productArguments(product), ...defined({ ...layout, down }) };
  return { next_calls: [{ purpose: 'Find the failures that it tolerates', tool: 'analyze_quorum', arguments: input }] };
}

/** A product with many replica groups can stop although one group on all of its nodes continues. */
export function describeKnownOutage(
  { deployment, sites, down }: SimulationToolRequest,
  nodes: number | undefined,
): Text[] {
  const { product, nodes: listed } = deployment ?? {};
  const analysis = product && analyzeCrashes(product, { nodes: listed, node_count: nodes, sites }, down);
  const { sentences: [first, ...others] = [], scope } = analysis?.ok === true ? analysis.value : {};
  return first === undefined ? [] : present([text`In ${product?.name ?? ''}: ${first}`, ...others, scope]);
}

/** The documented timeouts, which are facts and need no calibration. */
function describeTimeouts(system: string): Additions {
  const model = findDetector(system);
  const guide = findTimeoutGuide(system);
  if (model === undefined) return { conditions: [guide?.fact.text] };
  const defaults = defaultSettings(model);
  const waits = model.windows.flatMap(({ parts }) => parts.filter(({ times }) => times[1] > 0).map(({ of }) => of));
  const timeouts = model.settings
    .filter(({ name }) => waits.includes(name))
    .map(({ name, unit }) => {
      // A count, such as a number of retries or ticks, is a duration only together with its unit.
      const formula = typeof unit === 'string' ? `${name} × ${unit}` : name;
      return `${formatSeconds(defaults.duration({ [name]: 1 }) / 1000)} (${formula})`;
    });
  const tool = call('tune_timeouts');
  return {
    remedy:
      timeouts.length === 0
        ? text`For the timeouts of ${system}, use ${tool}.`
        : text`By default, a failover of ${model.title} can wait for ${formatList(timeouts)}, so clients must retry. ${tool} estimates the total.`,
  };
}
