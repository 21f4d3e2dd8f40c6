/**
 * Fills in the `{{…}}` of a command for one node. Values are settings of the node, `{{group.setting}}` those of the
 * first node of another group, `{{group.count}}` its size, and the lists and phrases of the system, which may hold
 * placeholders themselves.
 */
import { invariant } from '../../kernel/invariant.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import type { NodeGroup, SystemRunbooks } from './runbook.ts';

const PLACEHOLDER = /\{\{([a-z_]+)(?:\.([a-z_]+))?\}\}/g;
const DEPTH_MAX = 8;

export function fillTemplate(template: string, node: ClusterNode, system: SystemRunbooks, cluster: Cluster): string {
  const { lists, phrases } = system;
  const { groups } = cluster;
  const fill = (text: string, scope: ClusterNode, depth: number): string => {
    invariant(depth <= DEPTH_MAX, `a placeholder of ${system.id} contains itself`);
    return text.replaceAll(PLACEHOLDER, (_, name: string, member?: string) => {
      const value = member === undefined ? settingOf(name, scope, depth) : memberOf(name as NodeGroup, member, depth);
      invariant(
        value !== undefined,
        `${system.id} has no placeholder ${name}${member === undefined ? '' : `.${member}`}`,
      );
      return value;
    });
  };
  const settingOf = (name: string, scope: ClusterNode, depth: number): string | undefined => {
    const text = scope[name] ?? phrases[name];
    if (text !== undefined) return fill(text, scope, depth + 1);
    const list = lists[name];
    return list && groups[list.of].map((each) => fill(list.each, each, depth + 1)).join(list.join);
  };
  const memberOf = (group: NodeGroup, member: string, depth: number): string | undefined => {
    if (member === 'count') return String(groups[group].length);
    const [first] = groups[group];
    return first && settingOf(member, first, depth);
  };
  return fill(template, node, 0);
}
