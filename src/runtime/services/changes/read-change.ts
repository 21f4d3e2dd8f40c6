/** Lists the files and functions in which a work tree and its build differ from those of a revision. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { extname, join, relative, resolve } from 'node:path';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { ChangedFile, ChangedFunction, ChangeRequest, CodeChange } from '../../../kernel/services/code-change.ts';
import type { ServiceCommand } from '../../../kernel/services/testbed.ts';
import { isFile } from '../../files/find-program.ts';
import { isWithin } from '../host/files/entries.ts';
import { SourceMaps } from '../host/sources/source-maps.ts';
import { isByproduct, PACKAGES } from '../inputs/traced-files.ts';
import { packageFolders } from '../upgrade/old-version.ts';
import type { Repository } from '../upgrade/repository.ts';
import { haveSameContent } from '../upgrade/version-pair.ts';
import { usageOf } from './file-usage.ts';
import { languageOf } from './languages.ts';
import { nameGraphOf } from './name-graph.ts';
import { isGoProgram } from './syntax/go-code.ts';
import { readReferences, readSyntax } from './syntax/read-syntax.ts';

const CODE = /\.(?:py|[cm]?[jt]sx?|rb|php|p[lm]|lua|sh|go|rs|java|kt|scala|cs|exs?|[jw]ar|class|dll|beam|so|wasm)$/;
/** A file with a version number in a folder of migrations. Such a file still counts for every request. */
const MIGRATION = /(?:^|\/)(?:migrations?|migrate|alembic)\/(?:.*\/)?[^/]*\d[^/]*\d[^/]*$/i;
const TRACEABLE = /\.(?:py|[cm]?[jt]s)$/;
const SOURCE_MAP = /\.[cm]?[jt]s\.map$/;
const EXECUTABLE = 0o111;

interface Request extends ChangeRequest {
  readonly repository: Repository;
  readonly commit: string;
  readonly directory: string;
  readonly commands: readonly ServiceCommand[];
  /** The sources that git reports as changed or untracked. */
  readonly changed: readonly string[];
}

export async function readChange(request: Request): Promise<CodeChange> {
  const { repository, old, directory, ownFiles } = request;
  const { root } = repository;
  const own = ownFiles
    .map((name) => resolve(directory, name))
    .map((path) => (isFile(path) ? realpathSync(path) : path));
  const isRelevant = (name: string): boolean =>
    !SOURCE_MAP.test(name) &&
    !PACKAGES.test(`/${name}`) &&
    !name.split('/').some(isByproduct) &&
    !own.some((path) => isWithin(path, join(root, name)));
  // Unlike git, the comparison of the folders has the files inside a submodule.
  const edited = [...new Set(old?.changedFiles ?? request.changed)].filter(isRelevant);
  const packages = packageFolders(root, await repository.untrackedEntries());
  const built = (await repository.ignoredFiles(packages))
    .filter(isRelevant)
    .filter((name) => old === undefined || !haveSameContent(join(old.root, name), join(root, name)));
  const programs = request.commands.map((each) => (typeof each === 'string' ? each.split(' ') : each)[0] ?? '');
  const interpreters = interpretersOf([
    ...programs.flatMap((name) => (name.includes('/') ? resolve(directory, name, '../..') : [])),
    ...packages.map((name) => join(root, name)).filter((path) => isWithin(directory, path)),
  ]);
  const syntax = old && (await readSyntax(old, [...edited, ...built], interpreters));
  const differs = (name: string): boolean => {
    const change = syntax?.get(name);
    // An empty new file may hide another module.
    return !old || !change || change.edit !== undefined || change.functions.length > 0 || !isFile(join(old.root, name));
  };
  const [sources, rebuilt, unrelated] = [edited.filter(differs), built.filter(differs), await unrelatedFiles(request)];
  // A comment changes the line numbers and the build id of a Go program. Any other file may be embedded in it.
  const hasSameCode =
    sources.length === 0 &&
    edited.every((name) => name.endsWith('.go')) &&
    edited.length > 0 &&
    rebuilt.every((name) => kindOf(root, name) === 'code' && isGoProgram(join(root, name)));
  const outputs = hasSameCode ? [] : rebuilt;
  const change = { root, directory, sources, outputs, unrelated, projectFiles: () => repository.currentFiles() };
  const maps = new SourceMaps(directory, (path) => readFileSync(path, 'utf8'));
  return {
    root,
    files: [...sources, ...outputs].map((path) => ({
      path,
      syntax: syntax?.get(path),
      kind: unrelated.has(path) ? 'unrelated' : kindOf(root, path),
    })),
    locate: (each) => locate(each, root, maps),
    readNames: async (used, targets) => {
      const languages = targets.map(({ file }) => languageOf(file));
      const names = used
        .filter((path) => TRACEABLE.test(path) && languages.includes(languageOf(path)) && isFile(path))
        .map((path) => realpathSync.native(path))
        .filter((path) => isWithin(root, path) && !packages.some((name) => isWithin(join(root, name), path)))
        .map((path) => relative(root, path));
      const modules = await readReferences(root, [...new Set(names.filter(isRelevant))], interpreters);
      return modules && nameGraphOf(modules);
    },
    usageOf: (used, hasBase) => usageOf({ ...change, old: hasBase ? old : undefined }, used),
  };
}

/** A virtual environment may have a newer syntax than the system's interpreter. */
function interpretersOf(environments: readonly string[]): string[] {
  return [...new Set(environments.map((path) => join(path, 'bin/python')).filter(isFile)), 'python3'];
}

function kindOf(root: string, name: string): ChangedFile['kind'] {
  if (MIGRATION.test(name)) return 'migration';
  const path = join(root, name);
  return isFile(path) && (CODE.test(name) || (extname(name) === '' && statSync(path).mode & EXECUTABLE))
    ? 'code'
    : 'data';
}

function locate({ file, from, offsets }: ChangedFunction, root: string, maps: SourceMaps): string {
  const path = join(root, file);
  const before = offsets && isFile(path) ? readFileSync(path, 'utf8').slice(0, offsets.start) : undefined;
  const original = maps.originalFrame({ file: path, line: from, column: before?.split('\n').at(-1)?.length });
  return `${relative(root, original.file)}:${original.line}`;
}

async function unrelatedFiles({ repository, commit, directory, unrelated }: Request): Promise<Set<string>> {
  const patterns = unrelated.map((pattern) => {
    const path = resolve(directory, pattern);
    if (isWithin(repository.root, path)) return `./${relative(repository.root, path)}`;
    return fail('input/invalid', {
      message: 'the pattern is outside the repository',
      path: 'field scan.unrelated',
      received: renderReceived(pattern),
      expected: 'a path or a pattern with *, relative to the test file',
      nextStep: "For example: scan: { unrelated: [tests, '*.test.js'] }",
    });
  });
  return new Set(await repository.filesMatching(commit, patterns));
}
