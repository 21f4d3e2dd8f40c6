/** The manifest of the MCP bundle (`.mcpb`) for Claude Desktop. Format version 0.3 has the widest host support. */
import { READ_SETTING, RUN_SETTING, SOURCES_SETTING } from '../../src/app/setup/extension-settings.ts';
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';

interface PackageMetadata {
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly keywords: readonly string[];
}

/** Claude Desktop runs a bundle in its own Node, which comes from Electron. Electron 40 to 45 have Node 24. */
export const DESKTOP_NODE_RANGE = '>=24.0.0';

/** The host substitutes the placeholders, and expands the folder list into one argument per folder. */
// biome-ignore-start lint/suspicious/noTemplateCurlyInString: placeholders of the format
const SERVER = ['${__dirname}/server/quorate.mjs', 'serve', '--answers', 'brief', '--files', '${user_config.folders}'];
const ENVIRONMENT = {
  QUORATE_EXTENSION: 'claude-desktop',
  QUORATE_RUN_FOLDER: '${user_config.run_folder}',
  QUORATE_SOURCES: '${user_config.sources}',
  QUORATE_LINUX: '${user_config.linux}',
  QUORATE_LINUX_MOUNT: '${user_config.linux_mount}',
};
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: placeholders of the format

export function mcpbManifest(metadata: PackageMetadata, registry: ToolRegistry): object {
  return {
    manifest_version: '0.3',
    name: 'quorate',
    display_name: 'Quorate',
    version: metadata.version,
    description: 'Tests your code for races and crashes, checks distributed designs and diagnoses clusters.',
    long_description: metadata.description,
    author: { name: 'quorate contributors' },
    icon: 'icon.png',
    server: {
      type: 'node',
      entry_point: 'server/quorate.mjs',
      mcp_config: { command: 'node', args: SERVER, env: ENVIRONMENT },
    },
    user_config: {
      folders: {
        type: 'directory',
        title: READ_SETTING,
        description: 'Quorate can read files only in these folders. If none is set, it reads no files.',
        multiple: true,
        required: false,
        default: [],
      },
      run_folder: {
        type: 'directory',
        title: RUN_SETTING,
        description:
          'Quorate can run the programs in this folder with your permissions, to test them under faults. If none is set, it runs no programs.',
        required: false,
        default: '',
      },
      sources: {
        type: 'file',
        title: SOURCES_SETTING,
        description:
          'Quorate may read incidents from the stores in this YAML file. If none is set, it makes no request.',
        required: false,
        default: '',
      },
      linux: {
        type: 'string',
        title: 'Linux command (QUORATE_LINUX)',
        description:
          'Service tests need Linux. Enter the command that reaches one with quorate installed, such as ssh HOST (tested) or wsl. Leave it empty for the experimental quorate container up.',
        required: false,
        default: '',
      },
      linux_mount: {
        type: 'string',
        title: 'Linux mount (QUORATE_LINUX_MOUNT)',
        description: 'HOST_FOLDER=LINUX_FOLDER, if that Linux mounts the project at another path.',
        required: false,
        default: '',
      },
    },
    tools: registry.tools.map(({ name, description }) => ({ name, description })),
    // Prompts take arguments, so the host must fetch them from the server.
    prompts_generated: true,
    keywords: metadata.keywords,
    license: metadata.license,
    compatibility: { platforms: ['darwin', 'win32', 'linux'], runtimes: { node: DESKTOP_NODE_RANGE } },
  };
}
