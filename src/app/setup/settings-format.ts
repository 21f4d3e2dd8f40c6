/** A settings file format, with the operations needed to add a server. */
export interface Server {
  readonly command: string;
  readonly args: readonly string[];
  readonly [field: string]: unknown;
}

export interface SettingsFormat {
  /** Parses the text; empty text yields an empty object. Failures report `file`, line and column. */
  readonly read: (text: string, file: string) => unknown;
  /** Returns the text with the named server added or replaced. */
  readonly withServer: (text: string, section: string, name: string, server: Server) => string;
}
