/** Reads the operands and flags that describe a cluster: `etcd 5`, `--nodes a,b,c`, `--sites paris=3,rome=2`. */
import { fail } from '../../../kernel/failure.ts';
import { SYSTEM_NODES_MAX } from '../../../kernel/limits.ts';
import { isAssignment, plainOperands } from './operands.ts';

export interface ClusterFlags {
  readonly nodes?: string;
  readonly sites: readonly string[];
  readonly set: readonly string[];
  readonly reads?: string;
  readonly writes?: string;
}

/** Returns `key=value` strings. A number among the operands counts the nodes, and the other words name the product. */
export function clusterAssignments(operands: readonly string[], flags: ClusterFlags): string[] {
  const { nodes, sites, set } = flags;
  const words = plainOperands(operands);
  const system = words.filter((word) => !isCount(word)).join(' ');
  const [count, other] = new Set([...words.filter(isCount), ...(nodes === undefined ? [] : [nodes])]);
  if (other !== undefined) failOnCounts(count, other);
  return [
    ...(system === '' ? [] : [`system=${system}`]),
    ...(count === undefined ? [] : [`${count.includes(',') ? 'nodes' : 'node_count'}=${count}`]),
    ...siteAssignments(sites),
    ...quorumAssignments(flags, count),
    ...set.map((setting) => `settings.${setting}`),
    ...operands.filter(isAssignment),
  ];
}

function isCount(word: string): boolean {
  return /^\d+$/.test(word);
}

/** A quorum size stands for any that many of the nodes. */
function quorumAssignments(flags: ClusterFlags, nodes: string | undefined): string[] {
  return (['reads', 'writes'] as const).flatMap((side) => {
    const value = flags[side];
    if (value === undefined) return [];
    if (!isCount(value)) return [`${side}=${value}`];
    if (nodes === undefined) return failOnSize(side, value);
    const length = Math.min(Number(nodes), SYSTEM_NODES_MAX);
    const names = isCount(nodes) ? Array.from({ length }, (_, index) => `n${index + 1}`).join(', ') : nodes;
    return [`${side}=choose(${value}, ${names})`];
  });
}

function siteAssignments(values: readonly string[]): string[] {
  const items = values.flatMap((value) => value.split(',')).map((item) => item.trim());
  const names = new Set<string>();
  return items.map((item, index) => {
    // A single number could count the sites or the nodes.
    const isUnnamed = items.length > 1 && isCount(item);
    const [, name, count] = /^([^=]+)[=:](\d+)$/.exec(isUnnamed ? `site${index + 1}=${item}` : item) ?? [];
    if (name === undefined || names.has(name)) return failOnSites(values);
    names.add(name);
    return `sites.${name.replaceAll('.', '\\.')}=${count}`;
  });
}

function failOnSites(values: readonly string[]): never {
  return fail('input/invalid', {
    message: 'the sites are not valid',
    path: '--sites',
    received: JSON.stringify(values.join(',')),
    expected: 'each site once, with its number of nodes',
    nextStep: 'For example: quorate quorum etcd --sites paris=2,rome=2,oslo=1 --survive site',
  });
}

function failOnSize(side: string, size: string): never {
  return fail('input/missing', {
    message: 'a quorum size needs the number of nodes',
    path: '--nodes',
    received: `only --${side} ${size}`,
    nextStep: 'For example: quorate quorum --nodes 5 --reads 3 --writes 3',
  });
}

function failOnCounts(first: string | undefined, second: string): never {
  return fail('input/conflict', {
    message: 'the number of nodes is given twice',
    received: `${first} and ${second}`,
    expected: 'one number',
    nextStep: 'For example: quorate quorum etcd --nodes 5 --failures 2',
  });
}
