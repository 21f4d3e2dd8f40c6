/**
 * The user settings of the Claude Code plugin and the Claude Desktop bundle. Their manifests pass the settings as
 * environment variables, because a manifest cannot omit a flag when its setting is empty.
 */
import { isAbsolute, join, resolve } from 'node:path';
import type { Failure } from '../../kernel/failure.ts';
import { isDirectory } from '../../runtime/files/find-program.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';

export interface ExtensionSettings {
  /** Folders that calls may read, in addition to the server's default. */
  readonly readFolders: readonly string[];
  readonly runFolder: string | undefined;
  readonly sourcesFile: string | undefined;
  /** Assignments in the format of `--limit`. */
  readonly limits: readonly string[];
  /** Whether the test tools are listed without a folder, so that their refusal can name the setting. */
  readonly alwaysListsTests: boolean;
  /** Configured folders that do not exist. They are skipped, so that the other tools still work. */
  readonly warnings: readonly string[];
  /** The next step after a refusal, by failure code. */
  readonly advice: Readonly<Partial<Record<Failure['code'], string>>>;
}

/** The titles that the hosts show for the settings. */
export const READ_SETTING = 'Folders with logs and histories';
export const RUN_SETTING = 'Folder with programs to test';
export const SOURCES_SETTING = 'File with telemetry stores';

const EXTENSIONS = new Map([
  ['claude-code', { location: 'with /plugin configure quorate@quorate, then restart Claude Code', hasShell: true }],
  ['claude-desktop', { location: 'in Settings > Extensions > Quorate', hasShell: false }],
]);

export function isExtension(environment: Readonly<Record<string, string | undefined>>): boolean {
  return EXTENSIONS.has(environment.QUORATE_EXTENSION ?? '');
}

/**
 * Returns undefined unless an extension started the server. Relative folders are resolved against `project`.
 * `flagFolders` are further read folders, which the manifest passed as arguments.
 */
export function extensionSettings(
  environment: Readonly<Record<string, string | undefined>>,
  project: string,
  home: string,
  flagFolders: readonly string[] = [],
): ExtensionSettings | undefined {
  const extension = EXTENSIONS.get(environment.QUORATE_EXTENSION ?? '');
  if (extension === undefined) return undefined;
  const { location, hasShell } = extension;
  const absolute = (path: string): string =>
    /^~(?:$|[\\/])/.test(path) ? join(home, path.slice(1)) : isAbsolute(path) ? path : resolve(project, path);
  const readText = settingValue(environment.QUORATE_READ_FOLDERS);
  // Claude Code joins a list with commas, but a single folder may also contain one.
  const readList = isDirectory(absolute(readText)) ? [readText] : readText.split(',').map((path) => path.trim());
  const read = [...readList, ...flagFolders.map(settingValue)].filter((path) => path !== '').map(absolute);
  const run = [settingValue(environment.QUORATE_RUN_FOLDER)].filter((path) => path !== '').map(absolute);
  const [readWarnings, runWarnings] = [missingFolders(read, READ_SETTING), missingFolders(run, RUN_SETTING)];
  const sources = settingValue(environment.QUORATE_SOURCES);
  const callSeconds = settingValue(environment.QUORATE_CALL_SECONDS);
  const inShell = (command: string): string[] =>
    hasShell ? [`Or run ${command} in the shell, which needs no setting.`] : [];
  return {
    readFolders: read.filter(isDirectory),
    runFolder: run.find(isDirectory),
    sourcesFile: sources === '' ? undefined : absolute(sources),
    limits: callSeconds === '' ? [] : [`call_seconds=${Math.round(Number(callSeconds))}`],
    alwaysListsTests: hasShell,
    warnings: [...readWarnings, ...runWarnings],
    advice: {
      'file/not_allowed': [
        ...readWarnings,
        `Send the text instead, or ask the user to add the folder to the setting "${READ_SETTING}" ${location}.`,
        ...inShell('quorate logs, quorate check or quorate spec'),
      ].join(' '),
      'source/not_configured': `Pass exported files, or ask the user to choose the setting "${SOURCES_SETTING}" ${location}.`,
      'program/not_allowed': [
        ...runWarnings,
        ...run.filter(isDirectory).map((folder) => `Name a file in ${folder}, relative to that folder.`),
        `To allow a folder, ask the user to change the setting "${RUN_SETTING}" ${location}.`,
        ...inShell('quorate test FILE or quorate scan RECORDING'),
      ].join(' '),
    },
  };
}

/** Wraps `executor` so that a refusal names the setting, instead of a flag that the user cannot pass. */
export function withSettingsAdvice(
  settings: Pick<ExtensionSettings, 'advice'> | undefined,
  executor: ToolExecutor,
): ToolExecutor {
  if (settings === undefined) return executor;
  return {
    call: async (toolName, args, options) => {
      const outcome = await executor.call(toolName, args, options);
      // A refused field is fixed in the test file, whose folder is already allowed.
      if (outcome.ok || outcome.failure.path?.startsWith('field ')) return outcome;
      const nextStep = settings.advice[outcome.failure.code];
      return nextStep === undefined ? outcome : { ...outcome, failure: { ...outcome.failure, nextStep } };
    },
    close: () => executor.close(),
  };
}

/** Some hosts leave the placeholder in place when a setting is unset. */
export function settingValue(value = ''): string {
  return value.startsWith('${user_config.') ? '' : value.trim();
}

function missingFolders(folders: readonly string[], setting: string): string[] {
  return folders
    .filter((folder) => !isDirectory(folder))
    .map((folder) => `The setting "${setting}" names ${folder}, which is not a directory.`);
}
