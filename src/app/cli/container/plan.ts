/** Derives the Docker commands of `quorate container up` from the files of a project. */
import { existsSync, lstatSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isMap, parseDocument } from 'yaml';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { isInside } from '../../../runtime/files/is-inside.ts';
import { packageFolder } from '../../../runtime/package-folder.ts';
import { linuxPath, realPath } from '../../linux/paths.ts';
import { ancestorsOf, containerName } from '../../linux/target.ts';
import { readText, refuseLayout } from './layout.ts';
import { nodeLayout } from './node-layout.ts';
import { pythonLayout } from './python-layout.ts';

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
/** These keep the package managers from writing beside their manifests, and from waiting for an answer. */
const VARIABLES = [
  'COREPACK_ENABLE_AUTO_PIN=0',
  'COREPACK_ENABLE_DOWNLOAD_PROMPT=0',
  'YARN_ENABLE_GLOBAL_CACHE=true',
  `YARN_INSTALL_STATE_PATH=${HOME}/yarn-install-state.gz`,
];

/** `root` is the repository, and `folder` is the service in it. */
export function planContainer(root: string, folder: string, { base, stores }: ContainerFlags): ContainerPlan {
  const name = containerName(root);
  // Windows reports the owner 0, and its mounts are writable by every user.
  const { uid, gid } = process.platform === 'win32' ? { uid: 1000, gid: 1000 } : statSync(root);
  const folders = ancestorsOf(folder).filter((each) => isInside(root, each));
  const [node, python] = [nodeLayout(root, folders), pythonLayout(folders)];
  const volumeFolders = [
    ...new Set([...node.packageFolders, ...python.packageFolders].map((path) => mountPoint(root, path))),
  ];
  const volumes = [HOME, ...volumeFolders.map((path) => linuxPath(path))];
  const [venv] = python.packageFolders;
  const buildArgs = {
    BASE: base ?? (python.version && `python:${python.version}-slim-bookworm`),
    NODE: node.version,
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
      ...['run', '--detach', '--init', '--restart', 'unless-stopped'],
      ...['--name', name, '--label', name, '--user', 'quorate'],
      ...VARIABLES.flatMap((variable) => ['--env', variable]),
      // Isolation needs pidfd_getfd. The stores use memory only if 2 GiB are free.
      ...['--cap-add', 'SYS_PTRACE', '--shm-size', '4g'],
      ...[root, ...outsideHistory(root)].flatMap((source) =>
        mount({ type: 'bind', source, target: linuxPath(source) }),
      ),
      ...volumes.flatMap((target) =>
        mount({ type: 'volume', source: containerName(root + target), target, 'volume-label': name }),
      ),
      ...['--workdir', linuxPath(folder), name, 'sleep', 'infinity'],
    ],
    setup: [
      // A new volume belongs to root.
      ['exec', '--user', '0', name, 'chown', `${uid}:${gid}`, ...volumes],
      ...[...node.installs, ...python.installs].map((install) => [
        ...['exec', '--workdir', linuxPath(install.folder), name],
        ...['sh', '-c', install.script],
      ]),
    ],
  };
}

function mountPoint(root: string, path: string): string {
  const real = join(realPath(dirname(path)), basename(path));
  if (!isInside(root, real)) refuseLayout('a local package is outside the repository', dirname(real), 'Move it inside');
  if (lstatSync(real, { throwIfNoEntry: false })?.isDirectory() === false)
    refuseLayout('a volume cannot hide a link', real, 'Replace the link by a folder');
  return real;
}

/** A worktree or a submodule has its history in the `.git` folder of another checkout. */
function outsideHistory(root: string): string[] {
  const [, link] = /^gitdir: (.+)/.exec(readText(root, '.git')) ?? [];
  if (link === undefined) return [];
  const own = resolve(root, link);
  const common = resolve(own, readText(own, 'commondir').trim());
  return existsSync(join(common, 'HEAD')) && !isInside(root, common) ? [common] : [];
}

/** An empty list selects the default of the install script. */
function storesOf(folder: string, flag: string | undefined): string[] {
  if (flag === undefined) {
    const { contents } = parseDocument(readText(folder, 'quorate.yaml'));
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
