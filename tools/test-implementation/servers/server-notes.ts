/** The parts of a result that apply only to real servers: the network that was used, and the changes of leader. */

import { hasTakeover, writeRequests } from '../../../src/engines/harness/checks/coverage.ts';
import { namesOf } from '../../../src/engines/harness/checks/finding.ts';
import { quoteLastLines } from '../../../src/engines/harness/drivers/servers/server-commands.ts';
import { successes } from '../../../src/engines/harness/operation-log.ts';
import type { TestRun } from '../../../src/engines/harness/test-plan.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { TestReport } from '../schema.ts';

export function serverFields({ record: { servers } }: TestRun): Pick<TestReport, 'network' | 'leader_changes'> {
  return {
    ...(servers?.network !== undefined && { network: servers.network.kind }),
    ...(servers !== undefined && servers.leaders.length > 0 && { leader_changes: servers.leaders.length - 1 }),
  };
}

/** Sentences for the summary of any verdict. */
export function serverNotes(testRun: TestRun): string[] {
  const { network } = testRun.record.servers ?? {};
  if (network === undefined) return [];
  const { kind, fallbackReason } = network;
  const cause = fallbackReason === undefined ? '' : `, because namespaces are not available (${fallbackReason})`;
  return [
    ...lastOutput(testRun),
    ...leaderNotes(testRun),
    kind === 'namespaces' ? 'The servers ran in network namespaces.' : `The servers ran behind TCP relays${cause}.`,
  ];
}

/** If nothing worked and no command failed, only the log can point to the cause. */
function lastOutput({ record: { operations, nodeErrors, log }, plan }: TestRun): string[] {
  if (successes(operations).length > 0 || nodeErrors.some(({ kind }) => kind === 'not-ready')) return [];
  const { node = 0 } = log.at(-1) ?? {};
  const lines = log.flatMap((line) => (line.node === node && /^\S/.test(line.text) ? [line.text] : []));
  return lines.length === 0 ? [] : [`${plan.nodes[node]} did not serve${quoteLastLines(lines)}.`];
}

function leaderNotes(testRun: TestRun): string[] {
  const { plan, record } = testRun;
  const { leaders = [] } = record.servers ?? {};
  const [first] = record.faults;
  if (first === undefined || plan.nodes.length === 1 || record.scenario !== undefined) return [];
  if (leaders.length > 1)
    return [`The leader changed ${leaders.length === 2 ? 'once' : `${leaders.length - 1} times`}.`];
  if (leaders.length === 1) return [`The leader never changed: it was always ${namesOf(testRun, leaders)}.`];
  if ('server' in plan.command && plan.command.leader !== undefined)
    return ['The leader command never succeeded for exactly one server, so the faults may have missed the leader.'];
  const earlyWrites = successes(writeRequests(testRun)).filter(({ startMs }) => startMs < first.fromMs);
  if (new Set(earlyWrites.map(({ node }) => node)).size > 1)
    return ['Several servers accept writes, so only a leader command can show whether a leader changed.'];
  const takeovers = record.faults.filter((fault) => hasTakeover(fault, testRun)).length;
  return takeovers === 0 ? [] : [`Another server took over during ${plural(takeovers, 'fault')}.`];
}

export const STARTUP_STEPS = [
  'Read the complete output of the servers and commands: "include":["log"].',
  'If the servers only start slowly, raise the timeout: "timeouts":{"ready":120}.',
];
