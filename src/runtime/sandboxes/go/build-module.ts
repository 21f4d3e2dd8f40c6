/** Builds a Go program for `wasip1`, after checking that the result is the program that would run as a real process. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, join, relative, sep } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { Launch } from '../language.ts';
import { type CoveredFile, type InstrumentedFile, instrumentPackage } from './coverage.ts';
import { patchModule, SUPPORT_SOURCE, UNINLINED_PACKAGES } from './patch-module.ts';
import { checkConfinement, type Target } from './target.ts';
import { runGo } from './toolchain.ts';

const WASIP1 = { GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0' } as const;
const SUPPORT_FILE = 'zz_quorate_support.go';

/** The fields of `go list` that are used here. */
interface Package {
  readonly ImportPath: string;
  readonly Name?: string;
  readonly Dir?: string;
  readonly Standard?: boolean;
  readonly GoFiles?: readonly string[];
  readonly CgoFiles?: readonly string[];
  readonly EmbedFiles?: readonly string[];
  readonly Module?: {
    readonly Version?: string;
    readonly GoMod?: string;
    readonly Replace?: { readonly Version?: string };
  };
}
const FIELDS: readonly (keyof Package)[] = [
  'ImportPath',
  'Name',
  'Dir',
  'Standard',
  'GoFiles',
  'CgoFiles',
  'EmbedFiles',
  'Module',
];

export interface BuiltModule {
  readonly modulePath: string;
  /** Undefined if the module was built without coverage. */
  readonly covered: readonly CoveredFile[] | undefined;
  /** The directory of the main package, relative to the working directory. */
  readonly sourceDirectory: string;
}

function commonFlags({ tags, buildFlags }: Target): string[] {
  return ['-buildvcs=false', ...(tags.length === 0 ? [] : [`-tags=${tags.join(',')}`]), ...buildFlags];
}

/** Lists the program's packages outside the standard library. The main package is last. */
async function listPackages(target: Target, launch: Launch, flags: readonly string[]): Promise<Package[]> {
  const args = ['list', '-deps', `-json=${FIELDS.join(',')}`, ...flags, ...commonFlags(target)];
  const output = await runGo(launch, target, [...args, ...target.packages], 'its Go packages cannot be loaded');
  const packages = JSON.parse(`[${output.replaceAll(/^\}\r?\n\{/gm, '},{')}]`) as Package[];
  return packages.filter(({ Standard }) => Standard !== true);
}

/** Whether the package is the user's own, and not a released version of a dependency. */
function isLocal({ Module }: Package): boolean {
  return (Module?.Replace ?? Module)?.Version === undefined;
}

function checkPortable(native: readonly Package[], wasm: readonly Package[]): void {
  const withCgo = native.find(({ CgoFiles }) => CgoFiles !== undefined);
  if (withCgo !== undefined) {
    throw new NotSimulatable(
      `the package ${withCgo.ImportPath} uses cgo; if it has a pure Go version, build with CGO_ENABLED=0`,
    );
  }
  for (const { ImportPath, GoFiles: nativeFiles = [] } of native.filter(isLocal)) {
    const wasmFiles = wasm.find((candidate) => candidate.ImportPath === ImportPath)?.GoFiles ?? [];
    const differing = [...nativeFiles, ...wasmFiles].find(
      (file) => nativeFiles.includes(file) !== wasmFiles.includes(file),
    );
    if (differing !== undefined) {
      throw new NotSimulatable(
        `${differing} in ${ImportPath} is built for some platforms only, so a WebAssembly build would differ`,
      );
    }
  }
}

function checkUpToDate(binary: string, packages: readonly Package[], launch: Launch): void {
  const builtMs = statSync(binary).mtimeMs;
  const sources = packages
    .filter((candidate) => isLocal(candidate) || candidate.Dir?.split(sep).includes('vendor'))
    .flatMap(({ Dir = '', GoFiles = [], EmbedFiles = [], Module }) => [
      ...[...GoFiles, ...EmbedFiles].map((file) => join(Dir, file)),
      ...(Module?.GoMod === undefined ? [] : [Module.GoMod]),
    ]);
  const newer = sources.find((file) => existsSync(file) && statSync(file).mtimeMs > builtMs);
  if (newer !== undefined) {
    throw new NotSimulatable(
      `${relative(launch.directory, newer)} is newer than ${basename(binary)}; rebuild the binary`,
    );
  }
}

/** Builds the module into the scratch directory, and returns its path. */
async function compile(
  target: Target,
  launch: Launch,
  mainDirectory: string,
  instrumented: readonly InstrumentedFile[],
): Promise<string> {
  // The overlay adds the support file and the probes without writing to the user's directory.
  const files = [{ path: join(mainDirectory, SUPPORT_FILE), code: SUPPORT_SOURCE }, ...instrumented];
  const overlayPath = join(launch.scratchDirectory, 'go-overlay.json');
  const modulePath = join(launch.scratchDirectory, 'program.wasm');
  const replacements: Record<string, string> = {};
  for (const [index, { path, code }] of files.entries()) {
    replacements[path] = join(launch.scratchDirectory, `overlay-${index}`);
    await writeFile(replacements[path], code);
  }
  await writeFile(overlayPath, JSON.stringify({ Replace: replacements }));
  const [first = ''] = target.packages;
  const supportFile = first.endsWith('.go') ? [first.slice(0, -basename(first).length) + SUPPORT_FILE] : [];
  const flags = [
    `-o=${modulePath}`,
    `-overlay=${overlayPath}`,
    ...UNINLINED_PACKAGES.map((name) => `-gcflags=${name}=-l`),
    ...commonFlags(target),
  ];
  const failure = 'it does not build with GOOS=wasip1, which needs Go 1.21 or later';
  await runGo(launch, target, ['build', ...flags, ...target.packages, ...supportFile], failure);
  return modulePath;
}

async function compileWithCoverage(
  target: Target,
  launch: Launch,
  mainDirectory: string,
  packages: readonly Package[],
): Promise<Omit<BuiltModule, 'sourceDirectory'>> {
  const files = packages.flatMap(({ Dir = '', GoFiles = [] }, index) =>
    instrumentPackage(
      GoFiles.map((file) => join(Dir, file)),
      index,
    ),
  );
  const covered = files
    .filter(({ sites }) => sites.length > 0)
    .map(({ path, sites, marker, offset }) => ({ path, sites, marker, offset }));
  try {
    return { modulePath: await compile(target, launch, mainDirectory, files), covered };
  } catch {
    // The compiler's errors must describe the user's own source.
    return { modulePath: await compile(target, launch, mainDirectory, []), covered: undefined };
  }
}

/** Returns the target with the settings for `wasip1`, and the packages of that build. */
async function forWasip1(native: Target, launch: Launch): Promise<[Target, Package[]]> {
  // GOFLAGS may enable the race detector, which `wasip1` lacks.
  const buildFlags = [...native.buildFlags, '-race=false'];
  const target = { ...native, buildFlags, variables: { ...native.variables, ...WASIP1 } };
  // With `-e`, errors that only `wasip1` has are left to the build, whose message names the platform.
  const packages = await listPackages(target, launch, ['-e']);

  // Older versions of the widely used logrus do not build for `wasip1`. The tag selects their code for platforms without terminals.
  const logrusFiles = packages.find(({ ImportPath }) => ImportPath === 'github.com/sirupsen/logrus')?.GoFiles ?? [];
  if (logrusFiles.filter((file) => file.startsWith('terminal_check')).join() !== 'terminal_check_notappengine.go') {
    return [target, packages];
  }
  const tagged = { ...target, tags: [...target.tags, 'nacl'] };
  return [tagged, await listPackages(tagged, launch, ['-e'])];
}

export async function buildModule(target: Target, launch: Launch): Promise<BuiltModule> {
  checkConfinement(launch, target.directory);
  const native = await listPackages(target, launch, []);
  const main = native.at(-1);
  if (main?.Name !== 'main' || main.Dir === undefined) {
    throw new NotSimulatable(`${target.packages.join(' ')} is not a main package`);
  }
  checkConfinement(launch, main.Dir);
  if (target.binary !== undefined) checkUpToDate(target.binary, native, launch);
  const [wasmTarget, wasm] = await forWasip1(target, launch);
  checkPortable(native, wasm);

  const { modulePath, covered } = await compileWithCoverage(wasmTarget, launch, main.Dir, wasm.filter(isLocal));
  await writeFile(modulePath, patchModule(await readFile(modulePath)));
  return { modulePath, covered, sourceDirectory: relative(realpathSync(launch.directory), realpathSync(main.Dir)) };
}
