/** Reads `redis-cli --cluster check` and `redis-trib check`, which omit the nodes that failed or refused a connection. */
import { type Damage, missingRows } from '../../../engines/audit/status/account.ts';
import { matchingLines, readLines, type Source } from '../../../engines/audit/status/source.ts';
import { excerpt, type Findings } from '../../../engines/audit/status/status-format.ts';
import { STOPS, stopped } from '../voting.ts';
import { type RedisNode, slotRanges } from './redis-node.ts';

const NODE = /^\s*([MS]): (\w{1,40}) (\S*:\d+)\s*$/;
const SLOTS_LINE = /^\s*slots:([\d[\], -]*)\(\d+ slots\) (?:master|slave|replica)/;
/** `--cluster create` prints the same lines, and a warning about hosts that the audit covers itself. */
const PROBLEM = /^\s*\[(?:ERR|WARNING)\] (?!Some \w+ (?:are|of) )(.*)/;
const OTHER_LINE =
  /^\s*(?:slots:|replicates \w|\d+ additional replica|\[OK\] |>* ?(?:Performing Cluster|Check )|\S+ \(\w+\.\.\.\) -> |[\d.]+ keys per slot)/;

export function readClusterCheck(sources: readonly Source[], findings: Findings, unused: Damage[]): RedisNode[] {
  const nodes = readLines(
    sources,
    NODE,
    ([, role, id = '', address = ''], { source, index }): RedisNode | undefined => {
      const details = source.lines.slice(index + 1, index + 6).filter((text) => text.trim() !== '');
      const slots = SLOTS_LINE.exec(details[0] ?? '')?.[1];
      const master = role === 'M' ? '-' : /^\s*replicates (\w+)/.exec(details[1] ?? '')?.[1];
      if (slots === undefined || master === undefined) return undefined;
      // The command asks each listed node itself.
      const flags = ['myself', role === 'M' ? 'master' : 'slave'];
      const ranges = slotRanges(slots.replaceAll(/[[\]]/g, ''));
      return { id, name: excerpt(address), hostname: undefined, flags, master, state: 'up', ranges };
    },
  );
  if (nodes.length === 0) return [];
  const problems = readLines(sources, PROBLEM, ([, text = '']) => excerpt(text.trim()));
  if (problems.some((text) => text.startsWith('Not all 16384 slots')))
    findings.groups.push({
      name: '',
      kind: 'slots without a reachable master',
      missingReplicas: 0,
      conditions: [stopped(STOPS)],
    });
  if (problems.length > 0)
    findings.gaps.push(`The check reports "${problems[0]}". Add CLUSTER NODES, which also lists failed nodes.`);
  else if (matchingLines(sources, /All 16384 slots covered/).length === 0)
    unused.push(missingRows('The output of the check ends before the slot coverage'));
  readLines(sources, OTHER_LINE, () => true);
  return nodes;
}
