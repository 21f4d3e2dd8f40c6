/**
 * Published quorum constructions by name. Each yields a read and a write expression over nodes 0 to n - 1, a size
 * formula and a reference. Invalid sizes are rejected with a suggestion of valid sizes.
 */
import type { BuiltConstruction, Construction, ConstructionRequest } from './construction.ts';
import { crumblingWall, gridQuorums, maekawaGrid, wheelQuorums } from './grid-constructions.ts';
import { projectivePlane } from './projective-plane.ts';
import { flexiblePaxos, majorityQuorums, readOneWriteAll, weightedVoting } from './threshold-constructions.ts';
import { hierarchicalQuorums, treeQuorums } from './tree-constructions.ts';

const BUILDERS = {
  majority: majorityQuorums,
  read_one_write_all: readOneWriteAll,
  weighted_voting: weightedVoting,
  flexible_paxos: flexiblePaxos,
  grid: gridQuorums,
  maekawa_grid: maekawaGrid,
  tree: treeQuorums,
  hierarchical: hierarchicalQuorums,
  crumbling_wall: crumblingWall,
  wheel: wheelQuorums,
  projective_plane: projectivePlane,
} as const satisfies Record<string, (request: ConstructionRequest) => BuiltConstruction>;

export type ConstructionName = keyof typeof BUILDERS;
export const CONSTRUCTIONS = Object.keys(BUILDERS) as ConstructionName[];

export interface NamedConstructionRequest {
  readonly construction: ConstructionName;
  readonly nodeCount?: number | undefined;
  /** Dimensions; their meaning depends on the construction. */
  readonly shape?: readonly number[] | undefined;
  /** Votes of each node, for weighted voting. */
  readonly votes?: readonly number[] | undefined;
}

export function construct({ construction, nodeCount, shape, votes }: NamedConstructionRequest): Construction {
  const built: BuiltConstruction = BUILDERS[construction]({ nodeCount, shape, votes });
  return { writes: built.reads, assumptions: [], ...built };
}
