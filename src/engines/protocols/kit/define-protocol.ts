/**
 * Assembles a protocol definition: builds the correct config, applies the selected seeded bug and validates the result.
 */
import { checkSetup } from '../check-setup.ts';
import type { ProtocolDefinition, Setup } from '../definition.ts';
import type { NodeState } from '../protocol.ts';

export interface ProtocolParts<Config, State extends NodeState<Config>, Message, Durable>
  extends ProtocolDefinition<Config, State, Message, Durable> {
  /** Builds the config of the correct protocol. */
  configure(setup: Omit<Setup, 'variant'>): Config;
  /** Fails if config fields conflict. Runs after a seeded bug has been applied. */
  check?(this: void, config: Config, setup: Setup): void;
}

export function defineProtocol<Config, State extends NodeState<Config>, Message, Durable>({
  check,
  ...parts
}: ProtocolParts<Config, State, Message, Durable>): ProtocolDefinition<Config, State, Message, Durable> {
  const configure = (setup: Setup): Config => {
    checkSetup(parts, setup);
    const { nodes, settings, variant } = setup;
    const config = parts.configure({ nodes, settings });
    const bug = parts.variants.find(({ name }) => name === variant);
    const finalConfig = bug === undefined ? config : { ...config, ...bug.overrides(config, settings) };
    check?.(finalConfig, setup);
    return finalConfig;
  };
  return { ...parts, configure };
}

/** `n1`, `n2`, … */
export function numberedNames(nodes: number, letter = 'n'): string[] {
  return Array.from({ length: nodes }, (_, node) => `${letter}${node + 1}`);
}

/** Returns `count` consecutive node indices, starting at `from`. */
export function nodeRange(count: number, from = 0): number[] {
  return Array.from({ length: count }, (_, node) => from + node);
}

/** Node names and client routing for protocols in which all nodes are peers and any node may lead. */
export const PEER_NODES = {
  nodeNames: ({ nodes }: { readonly nodes: number }): string[] => numberedNames(nodes),
  clients: { contacts: ({ nodes }: { readonly nodes: number }): number[] => nodeRange(nodes), choice: 'leader' },
} as const;
