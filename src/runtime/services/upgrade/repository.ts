/** Reads a git repository. No command writes to its work tree, index or references. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type CommandError, describeCommandError } from '../../native/compile-c.ts';

const SETTINGS = [
  'core.fsmonitor=false',
  'core.splitIndex=false',
  'core.sparseCheckout=false',
  'core.hooksPath=/dev/null',
];

export class Repository {
  readonly root: string;

  static async containing(directory: string, revision: string): Promise<Repository> {
    const root = await git(directory, ['rev-parse', '--show-toplevel']).catch((error: CommandError) =>
      failOnRevision(
        revision,
        `there is no such folder, and git found no repository (${describeCommandError(error)})`,
        'Put the old version into a folder, and name it, as in upgrade: { from: ../previous }.',
      ),
    );
    return new Repository(root);
  }

  private constructor(root: string) {
    this.root = root;
  }

  async commitOf(revision: string): Promise<string> {
    const { root } = this;
    return git(root, ['rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`]).catch(async () =>
      (await git(root, ['rev-parse', '--is-shallow-repository'])) === 'true'
        ? failOnRevision(
            revision,
            'this shallow clone does not have the revision',
            'Fetch it, as with git fetch --unshallow origin "+refs/heads/*:refs/remotes/origin/*". In GitHub Actions, give actions/checkout fetch-depth: 0.',
          )
        : failOnRevision(
            revision,
            'there is no such revision or folder',
            'Run git fetch, or name another one, as in upgrade: { from: HEAD~1 }.',
          ),
    );
  }

  /** The files of the work tree that are not ignored. */
  currentFiles(): Promise<string[]> {
    return this.list('ls-files', '--cached', '--others', '--exclude-standard');
  }

  /** The untracked and ignored entries. A folder without a tracked file is one entry. */
  untrackedEntries(): Promise<string[]> {
    return this.list('ls-files', '--others', '--directory');
  }

  filesOf(commit: string): Promise<string[]> {
    return this.list('ls-tree', '-r', '--name-only', commit);
  }

  /** Uses an index of its own. Unlike `git archive`, this keeps the files that have the attribute export-ignore. */
  async export(commit: string, folder: string): Promise<void> {
    const env = { GIT_INDEX_FILE: `${folder}.index` };
    await git(this.root, ['read-tree', commit], env);
    await git(this.root, ['checkout-index', '--all', `--prefix=${folder}/`], env);
  }

  private async list(command: string, ...args: string[]): Promise<string[]> {
    return (await git(this.root, [command, '-z', ...args])).split(/\/?\0/).filter(Boolean);
  }
}

export function failOnRevision(revision: string, message: string, nextStep: string): never {
  return fail('input/invalid', {
    message,
    path: 'field upgrade.from',
    received: renderReceived(revision),
    expected: 'a git revision, or a folder relative to the test file, with the version that is deployed',
    nextStep,
  });
}

async function git(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  const options = { cwd, env: { ...process.env, ...env }, maxBuffer: Infinity };
  const { stdout } = await promisify(execFile)('git', [...SETTINGS.flatMap((each) => ['-c', each]), ...args], options);
  return stdout.replace(/\n$/, '');
}
