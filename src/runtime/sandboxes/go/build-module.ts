/** Builds a Go program for `wasip1`, after checking that the result is the program that would run as a real process. */
import { existsSync, statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { Launch } from '../language.ts';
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
  readonly sourceDirectory: string;
}

/** Lists the program's packages outside the standard library. The main package is last. */
async function listPackages(target: Target, launch: Launch, flags: readonly string[]): Promise<Package[]> {
  const args = ['list', '-deps', `-json=${FIELDS.join(',')}`, '-buildvcs=false', ...flags, ...target.buildFlags];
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
    .filter(isLocal)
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

export async function buildModule(target: Target, launch: Launch): Promise<BuiltModule> {
  checkConfinement(launch, target.directory);
  const wasmTarget = { ...target, variables: { ...target.variables, ...WASIP1 } };
  // With `-e`, errors that only `wasip1` has are left to the build, whose message names the platform.
  const [native, wasm] = await Promise.all([
    listPackages(target, launch, []),
    listPackages(wasmTarget, launch, ['-e']),
  ]);
  const main = native.at(-1);
  if (main?.Name !== 'main' || main.Dir === undefined) {
    throw new NotSimulatable(`${target.packages.join(' ')} is not a main package`);
  }
  checkConfinement(launch, main.Dir);
  checkPortable(native, wasm);
  if (target.binary !== undefined) checkUpToDate(target.binary, native, launch);

  // The overlay adds the support file without writing to the user's directory.
  const supportPath = join(launch.scratchDirectory, SUPPORT_FILE);
  const overlayPath = join(launch.scratchDirectory, 'go-overlay.json');
  const modulePath = join(launch.scratchDirectory, 'program.wasm');
  await writeFile(supportPath, SUPPORT_SOURCE);
  await writeFile(overlayPath, JSON.stringify({ Replace: { [join(main.Dir, SUPPORT_FILE)]: supportPath } }));
  const [first = ''] = target.packages;
  const packages = first.endsWith('.go')
    ? [...target.packages, first.slice(0, -basename(first).length) + SUPPORT_FILE]
    : target.packages;
  const flags = [
    `-o=${modulePath}`,
    `-overlay=${overlayPath}`,
    '-buildvcs=false',
    // GOFLAGS may enable the race detector, which `wasip1` lacks.
    '-race=false',
    ...UNINLINED_PACKAGES.map((name) => `-gcflags=${name}=-l`),
    ...target.buildFlags,
  ];
  await runGo(
    launch,
    wasmTarget,
    ['build', ...flags, ...packages],
    'it does not build with GOOS=wasip1, which needs Go 1.21 or later',
  );
  await writeFile(modulePath, patchModule(await readFile(modulePath)));
  return { modulePath, sourceDirectory: main.Dir };
}
