/** Fingerprints what a test runs, so that a stopped search resumes only on the same project. */
import { readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import packageJson from '../../../package.json' with { type: 'json' };
import { fingerprint } from '../../kernel/canonical-json.ts';
import type { ProjectState } from '../../kernel/services/project-state.ts';
import { codeFingerprint } from '../files/code-fingerprint.ts';
import { isDirectory, isFile } from '../files/find-program.ts';
import { isOutputName } from '../files/output-names.ts';
import { repositoryOf } from '../files/source-tree.ts';
import { findChanged, inputsAsOf } from '../services/inputs/traced-files.ts';
import { inheritedVariables } from '../services/inputs/variables.ts';
import { stateDirectory } from '../store/state-directory.ts';

interface LocalProjectState extends ProjectState {
  /** Fingerprints the repository, or only the project, which may take seconds. Undefined if there are too many files. */
  readonly code: (scope: 'project' | 'repository') => string | undefined;
}

/** `testFile` may be the folder of a quorate.yaml. `oldRoot` has the other version of an upgrade. */
export function projectState(testFile: string, outputPaths: readonly string[], oldRoot?: string): LocalProjectState {
  const startMs = Date.now() + 1;
  const outputs = [
    ...new Set([...outputPaths.map((path) => resolve(path)), ...redirectedOutputs(), stateDirectory(process.env)]),
  ];
  const code: LocalProjectState['code'] = (scope) => {
    const root = projectRoot(isDirectory(testFile) ? resolve(testFile, 'quorate.yaml') : resolve(testFile));
    const top = scope === 'repository' ? (repositoryOf(root) ?? root) : root;
    const isIgnored = (path: string): boolean => outputs.includes(path) || isOutputName(basename(path));
    const parts = [top, oldRoot ?? []].flat().map((folder) => codeFingerprint(folder, isIgnored, startMs));
    return parts.includes(undefined) ? undefined : parts.join();
  };
  return {
    version: packageJson.version,
    code,
    dependencies: (used, earlier = { inputs: [] }) => {
      if ('tree' in earlier) return earlier;
      if (used === undefined) {
        const tree = code('repository');
        return tree === undefined ? undefined : { tree };
      }
      const known = new Set([...outputs, ...earlier.inputs.map(([path]) => path)]);
      const added = used.filter((path) => !known.has(path) && !path.split('/').some(isOutputName));
      return { inputs: [...earlier.inputs, ...inputsAsOf(added, startMs)] };
    },
    findChanged: (dependencies) => {
      if ('inputs' in dependencies) return findChanged(dependencies.inputs, outputs);
      return dependencies.tree === code('repository') ? undefined : 'a file of the project';
    },
    environment: fingerprint(inheritedVariables()),
    outputs,
  };
}

function redirectedOutputs(): string[] {
  return ['/proc/self/fd/1', '/proc/self/fd/2'].filter((link) => isFile(link)).map((link) => readlinkSync(link));
}

/** The highest folder that the test file refers to. */
function projectRoot(testFile: string): string {
  const parents = (isFile(testFile) ? readFileSync(testFile, 'utf8') : '').match(
    /(?<![\w./])\.\.(?:\/\.\.)*(?![\w.])/g,
  );
  return resolve(dirname(testFile), parents?.sort().at(-1) ?? '.');
}
