/**
 * A format of settings files, with the operations that adding a server needs.
 */
export interface Server {
  readonly command: string;
  readonly args: readonly string[];
  readonly [member: string]: unknown;
}

export interface SettingsFormat {
  /** Parses the text; an empty one gives an empty object. Fails with line and column, and names `file`. */
  readonly read: (text: string, file: string) => unknown;
  /** The text with the server under that name, in place of an existing one. */
  readonly withServer: (text: string, section: string, name: string, server: Server) => string;
}
