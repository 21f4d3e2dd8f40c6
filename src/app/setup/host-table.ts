/**
 * The programs that quorate can be added to, with all facts about each. A new host is one entry here.
 */
import type { Folders } from './folders.ts';

/**
 * `commented-json` has comments but no trailing commas; `jsonc` has both. A file that its host cannot read is refused.
 */
export type SettingsLanguage = 'json' | 'commented-json' | 'jsonc' | 'toml';

export interface Host {
  readonly title: string;
  /** The settings file with this user's servers: a folder, and the path below it. */
  readonly file: (folders: Folders) => readonly [folder: string, ...names: string[]];
  readonly language: SettingsLanguage;
  /** The member of the file that holds the servers by name. */
  readonly section: string;
  /** Members that a server needs besides `command` and `args`. */
  readonly members?: Readonly<Record<string, string>>;
  /** The host's own command that adds a server. */
  readonly addCommand?:
    | ((name: string, command: readonly [program: string, ...args: string[]]) => readonly string[])
    | undefined;
  /** What is left to do once the server is in the file. */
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
    followUp: 'Quit Claude Desktop, not only its window, and start it again.',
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
    members: { type: 'stdio' },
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
    followUp: 'Zed starts the server at once; the settings of its Agent Panel show a green dot beside it.',
  },
  codex: {
    title: 'Codex',
    file: ({ home, variable }) => {
      const own = variable('CODEX_HOME');
      return own === undefined ? [home, '.codex', 'config.toml'] : [own, 'config.toml'];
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
    followUp: 'Start Gemini CLI again, in a folder that it trusts; /mcp shows the server.',
  },
};
