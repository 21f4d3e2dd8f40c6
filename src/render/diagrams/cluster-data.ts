/** The input of the cluster diagram: the nodes in their sites, and the effect of each loss on reads and writes. */
import type { VerdictStatus } from '../../kernel/verdict.ts';

export interface ClusterDiagram {
  /** The system and its quorums, e.g. "etcd, 5 nodes: quorums of 3". */
  readonly subject: string;
  readonly nodes: readonly DiagramClusterNode[];
  readonly tables: readonly LossTable[];
  /** Two quorums that share too few nodes. */
  readonly counterexample?: QuorumPair | undefined;
  /** Sentences that qualify every row. */
  readonly footnotes: readonly string[];
}

export interface DiagramClusterNode {
  readonly name: string;
  /** The label of its site, e.g. "Site paris". */
  readonly site: string | undefined;
  /** What distinguishes it from a plain voter with data, e.g. "arbiter". */
  readonly role: string | undefined;
  readonly state: 'up' | 'behind' | 'down';
}

export interface LossTable {
  readonly heading: string;
  readonly rows: readonly LossRow[];
}

/** `can stop`: the result depends on a placement or a role that is not known. */
export type Operation = 'continue' | 'can stop' | 'stop';

export interface LossEffect {
  readonly reads: Operation;
  readonly writes: Operation;
  /** Sentences that qualify the result, e.g. "Writes stop for clients at dc1." */
  readonly notes: readonly string[];
}

export interface LossRow extends LossEffect {
  readonly label: string;
  /** Node indices, including the nodes that were already down. */
  readonly down: readonly number[];
  /** True if the row stands for several losses with the same effect, of which `down` is one. */
  readonly isExample: boolean;
  /** The nodes that are up but behind. */
  readonly behind: readonly number[];
}

export interface QuorumPair {
  readonly heading: string;
  readonly quorums: readonly { readonly label: string; readonly nodes: readonly number[] }[];
}

/** The answer that the diagram illustrates. */
export interface ClusterConclusion {
  readonly verdict?: VerdictStatus | undefined;
  /** The first sentence of the summary. */
  readonly outcome: string;
  /** The remedy and the conditions of the summary. */
  readonly notes: readonly string[];
  readonly summary: string;
  readonly assumptions: readonly string[];
}

/** The steps of a maintenance plan against the members. */
export interface PlanDiagram {
  readonly subject: string;
  /** The members of a site are adjacent. */
  readonly columns: readonly Pick<DiagramClusterNode, 'name' | 'site'>[];
  readonly plans: readonly { readonly heading: string; readonly rows: readonly PlanRow[] }[];
}

export type MemberMark = 'up' | 'leader' | 'learner' | 'catching up' | 'down' | 'unknown' | 'no member';

export interface PlanRow {
  readonly label: string;
  /** By column, after the step. */
  readonly marks: readonly MemberMark[];
  readonly risk?: 'exposed' | 'fails';
  readonly note?: string;
}
