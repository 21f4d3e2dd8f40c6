/** `quorate audit`: audits a cluster from its status output, using the tool `audit_cluster`. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { fail } from '../../../kernel/failure.ts';
import type { ToolReport } from '../../../runtime/registry/tool-report.ts';
import type { CommandContext } from '../context.ts';
import type { ExitCode } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { expandFiles } from '../input/expand-files.ts';
import { STANDARD_INPUT } from '../input/read-input.ts';
import { repeatable } from '../input/repeatable.ts';
import { spoolToFile } from '../input/spool.ts';
import { writeOutputFiles } from './output-files.ts';
import { pictureFiles, requestFiles } from './picture-files.ts';
import { runCall } from './run-call.ts';

interface AuditFlags {
  readonly survive: readonly string[];
  readonly down: readonly string[];
  readonly zone: readonly string[];
  readonly set: readonly string[];
  readonly drain?: string;
  readonly plan: readonly string[];
  readonly html?: string;
  readonly svg?: string;
  readonly failures?: string;
  readonly writeLoss: boolean;
  readonly fullyReplicated?: true;
  readonly json?: true;
}

export function addAuditCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'audit', {
    summary: "find a cluster's risks from its status output",
    calls: {
      tool: 'audit_cluster',
      argument: 'paths',
      fields: {
        failures: 'failure_tolerance',
        fullyReplicated: 'fully_replicated',
        survive: 'survive',
        down: 'down',
        drain: 'drain',
        plan: 'plan',
        set: 'settings',
      },
    },
    description:
      'Reports what is at risk now, what the loss of each node, host or zone would stop or lose, and which nodes can restart together. ' +
      'Reads kafka-topics --describe, redis-cli cluster nodes, etcdctl member list and endpoint status, patronictl list, rs.status() and rs.conf(), ' +
      '_cat/shards, raft list-peers of Vault and Consul, and ceph status. Hosts and zones come from kubectl get pods -o wide and kubectl get nodes, or from a file with the columns node,host,zone.\n\n' +
      'Exit codes: 0 available and all requirements met, 1 unavailable or a requirement not met, 2 bad input, 3 the input does not show enough, 70 internal error.',
    examples: [
      ['quorate audit examples/status/kafka --survive zone', 'fail unless Kafka survives the loss of any rack'],
      ['redis-cli cluster nodes | quorate audit -', 'read standard input'],
      ['quorate audit examples/status/etcd --down worker-3', 'check that a host can be drained'],
      ['quorate audit examples/status/node-pool --drain host', 'plan the upgrade of a node pool'],
    ],
  })
    .argument('<file...>', 'status output, configuration and topology files, folders, or - for standard input')
    .option(
      '--survive <kinds>',
      'require surviving the loss of any one node, host or zone; comma-separated',
      repeatable,
      [],
    )
    .option('--down <names>', 'require that these nodes, hosts or zones can stop together', repeatable, [])
    .option('--drain <kind>', 'plan the drain of every host or zone, in the fewest batches')
    .option(
      '--plan <steps>',
      "check each step of your plan, e.g. 'drain a, b; wait; drain c'; repeatable",
      repeatable,
      [],
    )
    .option('-f, --failures <count>', 'require surviving this many more node failures')
    .option(
      '--no-write-loss',
      'with --survive, --down, --drain or --plan: require that no acknowledged write can be lost',
    )
    .option('--fully-replicated', 'require that every replica is up and in sync')
    .option('--zone <zone=names>', 'the nodes or hosts of a zone, e.g. a=1,4; repeatable', repeatable, [])
    .option('--set <name=value>', 'a setting that the output does not show, e.g. acks=1; repeatable', repeatable, [])
    .option('--html <file>', 'write an HTML page with the steps of the drain or the plan')
    .option('--svg <file>', 'write only the diagram')
    .option('--detailed', 'print the full result, with every node, loss and replica group at risk')
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (sources: string[], flags: AuditFlags) => {
      const spool = mkdtempSync(join(tmpdir(), 'quorate-audit-'));
      try {
        cli.setExitCode(await audit(cli, sources, flags, spool));
      } finally {
        rmSync(spool, { recursive: true, force: true });
      }
    });
}

async function audit(
  cli: CommandContext,
  sources: readonly string[],
  flags: AuditFlags,
  spool: string,
): Promise<ExitCode> {
  const paths = await Promise.all(
    expandFiles(sources, 'status output').map((file) =>
      file === STANDARD_INPUT ? spoolToFile(cli.terminal.stdin.chunks, spool) : Promise.resolve(file),
    ),
  );
  const spoolPrefix = JSON.stringify(`${spool}${sep}`).slice(1, -1);
  const tool = cli.registry.find('audit_cluster');
  const files = pictureFiles(tool, flags);
  return runCall(cli, tool, requestFiles({ paths, ...argumentsOf(flags) }, files), {
    json: flags.json === true,
    folders: paths.map((path) => resolve(path)),
    postProcess: (result) =>
      writeOutputFiles(JSON.parse(JSON.stringify(result).replaceAll(spoolPrefix, '')) as ToolReport, files, cli),
  });
}

function argumentsOf(flags: AuditFlags): object {
  const { survive, down, drain, plan, zone, set, failures, writeLoss, fullyReplicated } = flags;
  const itemsOf = (lists: readonly string[]): string[] =>
    lists.flatMap((list) => list.split(',').map((item) => item.trim()));
  const zones = zone.flatMap((text) => {
    const [name, members] = splitAssignment('--zone', text, 'a=1,4');
    return itemsOf([members]).map((member) => [member, name] as const);
  });
  const byMember = Object.fromEntries(zones);
  const [repeated] = zones.find(([member, name]) => byMember[member] !== name) ?? [];
  if (repeated !== undefined) failOnFlag('--zone', repeated, 'each name in one zone', 'a=1,4 --zone b=2,5');
  return defined({
    survive:
      survive.length === 0
        ? undefined
        : [...new Set(itemsOf(survive).map((kind) => (kind === 'rack' ? 'zone' : kind)))],
    down: down.length === 0 ? undefined : itemsOf(down),
    drain,
    plan: plan.length === 0 ? undefined : plan,
    zones: zones.length === 0 ? undefined : byMember,
    settings:
      set.length === 0 ? undefined : Object.fromEntries(set.map((text) => splitAssignment('--set', text, 'acks=1'))),
    failure_tolerance: failures !== undefined && /^\d+$/.test(failures) ? Number(failures) : failures,
    no_write_loss: writeLoss ? undefined : true,
    fully_replicated: fullyReplicated,
  });
}

function splitAssignment(flag: string, text: string, example: string): [name: string, value: string] {
  const [, name, value] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
  return name === undefined || value === undefined ? failOnFlag(flag, text, 'NAME=VALUE', example) : [name, value];
}

function failOnFlag(flag: string, received: string, expected: string, example: string): never {
  return fail('input/invalid', {
    message: `${flag} is not valid`,
    path: flag,
    received: JSON.stringify(received),
    expected,
    nextStep: `For example: quorate audit status.txt ${flag} ${example}`,
  });
}
