/** Fields that describe a deployment and its failed nodes, shared by all tools that reason about replicas. */

import * as z from 'zod';
import { SYSTEM_NODES_MAX } from '../../kernel/limits.ts';
import { flattenSettings } from './flatten-settings.ts';
import { omittedIfEmpty } from './omitted-if-empty.ts';
import { listedAs } from './unlisted.ts';

const NAME_LENGTH_MAX = 64;
const name = z.string().min(1).max(NAME_LENGTH_MAX);

/** The product in use, e.g. `{"system":"mongodb","settings":{"w":"majority"}}`. */
export const systemField = name.optional().describe('Product, e.g. mongodb.');

/** A value can be a member list, a certificate or an embedded file. */
const VALUE_LENGTH_MAX = 20_000;

export const productSettingsSchema = listedAs(
  'object',
  z.preprocess(
    (settings: Readonly<Record<string, unknown>>) => flattenSettings(settings),
    z.record(z.string().max(300), z.union([z.string().max(VALUE_LENGTH_MAX), z.number(), z.boolean()])),
  ),
);

export const systemSettingsField = omittedIfEmpty(productSettingsSchema.optional()).describe(
  'Its settings, e.g. {w: majority}.',
);

export const sitesField = listedAs('object', omittedIfEmpty(z.record(name, z.int().min(1).max(SYSTEM_NODES_MAX))))
  .optional()
  .describe('E.g. {paris: 3, rome: 2} nodes.');

export const downField = z.array(name).max(SYSTEM_NODES_MAX).optional().describe('Nodes (n1, …) or sites.');

const count = z.int().min(0).max(SYSTEM_NODES_MAX);

export const deploymentField = z
  .strictObject({
    product: z.string().describe('The id of the product.'),
    release: z.string().optional().describe('The release, if the request names one.'),
    nodes: count.describe('Nodes.'),
    data_nodes: count.describe('Nodes that hold data.'),
    timers: z
      .record(z.string(), z.number())
      .optional()
      .describe('The settings of the failure detector, in their own units.'),
    not_given: z
      .record(z.string(), z.string())
      .optional()
      .describe('The settings that the name or the members imply, or that the release decides, each with its origin.'),
  })
  .optional()
  .describe('The deployment as it was read. Every tool reads the same arguments in the same way.');

export type DeploymentReport = z.input<typeof deploymentField>;
