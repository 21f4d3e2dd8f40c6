/** Chooses what a description of the members leaves open, with the rules of the product and two general ones. */

import type { LayoutReading, LayoutRule } from '../catalog/products/layout.ts';
import { findRole } from '../catalog/products/roles.ts';
import { findProductSetting } from '../catalog/products/settings.ts';
import type { Additions } from '../kernel/answer.ts';
import { defined } from '../kernel/defined.ts';
import { formatList } from '../kernel/format.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { arg, text } from '../kernel/text.ts';
import type { VerdictStatus } from '../kernel/verdict.ts';
import { type Deployment, productArguments, statedSettings, withoutSettings, withSettings } from './deployment.ts';
import { findDetector } from './detector.ts';
import { DEFAULT_NODE_COUNT, describedNodes, isWitness, numberedNodes } from './members.ts';

export interface ReadContext {
  /** The tool's argument for the number of nodes. */
  readonly sizeArgument: string;
  /** The nodes that the question names. */
  readonly named?: readonly string[];
  /** The size of a cluster for which nothing gives one. */
  readonly usualSize?: number;
  /** True if the question lists the members itself, as a membership change does. */
  readonly keepsLayout?: boolean;
  /**
   * The verdict on the tool's question, or undefined if the product rejects the deployment. Without it, the question
   * does not depend on the choices that complete the layout, and the notes omit them.
   */
  readonly verdictOf?: (deployment: Deployment) => VerdictStatus | undefined;
}

/** A change that the reader makes or considers. */
type Reading = (deployment: Deployment) => Deployment;

/** The first reading applies. */
export interface Assumption extends Additions {
  readonly readings: readonly [Reading, ...Reading[]];
  /** The note that replaces the choice's own, if the verdicts of the readings leave it open. */
  readonly ifOpen?: (verdicts: readonly (VerdictStatus | undefined)[]) => Adjustment<object> | undefined;
}

type Context = Pick<ReadContext, 'named' | 'usualSize' | 'keepsLayout'>;

export function completeLayout(
  described: Deployment,
  context: Context = {},
): { readonly deployment: Deployment; readonly assumptions: readonly Assumption[] } {
  const ofProduct = (described.product?.layoutRules ?? []).map(
    (rule) => (each: Deployment) => applyProductRule(rule, each, context),
  );
  const rules = [(each: Deployment) => spreadOverZones(each, context), ...ofProduct, readPodCount];
  let deployment = described;
  const assumptions: Assumption[] = [];
  for (const rule of context.keepsLayout ? [] : rules) {
    const choice = rule(deployment);
    if (choice === undefined) continue;
    deployment = choice.readings[0](deployment);
    assumptions.push(choice);
  }
  return { deployment, assumptions };
}

const differ = (verdicts: readonly (VerdictStatus | undefined)[]): boolean =>
  verdicts.some((verdict) => verdict === undefined || verdict !== verdicts[0]);

function applyProductRule(rule: LayoutRule, deployment: Deployment, { usualSize }: Context): Assumption | undefined {
  const { product } = deployment;
  if (product === undefined) return undefined;
  const nodes = describedNodes(deployment);
  const choice = rule({
    name: product.name,
    settings: statedSettings(product),
    otherSettings: Object.keys(product.otherSettings),
    nodes: nodes ?? numberedNodes(usualSize ?? DEFAULT_NODE_COUNT),
    isSized: nodes !== undefined,
    isListed: deployment.nodes !== undefined,
    traitsOf: (node) => (isWitness(node) ? findRole('witness', {}) : findRole(node.role ?? '', product)) ?? {},
  });
  if (choice === undefined) return undefined;
  const { readings, note, question, detector } = choice;
  const asReading =
    ({ nodes: listed, size, settings = {} }: LayoutReading): Reading =>
    (each) => ({
      ...each,
      ...(listed && { nodes: [...listed], node_count: undefined }),
      ...defined({ node_count: size }),
      product: {
        ...withSettings(each.product ?? product, settings, 'implied'),
        ...(detector !== undefined && { detector: findDetector(detector) }),
      },
    });
  const [first, ...others] = readings;
  return {
    readings: [asReading(first), ...others.map(asReading)],
    conditions: [note],
    ifOpen: (verdicts) => {
      const isOpen = differ(verdicts) || (question?.isIncomplete === true && verdicts[0] !== 'violated');
      if (!isOpen || question === undefined) return undefined;
      return { remedy: question.remedy, undecided: { reason: question.reason, assumption: question.assumption } };
    },
  };
}

/** If the count is no multiple of the zones, any of them may have an extra node. */
function spreadOverZones(
  { zones, nodes, sites, node_count: count }: Deployment,
  { named = [] }: Context,
): Assumption | undefined {
  if (zones === undefined || count === undefined || (nodes ?? sites) !== undefined) return undefined;
  const innermost = zones.filter(({ id }) => zones.every(({ within }) => within !== id));
  const startingAt =
    (first: number): Reading =>
    (each) => ({
      ...each,
      nodes: (describedNodes(each) ?? []).map((node, at) => ({
        ...node,
        zone: innermost[(first + at) % innermost.length]?.id,
      })),
    });
  const areAlike = count % innermost.length === 0 || (named.length === 0 && innermost.length === zones.length);
  const assumption = 'the nodes are spread over the zones in turn';
  const remedy = text`Pass ${arg('nodes')}, each with its zone.`;
  const reason = 'The verdict depends on which zones have more nodes.';
  return {
    readings: [startingAt(0), ...(areAlike ? [] : [...innermost.keys()].slice(1).map(startingAt))],
    conditions: [`Assumed: ${assumption}.`],
    ifOpen: (verdicts) => (differ(verdicts) ? { remedy, undecided: { reason, assumption } } : undefined),
  };
}

/** In a Helm chart or an operator's manifest, `replicas` counts the pods, and not the copies of the data. */
function readPodCount(deployment: Deployment): Assumption | undefined {
  const { product } = deployment;
  const counts = Object.entries(product?.stated ?? {}).filter(
    ([, { spelling = '' }]) => product && findProductSetting(product, spelling) === 'replicas',
  );
  if (product === undefined || counts[0] === undefined) return undefined;
  const [, { spelling, value }] = counts[0];
  const names = counts.map(([name]) => name);
  const size = describedNodes(deployment) === undefined ? { node_count: Number(value) } : {};
  const pods = withoutSettings(product, names);
  const meaning = `${spelling} means ${formatList(names)}, and not the number of pods`;
  return {
    readings: [(each) => each, (each) => ({ ...each, ...size, product: pods })],
    conditions: [`Assumed: ${meaning}.`],
    ifOpen: (verdicts) =>
      verdicts[1] === undefined || !differ(verdicts) || !verdicts.includes('holds')
        ? undefined
        : {
            remedy: `Rename it to ${formatList(names)}, or omit it if it counts pods.`,
            undecided: { reason: `The verdict depends on what settings.${spelling} counts.`, assumption: meaning },
            otherReadings: [
              { meaning: 'copies of the data', change: productArguments(product) },
              { meaning: 'pods', change: { settings: {}, ...productArguments(pods), ...size } },
            ],
          },
  };
}
