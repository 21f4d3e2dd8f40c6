/** The MCP hosts that quorate can be added to. Adding a host takes one entry here. */
import type { Folders } from './folders.ts';

/**
 * `commented-json` allows comments but no trailing commas; `jsonc` allows both. A file that its host cannot parse is
 * rejected.
 */
export type SettingsLanguage = 'json' | 'commented-json' | 'jsonc' | 'toml';

export interface Host {
  readonly title: string;
  /** The per-user server settings file, as a base directory and path segments. */
  readonly file: (folders: Folders) => readonly [folder: string, ...names: string[]];
  readonly language: SettingsLanguage;
  /** The top-level key that contains the servers by name. */
  readonly section: string;
  /** Fields that a server entry needs in addition to `command` and `args`. */
  readonly extraFields?: Readonly<Record<string, string>>;
  /** The host's own command that adds a server. */
  readonly addCommand?:
    | ((name: string, command: readonly [program: string, ...args: string[]]) => readonly string[])
    | undefined;
  /** The step that the user must take after the server is added. */
  readonly followUp: string;
}

export const HOSTS: Readonly<Record<string, Host>> = {
  'claude-code': {
    title: 'Claude Code',
    file: ({ home, variable }) => [variable('CLAUDE_CONFIG_DIR') ?? home, '.claude.json'],
    language: 'json',
    section: 'mcpServers',
    addCommand: (name, command) => ['claude', 'mcp', 'add', '--scope', 'user', name, '--', ...command],
    followUp: 'Start a new session of Claude Code; /mcp shows the server.',
  },
  'claude-desktop': {
    title: 'Claude Desktop',
    file: ({ applicationData, packagedData }) => [
      packagedData('Claude_') ?? applicationData,
      'Claude',
      'claude_desktop_config.json',
    ],
    language: 'json',
    section: 'mcpServers',
    followUp: 'Quit Claude Desktop completely (closing the window is not enough) and restart it.',
  },
  cursor: {
    title: 'Cursor',
    file: ({ home }) => [home, '.cursor', 'mcp.json'],
    language: 'jsonc',
    section: 'mcpServers',
    followUp: 'Restart Cursor; its settings list the server under MCP.',
  },
  vscode: {
    title: 'VS Code',
    file: ({ applicationData }) => [applicationData, 'Code', 'User', 'mcp.json'],
    language: 'jsonc',
    section: 'servers',
    extraFields: { type: 'stdio' },
    addCommand: (name, [command, ...args]) => ['code', '--add-mcp', JSON.stringify({ name, command, args })],
    followUp: 'Run "MCP: List Servers" from the Command Palette of VS Code, and start the server there.',
  },
  windsurf: {
    title: 'Windsurf',
    file: ({ home }) => [home, '.codeium', 'windsurf', 'mcp_config.json'],
    language: 'jsonc',
    section: 'mcpServers',
    followUp: 'Press the refresh button of the MCP servers in Cascade, or restart Windsurf.',
  },
  zed: {
    title: 'Zed',
    file: ({ platform, home, applicationData }) => {
      if (platform === 'darwin') return [home, '.config', 'zed', 'settings.json'];
      return [applicationData, platform === 'win32' ? 'Zed' : 'zed', 'settings.json'];
    },
    language: 'jsonc',
    section: 'context_servers',
    followUp: 'Zed starts the server immediately; the settings of its Agent Panel show a green dot beside it.',
  },
  codex: {
    title: 'Codex',
    file: ({ home, variable }) => {
      const codexHome = variable('CODEX_HOME');
      return codexHome === undefined ? [home, '.codex', 'config.toml'] : [codexHome, 'config.toml'];
    },
    language: 'toml',
    section: 'mcp_servers',
    addCommand: (name, command) => ['codex', 'mcp', 'add', name, '--', ...command],
    followUp: 'Start a new session of Codex; /mcp shows the server.',
  },
  'gemini-cli': {
    title: 'Gemini CLI',
    file: ({ home, variable }) => [variable('GEMINI_CLI_HOME') ?? home, '.gemini', 'settings.json'],
    language: 'commented-json',
    section: 'mcpServers',
    addCommand: (name, command) => ['gemini', 'mcp', 'add', '--scope', 'user', name, ...command],
    followUp: 'Restart Gemini CLI in a trusted folder; /mcp shows the server.',
  },
};
