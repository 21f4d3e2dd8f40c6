/** The outcomes of the last release's manual that have changed on purpose. */
import type { Outcome } from './manual.ts';

interface Break {
  readonly commands: readonly string[];
  /** The fields that their results no longer have. */
  readonly lacks?: readonly string[];
  /** The exit code and the verdict that they have now. */
  readonly outcome?: Partial<Pick<Outcome, 'exitCode' | 'verdict'>>;
  /** A quotation from its upgrade step in the changelog. */
  readonly step: string;
}

export const BREAKS: readonly Break[] = [];
