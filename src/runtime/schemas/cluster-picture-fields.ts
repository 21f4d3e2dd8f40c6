/** The `include` values and the result fields of the tools that draw a cluster. */
import * as z from 'zod';

export const CLUSTER_PICTURES = ['cluster_svg', 'page_html'] as const;

export const clusterPictureFields = {
  cluster_svg: z
    .string()
    .optional()
    .describe('The nodes in their sites and the effect of each loss, or the steps of a plan, as an SVG.'),
  page_html: z.string().optional().describe('The same diagram as an HTML page, with the summary and the assumptions.'),
};
