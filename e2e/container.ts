/**
 * `npm run e2e -- container`: runs the plan of `container up` with the real package managers. A mount namespace stands in
 * for the container, with an empty file system for each volume. Run this as root, with Corepack and Python.
 */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { planContainer } from '../src/app/cli/container/plan.ts';
import { joinShellWords } from '../src/kernel/shell-words.ts';
import { saveInFolder } from '../src/runtime/files/save-file.ts';
import type { Check } from './check.ts';
import { runToSuccess } from './run-program.ts';

interface Project {
  readonly files: Readonly<Record<string, string | object>>;
  /** Writes the lock file and the packages of the host. */
  readonly install: string;
  /** Runs in the service's folder, and needs its dependency. */
  readonly start: string;
}

const SERVICE = 'apps/api';
const TIMEOUT_MS = 10 * 60_000;
const LIST_FILES = "find . ! -type d -printf '%p %s %T@\\n' | sort";
const PYPROJECT = '[project]\nname = "api"\nversion = "1"\nrequires-python = ">=3.9"\ndependencies = ["six"]\n';

/** Two versions of one package keep an installer from hoisting both. */
const workspace = (manifest: object): Project['files'] => ({
  'package.json': { private: true, dependencies: { ms: '2.1.3' }, ...manifest },
  'apps/api/package.json': {
    name: 'api',
    version: '1.0.0',
    scripts: { start: 'node --require ms --eval 0' },
    dependencies: { ms: '2.1.3' },
  },
  'apps/docs/package.json': { name: 'docs', version: '1.0.0', dependencies: { ms: '2.0.0' } },
});
const workspaces = ['apps/*'];
const withTool = (name: string, command: string): string =>
  `python3 -m venv ../tool && ../tool/bin/pip install --no-compile ${name} && ../tool/bin/${name} ${command}`;

const PROJECTS: Readonly<Record<string, Project>> = {
  npm: { files: workspace({ workspaces }), install: 'npm install', start: 'npm start' },
  pnpm: {
    files: { ...workspace({}), 'pnpm-workspace.yaml': 'packages: [apps/*]' },
    install: 'corepack pnpm@8 install',
    start: 'pnpm start',
  },
  'pnpm below npm': {
    files: workspace({}),
    install: `npm install && cd ${SERVICE} && corepack pnpm@10 install`,
    start: 'pnpm start',
  },
  'Yarn 1': { files: workspace({ workspaces }), install: 'corepack yarn@1 install', start: 'yarn start' },
  'Yarn 4': {
    files: { ...workspace({ workspaces, packageManager: 'yarn@4.9.1' }), '.yarnrc.yml': 'nodeLinker: node-modules' },
    install: 'corepack yarn install --no-immutable',
    start: 'yarn start',
  },
  uv: {
    files: { 'pyproject.toml': '[tool.uv.workspace]\nmembers = ["apps/*"]', 'apps/api/pyproject.toml': PYPROJECT },
    install: withTool('uv', 'sync --all-packages'),
    start: '../../.venv/bin/python -c "import six" && uv run python -c "import six"',
  },
  Poetry: {
    files: {
      'apps/api/pyproject.toml': `${PYPROJECT}[tool.poetry]\npackage-mode = false`,
      'apps/api/poetry.toml': 'virtualenvs.in-project = true',
    },
    install: withTool('poetry', `--directory ${SERVICE} install`),
    start: '.venv/bin/python -c "import six" && poetry run python -c "import six"',
  },
};

export function containerChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  return Object.entries(PROJECTS).map(([name, project], index) => ({
    name: `container: ${name}`,
    run: () => check(project, join(scratch, `${index}`), env),
  }));
}

async function check({ files, install, start }: Project, folder: string, env: Record<string, string>): Promise<string> {
  const [root, home] = [join(folder, 'my shop'), join(folder, 'home')];
  const run = async (program: string, ...args: string[]): Promise<string> =>
    (await runToSuccess(program, args, { cwd: root, env, timeoutMs: TIMEOUT_MS })).stdout;
  for (const [name, content] of Object.entries(files))
    saveInFolder(root, name, typeof content === 'string' ? content : JSON.stringify(content));
  await run('sh', '-c', install);
  const before = await run('sh', '-c', LIST_FILES);
  const plan = planContainer(root, join(root, SERVICE), {});
  for (const path of [home, ...plan.volumeFolders]) mkdirSync(path, { recursive: true });
  const variables = plan.run
    .filter((_, index) => plan.run[index - 1] === '--env')
    .map((each) => each.replace('/home/quorate', home));
  const commands = [
    ['export', `HOME=${home}`, `PATH=${home}/.local/bin:${env.PATH}`, ...variables],
    ...plan.volumeFolders.map((path) => ['mount', '-t', 'tmpfs', 'tmpfs', path]),
    ...plan.setup.slice(1).map(([, , workdir, , ...command]) => ['env', `--chdir=${workdir}`, ...command]),
    ['env', `--chdir=${SERVICE}`, 'sh', '-c', start],
  ];
  await run('unshare', '--mount', 'sh', '-c', commands.map((words) => joinShellWords(words)).join(' && '));
  assert.equal(await run('sh', '-c', LIST_FILES), before);
  return `the service starts, and the ${before.trim().split('\n').length} files of the host are unchanged`;
}
