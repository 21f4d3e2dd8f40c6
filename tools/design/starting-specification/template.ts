export interface Sizes {
  readonly nodes: number;
  /** Replicas of each data item. */
  readonly replicas: number;
  readonly quorum: number;
  readonly failures: number;
}

export interface StartingDesign {
  readonly text: string;
  readonly invariants: readonly string[];
  readonly properties: readonly string[];
}
