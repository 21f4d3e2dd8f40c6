/**
 * What `plan_recovery` takes and gives.
 */
import * as z from 'zod';
import { UNLISTED } from '../../src/kernel/unlisted.ts';
import { closingFields, responseFormatField, summaryField } from '../../src/runtime/schemas/answer.ts';
import { naturalTopology } from './natural-topology.ts';

const NAME_LENGTH_MAX = 255;
const NODES_MAX = 101;

const name = z.string().min(1).max(NAME_LENGTH_MAX);
const setting = z.union([z.string().min(1).max(NAME_LENGTH_MAX), z.number()]);

const nodeSchema = z
  .object({
    name: name.describe('As its configuration names it, e.g. "etcd-1".'),
    host: name.optional().describe('Address, default the name, e.g. "10.0.0.1".'),
  })
  .catchall(setting)
  .meta({ $comment: UNLISTED });

const topologySchema = z.strictObject({
  nodes: z
    .array(z.union([name, nodeSchema]))
    .min(1)
    .max(NODES_MAX)
    .describe('All members, the lost ones too: names, or objects with host, port, data_dir and the like.'),
  affected: z
    .array(name)
    .max(NODES_MAX)
    .default([])
    .describe('Names of those in trouble, e.g. ["etcd-3"].')
    .meta({ $comment: UNLISTED }),
  leader: name
    .optional()
    .describe('Who leads, or is the most up to date of those left, e.g. "etcd-1".')
    .meta({ $comment: UNLISTED }),
  replacement: nodeSchema.optional().describe('New node for the affected one; default: the same name and address.'),
  settings: z
    .record(z.string(), setting)
    .default({})
    .describe('For all nodes, e.g. {"data_dir":"/data/etcd"}.')
    .meta({ $comment: UNLISTED }),
});

export const recoveryRequestSchema = z.strictObject({
  system: name.describe('E.g. "etcd".'),
  version: name.optional().describe('E.g. "3.5".'),
  scenario: name.describe('E.g. "quorum-lost".'),
  deployment: name.optional().describe('E.g. "kubeadm".'),
  topology: z
    .preprocess(naturalTopology, topologySchema)
    .optional()
    .describe('E.g. {"nodes":["a","b","c"],"affected":["c"]}; nodes may be {name, host}.'),
  response_format: responseFormatField,
});

const stepSchema = z.object({
  on: z
    .array(z.string())
    .describe(
      'Where to run it: on each of these nodes, in this order; "kubectl" and "docker" are any machine where these work.',
    ),
  action: z.string().describe('What it does.'),
  command: z.string().describe('For a shell, as root.'),
  verify: z
    .object({
      command: z.string().optional().describe('Shows whether it worked; absent where the output of the step does.'),
      expect: z.string().describe('What then stands in the output.'),
      wait_seconds: z.number().optional().describe('Repeat the check for this long before it counts as failed.'),
    })
    .describe('How to see that it worked, before the next step.'),
  stop_if_verified: z
    .boolean()
    .optional()
    .describe('True if this is the safest way out: when the check passes, no later step is needed.'),
  continue_if_unverified: z.boolean().optional().describe('True if the next step follows even when the check fails.'),
  danger: z.string().describe('What can go wrong, or "none".'),
  versions: z.string().optional().describe('Only for these, where the version was not given.'),
});

export const recoveryReportSchema = z.object({
  summary: summaryField,
  scenario: z.string().describe('As it was understood.'),
  deployment: z.string().describe('What the commands are for, e.g. "systemd".'),
  preconditions: z.array(z.string()).describe('What must hold before the first step.'),
  never: z.array(z.string()).describe('What must not be done.'),
  data_loss: z.string().describe('What may be lost for good.'),
  steps: z.array(stepSchema).describe('In order.'),
  ...closingFields,
});

export type RecoveryRequest = z.output<typeof recoveryRequestSchema>;
export type RecoveryReport = Omit<z.input<typeof recoveryReportSchema>, 'reproduce'>;
