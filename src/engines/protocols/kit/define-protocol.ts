/**
 * A protocol's definition from its parts: the config of the right protocol, what a known mistake changes in it, and the
 * check of the whole.
 */
import { checkSetup } from '../check-setup.ts';
import type { ProtocolDefinition, Setup } from '../definition.ts';
import type { NodeState } from '../protocol.ts';

export interface ProtocolParts<Config, State extends NodeState<Config>, Message, Durable>
  extends ProtocolDefinition<Config, State, Message, Durable> {
  /** The config of the right protocol. */
  configure(setup: Omit<Setup, 'variant'>): Config;
  /** Fails where the members of a config cannot go together. A mistake may have changed some. */
  check?(this: void, config: Config, setup: Setup): void;
}

export function defineProtocol<Config, State extends NodeState<Config>, Message, Durable>({
  check,
  ...right
}: ProtocolParts<Config, State, Message, Durable>): ProtocolDefinition<Config, State, Message, Durable> {
  const configure = (setup: Setup): Config => {
    checkSetup(right, setup);
    const { nodes, settings, variant } = setup;
    const config = right.configure({ nodes, settings });
    const mistake = right.variants.find(({ name }) => name === variant);
    const built = mistake === undefined ? config : { ...config, ...mistake.changes(config, settings) };
    check?.(built, setup);
    return built;
  };
  return { ...right, configure };
}

/** `n1`, `n2`, … */
export function numbered(nodes: number, letter = 'n'): string[] {
  return Array.from({ length: nodes }, (_, node) => `${letter}${node + 1}`);
}

/** Nodes from the first on. */
export function firstNodes(count: number, from = 0): number[] {
  return Array.from({ length: count }, (_, node) => from + node);
}

/** For protocols in which all nodes are alike and any of them may lead. */
export const ALIKE = {
  nodeNames: ({ nodes }: { readonly nodes: number }): string[] => numbered(nodes),
  clients: { contacts: ({ nodes }: { readonly nodes: number }): number[] => firstNodes(nodes), choice: 'leader' },
} as const;
