/** Fingerprints what a test runs, so that a stopped search resumes only on the same project. */
import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import packageJson from '../../../package.json' with { type: 'json' };
import { fingerprint } from '../../kernel/canonical-json.ts';
import type { ProjectState } from '../../kernel/project-state.ts';
import { codeFingerprint, MARKDOWN } from '../files/code-fingerprint.ts';
import { isDirectory, isFile } from '../files/find-program.ts';
import { isOutputName } from '../files/output-names.ts';
import { findProjectRoot } from '../files/source-tree.ts';
import { programEnvironment } from '../processes/program-environment.ts';
import { stateDirectory } from '../store/state-directory.ts';

/** These differ between two terminals of one user. */
const SESSION_VARIABLE =
  /^(?:_|SHLVL|(?:OLD)?PWD|COLUMNS|LINES|WINDOWID|STY|GPG_TTY|TMUX(?:_PANE)?|TERM|(?:TERM|SSH|XDG_SESSION|VSCODE|GNOME_TERMINAL)_\w+)$/;

/** `testFile` may be the folder of a quorate.yaml. `oldRoot` has the other version of an upgrade. */
export function projectState(testFile: string, outputPaths: readonly string[], oldRoot?: string): ProjectState {
  const startMs = Date.now() + 1;
  const outputs = new Set([
    ...outputPaths.map((path) => resolve(path)),
    ...redirectedOutputs(),
    stateDirectory(process.env),
  ]);
  const root = projectRoot(isDirectory(testFile) ? resolve(testFile, 'quorate.yaml') : resolve(testFile));
  const variables = Object.entries(programEnvironment(process.env)).filter(([name]) => !SESSION_VARIABLE.test(name));
  return {
    version: packageJson.version,
    code: (skipsMarkdown = false) => {
      const isIgnored = (path: string): boolean =>
        outputs.has(path) || isOutputName(basename(path)) || (skipsMarkdown && MARKDOWN.test(path));
      const parts = [root, oldRoot ?? []].flat().map((folder) => codeFingerprint(folder, isIgnored, startMs));
      return parts.includes(undefined) ? undefined : parts.join() + (oldRoot ?? '');
    },
    environment: fingerprint(Object.fromEntries(variables)),
    outputs: [...outputs],
  };
}

function redirectedOutputs(): string[] {
  return ['/proc/self/fd/1', '/proc/self/fd/2'].filter((link) => isFile(link)).map((link) => readlinkSync(link));
}

/**
 * The highest folder that the test file refers to, or the nearest one above it with a manifest. Outside a repository,
 * such a manifest may be unrelated, as in a home folder.
 */
function projectRoot(testFile: string): string {
  const parents = (isFile(testFile) ? readFileSync(testFile, 'utf8') : '').match(
    /(?<![\w./])\.\.(?:\/\.\.)*(?![\w.])/g,
  );
  const start = resolve(dirname(testFile), parents?.sort().at(-1) ?? '.');
  for (let folder = start; folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, '.git'))) return resolve(folder, findProjectRoot(start, folder) ?? start);
  return start;
}
