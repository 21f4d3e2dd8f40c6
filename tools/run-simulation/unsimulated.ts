/** Answers for a system that the simulator does not model, with the facts that other tools have about it. */

import { findProduct, findTimeoutGuide, isUnmodeledProduct } from '../../src/catalog/products/catalog.ts';
import { readProductSettings, splitSettings } from '../../src/catalog/products/settings.ts';
import { defaultSettings } from '../../src/engines/elections/fitted-settings.ts';
import { type Additions, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import { arg, call, type Text, text } from '../../src/kernel/text.ts';
import { declined } from '../../src/kernel/verdict.ts';
import { analyzeDeployment } from '../analyze-quorum/deployment.ts';
import { baseOfVariant, isOutsideModel } from '../analyze-quorum/product-rules.ts';
import { findModel } from '../tune-timeouts/scope.ts';
import type { SimulationDecline, SimulationToolRequest } from './schema.ts';

/** False for a misspelled name, which gets an error with a suggestion. */
export function isUnsimulated({ system, replay }: SimulationToolRequest): boolean {
  if (system === undefined || replay !== undefined) return false;
  const product = findProduct(system, 'replication');
  return product === undefined ? isUnmodeledProduct(system, 'replication') : product.simulation === undefined;
}

const UNKNOWN_PRODUCT: Additions = {
  remedy:
    'Look up in its manual how many replicas must acknowledge a write, who decides a failover, and how a deposed leader is fenced.',
  nextSteps: [
    text`If a majority acknowledges and elects, replace ${arg('system')} with ${arg('protocol', 'raft')}.`,
    text`If a primary has standbys, use ${arg('protocol', 'primary-backup')} with ${arg('settings.mode')}: an asynchronous failover can lose acknowledged writes.`,
  ],
};

/** The result if the simulator has no model of the system; otherwise undefined. */
export function unsimulatedReport(request: SimulationToolRequest): SimulationDecline | undefined {
  const { system, nodes, sites, down, settings } = request;
  if (system === undefined || !isUnsimulated(request)) return undefined;
  const isOutside = isOutsideModel(system);
  const verdict = declined(
    {
      outcome: `${system} is not modeled by the simulator, so nothing was run and there is no verdict.`,
      ...mergeAdditions(isOutside ? UNKNOWN_PRODUCT : {}, describeKnownBehavior(request, nodes), closestModel(system)),
    },
    'sampled',
  );
  if (isOutside || hasInvalidSettings(request)) return verdict;
  const hasSettings = Object.keys(settings).length > 0;
  const input = { system, ...defined({ node_count: nodes, sites, down }), ...(hasSettings && { settings }) };
  return {
    ...verdict,
    next_calls: [{ purpose: 'Find the failures that it tolerates', tool: 'analyze_quorum', arguments: input }],
  };
}

function hasInvalidSettings({ system = '', settings }: SimulationToolRequest): boolean {
  const product = findProduct(system, 'replication');
  return (
    product !== undefined && !attempt(() => readProductSettings(product, splitSettings(product, settings).modeled)).ok
  );
}

/** Names the model that the caller can ask for, whose figures are not those of the system. */
function closestModel(system: string): Additions {
  const base = baseOfVariant(system);
  if (base?.simulation !== undefined)
    return { nextSteps: [text`For plain ${base.title}, pass ${arg('system', base.id)}.`] };
  const protocol = findProduct(system, 'replication')?.protocol;
  if (protocol === undefined) return {};
  return {
    nextSteps: [
      text`For one group of the textbook protocol, replace ${arg('system')} with ${arg('protocol', protocol)}.`,
    ],
  };
}

/** The conclusions from the product's voting rules and documented timeouts, without a simulation. */
function describeKnownBehavior(request: SimulationToolRequest, nodes: number | undefined): Additions {
  return mergeAdditions({ conditions: describeOutage(request, nodes) }, describeTimeouts(request.system ?? ''));
}

/** A product with many replica groups can stop although one group on all of its nodes continues. */
export function describeOutage(request: SimulationToolRequest, nodes: number | undefined): Text[] {
  const { system = '', sites, down } = request;
  const product = findProduct(system, 'replication');
  if (product === undefined) return [];
  const { modeled: settings } = splitSettings(product, request.settings);
  const analysis = attempt(() =>
    analyzeDeployment({ problem_type: 'replication', system, nodes, sites, down, settings }),
  );
  const { sentences = [], scope } = (analysis.ok ? analysis.value : undefined) ?? {};
  const [first, ...others] = sentences;
  return first === undefined ? [] : present([text`In ${system}: ${first}`, ...others, scope]);
}

/** The documented timeouts, which are facts and need no calibration. */
function describeTimeouts(system: string): Additions {
  const model = findModel(system);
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
