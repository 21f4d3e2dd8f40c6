/** Finds the installer and the version of a Python project. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { intersects, satisfies, validRange } from 'semver';
import { parse as parseToml } from 'smol-toml';
import * as z from 'zod';
import { type Install, type Layout, pinnedVersion, readManifest } from './layout.ts';

const DEBIAN_VERSION = '3.11.2';
/** In order of preference. */
const VERSIONS = ['3.11', '3.12', '3.13', '3.14', '3.15', '3.10', '3.9', '3.8'];
/** The volume may hold an environment for the Python of an earlier base image. */
const CREATE_VENV = 'rm -rf .venv/* && hash -r && python3 -m venv .venv';

const manifestSchema = z.object({
  project: z.object({ 'requires-python': z.string().optional() }).optional(),
  tool: z
    .object({
      uv: z.object({ workspace: z.unknown().optional() }).optional(),
      poetry: z.object({ dependencies: z.object({ python: z.string().optional() }).catch({}) }).optional(),
    })
    .default({}),
});

/** `folders` leads from the service up to the root of the repository. */
export function pythonLayout(folders: readonly string[]): Layout {
  const nearest = folders.flatMap((folder) => installOf(folder, folders) ?? []).slice(0, 1);
  return {
    installs: nearest,
    packageFolders: nearest.map(({ folder }) => join(folder, '.venv')),
    version: nearest.length > 0 ? versionOf(folders) : undefined,
  };
}

function installOf(folder: string, folders: readonly string[]): Install | undefined {
  const has = (name: string): boolean => existsSync(join(folder, name));
  const install = (script: string): Install => ({ folder, script: `${CREATE_VENV} && ${script}` });
  const poetry = install(`${installTool('poetry')} && VIRTUAL_ENV="$PWD/.venv" poetry install --no-interaction`);
  if (has('uv.lock'))
    return install(`${installTool('uv')} && uv sync --frozen --inexact --all-packages --python .venv/bin/python`);
  if (has('poetry.lock')) return poetry;
  if (has('requirements.txt')) return install('.venv/bin/pip install --requirement requirements.txt');
  const isMember = folders.some((each) => existsSync(join(each, 'uv.lock')) && manifestOf(each).tool.uv?.workspace);
  if (!has('pyproject.toml') || isMember) return undefined;
  return manifestOf(folder).tool.poetry ? poetry : install('.venv/bin/pip install --editable .');
}

/** A tool has its own environment, because its dependencies could conflict with those of the project. */
function installTool(name: string): string {
  const folder = `"$HOME/${name}"`;
  return `python3 -m venv --clear ${folder} && ${folder}/bin/pip install ${name} && mkdir -p "$HOME/.local/bin" && ln -sf ${folder}/bin/${name} "$HOME/.local/bin"`;
}

function versionOf(folders: readonly string[]): string | undefined {
  const [pinned] = /3\.\d+/.exec(pinnedVersion(folders, ['.python-version']) ?? '') ?? [];
  const ranges = folders
    .map(manifestOf)
    .flatMap(({ project, tool }) => project?.['requires-python'] ?? tool.poetry?.dependencies.python ?? [])
    .flatMap((specifier) => validRange(toSemverRange(specifier)) ?? [])
    .concat(pinned ?? []);
  if (ranges.every((range) => satisfies(DEBIAN_VERSION, range))) return undefined;
  return pinned ?? VERSIONS.find((version) => ranges.every((range) => intersects(range, version)));
}

/** Translates the operators of PEP 440. Poetry's own are those of npm. */
function toSemverRange(specifier: string): string {
  return specifier
    .replaceAll(/~=\s*(\d+\.\d+)(?![.\d])/g, '^$1')
    .replaceAll('~=', '~')
    .replaceAll(/!=[^,]*|==|,/g, ' ');
}

function manifestOf(folder: string): z.output<typeof manifestSchema> {
  return readManifest(folder, 'pyproject.toml', (text) => manifestSchema.parse(parseToml(text)));
}
