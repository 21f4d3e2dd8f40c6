/** The simulated languages. Each is loaded on demand, and a simulator thread loads only those of its programs. */
import { closeSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';
import { type FileCoverage, mergeCoverage } from '../../kernel/code-coverage.ts';
import { invariant, itemAt } from '../../kernel/invariant.ts';
import { NotSimulatable, type Sandbox } from '../../kernel/sandbox.ts';
import type { Build, Language, Launch } from './language.ts';

/** In the order in which they are asked. */
const LANGUAGES: Readonly<Record<string, () => Promise<Language>>> = {
  javascript: async () => (await import('./javascript/javascript.ts')).javascript,
  python: async () => (await import('./python/python.ts')).python,
  go: async () => (await import('./go/go.ts')).go,
};

const SIMULATED = 'JavaScript, TypeScript, Go and Python';

export interface PreparedProgram {
  /** The key for `loadLanguage`. */
  readonly languageId: string;
  readonly build: Build;
}

export function loadLanguage(id: string): Promise<Language> {
  const load = LANGUAGES[id];
  invariant(load !== undefined, `${id} is a simulated language`);
  return load();
}

/** Loads the programs into one sandbox, in which `NodeHost.program` selects one of them. */
export async function loadPrograms(programs: readonly PreparedProgram[]): Promise<Sandbox> {
  const sandboxes: Sandbox[] = [];
  const close = (): void => {
    for (const sandbox of sandboxes) sandbox.close();
  };
  try {
    for (const { languageId, build } of programs) sandboxes.push(await (await loadLanguage(languageId)).load(build));
  } catch (error) {
    close();
    throw error;
  }
  const kept: FileCoverage[] = [];
  const takeCoverage = (): FileCoverage[] =>
    mergeCoverage([...kept.splice(0), ...sandboxes.flatMap((sandbox) => sandbox.takeCoverage?.() ?? [])]);
  return {
    start: (host) => itemAt(sandboxes, host.program ?? 0).start(host),
    takeCoverage,
    suspendCoverage: () => {
      const before = takeCoverage();
      return () => {
        takeCoverage();
        kept.push(...before);
      };
    },
    takeAssumptions: () => [...new Set(sandboxes.flatMap((sandbox) => sandbox.takeAssumptions?.() ?? []))],
    close,
  };
}

/** Throws `NotSimulatable` if no language accepts the command. */
export async function prepareProgram(launch: Launch): Promise<PreparedProgram> {
  for (const [languageId, load] of Object.entries(LANGUAGES)) {
    const build = await (await load()).prepare(launch);
    if (build !== undefined) return { languageId, build };
  }
  const [file = ''] = launch.command;
  throw new NotSimulatable(
    isShell(file)
      ? `${basename(file)} is a shell wrapper; pass the command that it runs instead (${SIMULATED} are simulated)`
      : `${basename(file)} is not source code in a simulated language (${SIMULATED})`,
  );
}

const SHELL_NAME = /^(?:ba|da|k|z)?sh$|\.(?:ba)?sh$/;
const SHELL_SHEBANG = /^#!.*[/ ](?:ba|da|k|z)?sh\b/;
const SHEBANG_BYTES_MAX = 128;

function isShell(file: string): boolean {
  if (SHELL_NAME.test(basename(file))) return true;
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    const head = Buffer.alloc(SHEBANG_BYTES_MAX);
    return SHELL_SHEBANG.test(head.toString('latin1', 0, readSync(descriptor, head)));
  } catch {
    // A directory, or a file without read permission.
    return false;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
