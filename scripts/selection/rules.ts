/** The dependencies that imports and paths do not show, or overstate. A path stands for a file or a whole folder. */

/** Inputs of every test. */
export const SHARED_INPUTS = [
  '.ci',
  '.gitattributes',
  '.npmrc',
  'package.json',
  'package-lock.json',
  'testing',
  'tsconfig.json',
  'vitest.config.ts',
  'scripts/testdata',
  // Every worker thread starts here.
  'src/app/bin/quorate.ts',
  'src/app/bin/find-tool.ts',
];

/** Configuration that a test does not read unless it names the file. */
export const UNTESTED = ['.devcontainer', '.dockerignore', '.github', '.oxlintrc.json', 'biome.json', 'Dockerfile'];

/** What a module reads or runs without naming its path. */
export const IMPLICIT_INPUTS: Readonly<Record<string, readonly string[]>> = {
  'src/runtime/package-folder.ts': ['examples', 'evals/cases'],
  'src/runtime/processes/open-simulator.ts': ['src/runtime/sandboxes/simulator-thread.ts'],
  'e2e/run.ts': ['scripts/build.ts', 'bin', 'skills', '.claude-plugin'],
  'scripts/smoke.ts': ['scripts/build.ts', 'scripts/prepare.mjs'],
};

/** Tests depend on the generated modules, which embed the C, Python and YAML sources that the generator names. */
export const GENERATOR = 'scripts/codegen/generated-modules.ts';

/** The caller imports the registry of all tools, but runs only those that a test names. */
export const TOOL_CALLER = 'tools/testdata/tool-caller.ts';
export const REGISTRY = 'tools/index.ts';

/** The released calls run even if they have a recorded pass. */
export const ALWAYS_RUN = /^e2e\/released\/(?:released|fields)\./;
