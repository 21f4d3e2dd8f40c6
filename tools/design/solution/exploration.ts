/** The result of model-checking a protocol on a small cluster. */
export interface Exploration {
  readonly protocol: string;
  readonly isExhaustive: boolean;
  readonly states: number;
  /** Names of the properties that hold. */
  readonly held: readonly string[];
  /** Names of the violated properties. */
  readonly broken: readonly string[];
  /** Human-readable description of the bounds. */
  readonly bounds: string;
  /** The tool call that reproduces the check. */
  readonly call: string;
}
