/**
 * The options of `quorate serve`. Common options are parsed without loading the CLI, because hosts wait for the server
 * at the start of every session.
 */

import { closestName } from '../../../kernel/closest-name.ts';
import { defined } from '../../../kernel/defined.ts';
import { attempt, fail } from '../../../kernel/failure.ts';
import { isDirectory } from '../../../runtime/files/find-program.ts';
import { selectTools } from '../../../runtime/registry/tool-groups.ts';
import type { ToolListing } from '../../../runtime/registry/tool-registry.ts';
import { RESPONSE_FORMATS, type ResponseFormat } from '../../../runtime/threads/response-format.ts';
import { existingFolder } from '../../setup/existing-folder.ts';
import { isExtension } from '../../setup/extension-settings.ts';

export interface ServeOptions {
  /** Folders in which calls may read files. Absent: the working directory, or none over HTTP. */
  readonly fileRoots?: readonly string[];
  /** Folders of an extension's setting that do not exist, and are skipped. */
  readonly missingFolders?: readonly string[];
  /** Folder whose programs the test tools may start. Absent: they are not served. */
  readonly programsFolder?: string;
  /** The file with the telemetry stores from which `interpret_logs` may fetch. */
  readonly sourcesFile?: string;
  /** The recipes that `test_implementation` may run. */
  readonly stores?: readonly string[];
  /** The default response format; `concise` if absent. */
  readonly answers?: ResponseFormat;
  /** Names of tools and groups; all tools when absent. */
  readonly tools?: readonly string[];
  /** Unparsed server limits, e.g. `threads=4`. */
  readonly limits?: readonly string[];
  /** Warnings about options that have no effect, for the server log. */
  readonly warnings?: readonly string[];
  /** Absent: over standard input and output. */
  readonly http?: HttpOptions;
}

export interface HttpOptions {
  readonly host: string;
  readonly port: number;
  readonly bearerToken?: string;
  readonly publicUrl?: string;
  readonly oauth?: { readonly issuer: string; readonly jwksUrl?: string; readonly audience?: string };
  readonly allowedHosts: readonly string[];
  readonly allowedOrigins: readonly string[];
}

/** The unparsed flags that apply to every transport. */
export interface CommonFlags {
  readonly files?: readonly string[];
  readonly run?: string;
  readonly sources?: string;
  readonly answers?: string;
  readonly tools?: string;
}

const FLAGS = new Map<string, keyof CommonFlags>([
  ['--files', 'files'],
  ['--run', 'run'],
  ['--answers', 'answers'],
  ['--tools', 'tools'],
]);

/**
 * Parses `args` if they start with `serve` and contain only common flags. Returns undefined otherwise, including for
 * invalid input.
 */
export function quickServeOptions(args: readonly string[], registry: ToolListing): ServeOptions | undefined {
  const [command, ...words] = args;
  if (command !== 'serve') return undefined;
  const values = new Map<keyof CommonFlags, string[]>();
  let current: string[] | undefined;
  for (const word of words) {
    const flag = FLAGS.get(word);
    if (flag !== undefined) {
      current = values.get(flag) ?? [];
      values.set(flag, current);
    } else if (current === undefined || word.startsWith('-')) return undefined;
    else current.push(word);
  }
  const answers = values.get('answers');
  const tools = values.get('tools');
  const run = values.get('run');
  if ([answers, tools, run].some((list) => list !== undefined && list.length !== 1)) return undefined;
  const flags = defined({ files: values.get('files'), answers: answers?.[0], tools: tools?.[0], run: run?.[0] });
  const options = attempt(() => commonOptions(flags, registry));
  return options.ok ? options.value : undefined;
}

export function commonOptions(
  { files, run, sources, answers, tools }: CommonFlags,
  registry: ToolListing,
): ServeOptions {
  const names = tools?.split(',').map((name) => name.trim());
  const served = names === undefined ? registry : selectTools(registry, names);
  const needsRun = served.tools.filter(({ startsPrograms }) => startsPrograms === true).map(({ name }) => name);
  const requestedTool = needsRun.find((name) => names?.includes(name));
  if (requestedTool !== undefined && run === undefined) failOnMissingRun(requestedTool);
  const isRunUnused = run !== undefined && needsRun.length === 0;
  // An extension passes a stored setting, whose folder may have been renamed or unplugged since.
  const missingFolders = isExtension(process.env) ? files?.filter((folder) => !isDirectory(folder)) : undefined;
  return defined({
    missingFolders,
    fileRoots: files?.filter((folder) => !missingFolders?.includes(folder)).map((folder) => existingFolder(folder)),
    programsFolder: run === undefined ? undefined : existingFolder(run, '--run'),
    sourcesFile: sources,
    answers: answers === undefined ? undefined : parseResponseFormat(answers),
    tools: names,
    warnings: isRunUnused
      ? ['--run has no effect: --tools does not include test_implementation or test_service']
      : undefined,
  });
}

/** Also used by `quorate ask`, which has the same flag. */
export function parseResponseFormat(text: string): ResponseFormat {
  const format = RESPONSE_FORMATS.find((each) => each === text);
  if (format !== undefined) return format;
  return fail('input/invalid', {
    message: 'there is no such response format',
    path: '--answers',
    received: JSON.stringify(text.slice(0, 80)),
    expected: `one of ${RESPONSE_FORMATS.join(', ')}`,
    nextStep: `For example: --answers ${closestName(text, RESPONSE_FORMATS) ?? 'brief'}`,
  });
}

function failOnMissingRun(tool: string): never {
  return fail('input/missing', {
    message: `${tool} is served only with --run`,
    path: '--tools',
    received: JSON.stringify(tool),
    expected: '--run with the folder of the programs that it may start',
    nextStep: `For example: quorate serve --tools ${tool} --run .`,
  });
}
