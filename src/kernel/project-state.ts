/** The state of a project on which a saved search depends. */

export interface ProjectState {
  /** The version of quorate. */
  readonly version: string;
  /** Fingerprints the files as of the creation of this state, which may take seconds. Undefined if there are too many. */
  readonly code: (skipsMarkdown?: boolean) => string | undefined;
  /** A fingerprint of the variables that its processes inherit. */
  readonly environment: string;
  /** The paths that quorate itself writes, which `code` leaves out. */
  readonly outputs: readonly string[];
}
