/** Reads the files from which `quorate init` drafts a test. It runs none of the project's code. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { parse as parseEnv } from 'dotenv';
import { parse as parseYaml } from 'yaml';
import * as z from 'zod';
import { fail, renderReceived } from '../../kernel/failure.ts';
import type { Container, Guess, Project } from '../../kernel/services/project.ts';
import { args, text } from '../../kernel/text.ts';
import { isAllowed, isDirectory, isFile, type ProgramScope } from '../files/find-program.ts';
import { decodeText } from '../files/text-decoder.ts';
import { resolveUserPath } from '../files/user-path.ts';
import { STORE_NAMES, STORES } from './stores/catalog.ts';

const MANIFEST =
  /(?:^|\/)(?:requirements[\w./-]*\.txt|pyproject\.toml|Pipfile|Gemfile|Cargo\.toml|composer\.json|go\.mod|pom\.xml|build\.gradle(?:\.kts)?|schema\.prisma|deno\.jsonc?)$/;
const COMPOSE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
const ENV_EXAMPLE = /^(?:[\w-]*\.)?(?:env[.-](?:example|sample|template|dist)|(?:example|sample)\.env)$/;
const SKIPPED_FOLDER = /^(?:\..*|node_modules|venv|vendor|dist|build|target|tests?|docs|examples?|__pycache__)$/;
const DEPTH_MAX = 4;

const strings = z.record(z.string(), z.string()).default({});
const packageSchema = z.object({ scripts: strings, dependencies: strings, devDependencies: strings });
const containerSchema = z.object({
  image: z.string().default(''),
  ports: z.array(z.unknown()).default([]),
  build: z.unknown().optional(),
  environment: z.union([z.array(z.string()), z.record(z.string(), z.coerce.string().nullable())]).nullish(),
});
const composeSchema = z.object({ services: z.record(z.string(), containerSchema).default({}) });

type Scope = Pick<ProgramScope, 'directory' | 'isConfined'>;

export function readProject(testFile: string, scope: Scope): { project: Project; name: string } {
  const path = resolveUserPath(scope.directory, testFile);
  const [folder, name] = isDirectory(path) ? [path, 'quorate.yaml'] : [dirname(path), basename(path)];
  if (isDirectory(folder) && isAllowed(folder, scope) && /\.ya?ml$/.test(name))
    return { project: new ProjectFolder(folder, scope), name };
  return fail(scope.isConfined ? 'program/not_allowed' : 'file/unreadable', {
    message: `this is not a YAML file in an existing folder${scope.isConfined ? ' that the operator allowed' : ''}`,
    path: 'file',
    received: renderReceived(testFile),
    expected: "a test file in the service's folder; the file need not exist",
    nextStep: text`For example: ${args({ file: 'backend/quorate.yaml', try: true })}`,
  });
}

export class ProjectFolder implements Project {
  readonly storeKinds = STORE_NAMES.map((name) => ({ ...STORES[name], name }));
  readonly files: readonly string[];
  readonly unreadableFiles = new Set<string>();
  readonly scripts: Readonly<Record<string, string>>;
  readonly manifests: readonly Guess[];
  readonly images: readonly Container[];
  readonly variables = new Map<string, Guess>();
  readonly directory: string;
  private readonly scope: Scope;

  constructor(directory: string, scope: Scope = { directory, isConfined: false }) {
    this.scope = scope;
    this.directory = directory;
    this.files = this.list('.', DEPTH_MAX).sort((a, b) => a.split('/').length - b.split('/').length);
    const { scripts, dependencies, devDependencies } = this.parse('package.json', packageSchema, JSON.parse);
    this.scripts = scripts;
    this.manifests = [
      { value: Object.keys({ ...dependencies, ...devDependencies }).join('\n'), source: 'package.json' },
      ...this.files
        .filter((path) => MANIFEST.test(path))
        .map((source) => ({ value: this.read(source).replaceAll(/#.*|^.*\/\/ indirect/gm, ''), source })),
    ];
    const source = COMPOSE_FILES.find((name) => this.has(name));
    const { services } = this.parse(source, composeSchema, (text) =>
      parseYaml(text, { merge: true, logLevel: 'error' }),
    );
    this.images = Object.entries(services).map(([name, { image, ports }]) => ({
      value: image,
      source: source ?? '',
      addresses: [name, ...ports.flatMap(publishedAddress)],
    }));
    for (const { build, environment } of Object.values(services))
      if (build !== undefined)
        this.addVariables(Array.isArray(environment) ? parseEnv(environment.join('\n')) : environment, source);
    for (const path of this.files.filter((each) => ENV_EXAMPLE.test(each)))
      this.addVariables(parseEnv(this.read(path)), path);
  }

  localVariables(): NodeJS.Dict<string> {
    return parseEnv(this.read('.env'));
  }

  has(path: string): boolean {
    return existsSync(join(this.directory, path));
  }

  /** PowerShell writes UTF-16, as in `pip freeze > requirements.txt`. */
  read(path: string): string {
    const file = join(this.directory, path);
    try {
      const bytes = isFile(file) && isAllowed(file, this.scope) ? readFileSync(file) : Buffer.alloc(0);
      return decodeText(bytes);
    } catch {
      this.unreadableFiles.add(path);
      return '';
    }
  }

  find(name: RegExp, content?: RegExp): string | undefined {
    return this.files.find((path) => name.test(path) && (content?.test(this.read(path)) ?? true));
  }

  dependsOn(pattern: RegExp): string | undefined {
    return this.manifests.find(({ value }) => pattern.test(value))?.source;
  }

  private list(folder: string, depth: number): string[] {
    try {
      return readdirSync(join(this.directory, folder), { withFileTypes: true }).flatMap((entry) => {
        const path = posix.join(folder, entry.name);
        if (!entry.isDirectory()) return path;
        const isSkipped = depth === 1 || SKIPPED_FOLDER.test(entry.name) || this.has(`${path}/pyvenv.cfg`);
        return isSkipped ? [] : this.list(path, depth - 1);
      });
    } catch {
      // A container's data volume often belongs to another user.
      return [];
    }
  }

  private parse<T>(path: string | undefined, schema: z.ZodType<T>, parseText: (text: string) => unknown): T {
    if (path === undefined || !this.has(path)) return schema.parse({});
    try {
      return schema.parse(parseText(this.read(path)));
    } catch {
      this.unreadableFiles.add(path);
      return schema.parse({});
    }
  }

  private addVariables(variables: NodeJS.Dict<string | null> | null | undefined, source = ''): void {
    for (const [name, text] of Object.entries(variables ?? {})) {
      const value = (text ?? '').replaceAll(
        /\$\{(\w+)(?::?-([^}]*)|[^}]*)\}/g,
        (_, other: string, fallback = '') => variables?.[other]?.replace(/.*\$\{.*/s, '') || fallback,
      );
      // A path in a container does not exist on this machine.
      if (value.startsWith('/') && COMPOSE_FILES.includes(source) && /DIR|FOLDER|PATH|FILE|LOG/.test(name)) continue;
      if (/^[A-Za-z_]\w*$/.test(name)) this.variables.set(name, { value, source });
    }
  }
}

/** A port is `[HOST:]PUBLISHED:TARGET`, in which a variable may have a default, or a mapping. */
function publishedAddress(port: unknown): string[] {
  const text = typeof port === 'string' ? port : `${(port as { published?: string } | null)?.published}:0`;
  const published = /(\d+)\}?:\d+(?:\/tcp)?$/.exec(text)?.[1];
  return published === undefined ? [] : [`localhost:${published}`];
}
