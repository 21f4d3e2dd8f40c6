/** Derives the Docker commands of `quorate container up` from the files of a project. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isMap, parseDocument } from 'yaml';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { packageFolder } from '../../../runtime/package-folder.ts';
import { ProjectFolder } from '../../../runtime/services/project-folder.ts';
import { linuxPath } from '../../linux/paths.ts';
import { containerName } from '../../linux/target.ts';

export interface ContainerFlags {
  readonly base?: string;
  readonly stores?: string;
}

/** Each command is a list of arguments for `docker`. */
export interface ContainerPlan {
  readonly build: readonly string[];
  readonly run: readonly string[];
  readonly setup: readonly (readonly string[])[];
  /** The folders of this machine that a volume hides. */
  readonly volumeFolders: readonly string[];
}

/** The stores of scripts/install-service-tools.sh. */
const STORES = ['postgres', 'mysql', 'redis', 'rabbitmq', 'sqlite'];
const HOME = '/home/quorate';
/** The volume may hold an environment for the Python of an earlier base image. */
const PIP_INSTALL = 'rm -rf .venv/* && python3 -m venv .venv && .venv/bin/pip install';
/** The install commands of each dependency folder, by the file that selects them. The first match wins. */
const INSTALLERS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  node_modules: {
    'package-lock.json': 'npm ci',
    'pnpm-lock.yaml': `corepack pnpm install --frozen-lockfile --store-dir ${HOME}/pnpm`,
    'yarn.lock': 'corepack yarn install --frozen-lockfile',
    'package.json': 'npm install --no-package-lock',
  },
  '.venv': {
    'uv.lock': `${PIP_INSTALL} uv && .venv/bin/uv sync --frozen --inexact --python .venv/bin/python`,
    'requirements.txt': `${PIP_INSTALL} --requirement requirements.txt`,
    'pyproject.toml': `${PIP_INSTALL} --editable .`,
  },
};

/** `root` is the repository, and `folder` is the service in it. */
export function planContainer(root: string, folder: string, { base, stores }: ContainerFlags): ContainerPlan {
  const name = containerName(root);
  // Windows reports the owner 0, and its mounts are writable by every user.
  const { uid, gid } = process.platform === 'win32' ? { uid: 1000, gid: 1000 } : statSync(root);
  const installs = installsOf([folder, root]);
  const volumeFolders = [...new Set([...installs.map(({ output }) => output), ...workspaceModules(root)])];
  const volumes = [HOME, ...volumeFolders.map((path) => linuxPath(path))];
  const venv = installs.find(({ output }) => basename(output) === '.venv')?.output;
  const buildArgs = {
    BASE: base,
    STORES: storesOf(folder, stores).join(' '),
    UID: uid,
    GID: gid,
    VENV: venv && linuxPath(venv),
  };
  return {
    volumeFolders,
    build: [
      ...['build', '--tag', name],
      ...Object.entries(buildArgs).flatMap(([key, value]) =>
        value === undefined ? [] : `--build-arg=${key}=${value}`,
      ),
      packageFolder(),
    ],
    run: [
      ...[
        'run',
        '--detach',
        '--init',
        '--restart',
        'unless-stopped',
        '--name',
        name,
        '--label',
        name,
        '--user',
        'quorate',
      ],
      // Isolation needs pidfd_getfd. The stores use memory only if 2 GiB are free.
      ...['--cap-add', 'SYS_PTRACE', '--shm-size', '4g'],
      ...mount({ type: 'bind', source: root, target: linuxPath(root) }),
      ...volumes.flatMap((target) =>
        mount({ type: 'volume', source: containerName(root + target), target, 'volume-label': name }),
      ),
      ...['--workdir', linuxPath(folder), name, 'sleep', 'infinity'],
    ],
    setup: [
      // A new volume belongs to root.
      ['exec', '--user', '0', name, 'chown', `${uid}:${gid}`, ...volumes],
      ...installs.map(({ output, script }) => [
        'exec',
        '--workdir',
        linuxPath(dirname(output)),
        name,
        'sh',
        '-c',
        script,
      ]),
    ],
  };
}

/** A workspace has its lock file in the root of the repository. */
function installsOf(folders: readonly string[]): { readonly output: string; readonly script: string }[] {
  return Object.entries(INSTALLERS).flatMap(([output, scripts]) => {
    for (const [file, script] of Object.entries(scripts))
      for (const folder of folders) if (existsSync(join(folder, file))) return { output: join(folder, output), script };
    return [];
  });
}

/** An installation also writes to the other packages of a workspace. */
function workspaceModules(root: string): string[] {
  const manifests = new ProjectFolder(root).files.filter((path) => basename(path) === 'package.json');
  return manifests.map((path) => join(root, dirname(path), 'node_modules'));
}

/** An empty list selects the default of the install script. */
function storesOf(folder: string, flag: string | undefined): string[] {
  if (flag === undefined) {
    const { contents } = parseDocument(new ProjectFolder(folder).read('quorate.yaml'));
    return STORES.filter((name) => isMap(contents) && contents.has(name));
  }
  const names = flag.split(',').map((name) => name.trim());
  const unknown = names.find((name) => !STORES.includes(name));
  if (unknown === undefined) return names;
  return fail('input/invalid', {
    message: 'the image has no package for this store',
    path: '--stores',
    received: renderReceived(unknown),
    expected: `one of ${STORES.join(', ')}`,
    nextStep: 'For example: --stores postgres,redis. For another store, pass an image that has it with --base.',
  });
}

/** Docker parses the value as a CSV record, and a path may contain commas and quotes. */
function mount(fields: Readonly<Record<string, string>>): string[] {
  const record = Object.entries(fields).map(([key, value]) => `"${key}=${value.replaceAll('"', '""')}"`);
  return ['--mount', record.join(',')];
}
