/** The outcomes of the last release's manual that have changed on purpose. */

interface Break {
  readonly commands: readonly string[];
  /** The fields that their results no longer have. */
  readonly lacks: readonly string[];
  /** A quotation from its upgrade step in the changelog. */
  readonly step: string;
}

export const BREAKS: readonly Break[] = [];
