/** Input and output schemas of `plan_recovery`. */

import * as z from 'zod';
import { PURPOSES } from '../../src/engines/recovery/runbook.ts';
import type { Answered } from '../../src/kernel/verdict.ts';
import {
  premisesField,
  responseFormatField,
  shortfallFields,
  summaryField,
  trailingFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { declared, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';
import { normalizeTopology } from './normalize-topology.ts';

const NAME_LENGTH_MAX = 255;
export const NODES_MAX = 101;
const STEPS_MAX = 100 * NODES_MAX;

const name = z.string().min(1).max(NAME_LENGTH_MAX);
const setting = z.union([z.string().min(1).max(NAME_LENGTH_MAX), z.number()]);

const nodeSchema = z
  .object({
    name: name.describe('Name in its configuration, e.g. "etcd-1".'),
    host: name.optional().describe('Address, default the name, e.g. "10.0.0.1".'),
  })
  .catchall(setting);

const topologySchema = z.strictObject({
  nodes: z
    .array(z.union([name, unlisted(nodeSchema)]))
    .min(1)
    .max(NODES_MAX)
    .describe('All members, including lost ones: names, or objects with host, port, data_dir, etc.'),
  affected: declared(z.array(name).max(NODES_MAX).default([])).describe('Names of the failed nodes, e.g. ["etcd-3"].'),
  leader: declared(name.optional()).describe('The leader or most up-to-date survivor, e.g. "etcd-1".'),
  replacement: nodeSchema
    .optional()
    .describe('New node for the first affected one; default: the same name and address.'),
  settings: z.record(z.string(), setting).default({}).describe('For all nodes, e.g. {"data_dir":"/data/etcd"}.'),
});

export const recoveryRequestSchema = z.strictObject({
  system: terse(name.describe('E.g. "etcd".')),
  version: name.optional().describe('E.g. 3.5.'),
  scenario: name.describe('E.g. quorum-lost, all-down, member-lost, split-brain, disk-full.'),
  deployment: name.optional().describe('E.g. kubeadm.'),
  topology: z.preprocess(normalizeTopology, topologySchema).optional().describe('Nodes may be {name, host}.'),
  response_format: responseFormatField,
});

const stepSchema = z.object({
  number: z.int().min(1).max(STEPS_MAX).describe('Position in the runbook, from 1.'),
  action: z.string().describe('What it does.'),
  purpose: z.enum(PURPOSES).describe('Its role in the recovery. A failed precondition stops the runbook.'),
  on: z
    .array(z.string())
    .describe('Nodes on which to run it, in order; "kubectl" and "docker" mean any machine where that tool works.'),
  loses: z
    .string()
    .optional()
    .describe('Data that the step loses. Such a step is a decision for the owner of the data.'),
  skip_if: z.string().optional().describe('Shell command that succeeds if the step does not apply.'),
  command: z.string().describe('Shell command, to run as root.'),
  verify: z
    .object({
      command: z
        .string()
        .optional()
        .describe('Verification command; absent if the output of the step itself is checked.'),
      expect: z.string().describe('Text expected in the output.'),
      wait_seconds: z.number().optional().describe('Repeat the check for this long before it counts as failed.'),
    })
    .describe('How to verify the step before continuing.'),
  sets: z.array(z.string()).optional().describe('Shell variables to set, in every shell, from the output so far.'),
  stop_if_verified: z.boolean().optional().describe('True if no later step is needed once this check passes.'),
  continue_if_unverified: z.boolean().optional().describe('True if the next step follows even when the check fails.'),
  danger: z.string().describe('What can go wrong, or "none".'),
  versions: z.string().optional().describe('Versions to which the step applies, if no version was given.'),
});

export const recoveryReportSchema = z.object({
  summary: summaryField,
  ...shortfallFields(),
  scenario: z.string().describe('The resolved scenario; "other" if no runbook was selected.'),
  deployment: z.string().describe('Deployment that the commands are for, e.g. "systemd".'),
  preconditions: z.array(z.string()).describe('Conditions that must hold before the first step.'),
  never: z.array(z.string()).describe('Actions to avoid.'),
  data_loss: z.string().describe('Data that may be lost permanently.'),
  steps: z.array(stepSchema).describe('In order; empty if there is only an outline.'),
  outline: z
    .array(z.string())
    .optional()
    .describe('Precautions or choices, if no runbook covers the product, deployment, version or topology.'),
  premises: premisesField,
  ...trailingFields,
});

export type RecoveryRequest = z.output<typeof recoveryRequestSchema>;
export type RecoveryReport = Omit<z.input<typeof recoveryReportSchema>, 'reproduce'>;
export type AnsweredRecoveryReport = Answered<Omit<RecoveryReport, 'verdict' | 'basis' | 'exercised'>>;
