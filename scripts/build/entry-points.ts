/**
 * The executable, and the version check of the library. They are bundled apart from the other code, for an old
 * Node.js, so that it prints the version error instead of a syntax error.
 */
import { buildSync } from 'esbuild';

/** The module in `lib` that the executable loads. */
export const PROGRAM_MODULE = 'start-thread';
/** The file in `lib` that every entry point of the library loads first. */
export const VERSION_CHECK_FILE = 'assert-node-version.cjs';

const RULE = './.claude-plugin/node-version.cjs';

/** `nodeRange` replaces the range in package.json. */
export function executableSource(root: string, nodeRange?: string): string {
  const contents = `#!/usr/bin/env node
    import { checkNodeVersion } from '${RULE}';
    if (checkNodeVersion(${JSON.stringify(nodeRange) ?? ''})) import('./lib/${PROGRAM_MODULE}.mjs').then(({ startThread }) => startThread(import.meta.url));`;
  // Without a static import or export, package linters take the file for CommonJS.
  return `${bundleForOldNode(root, contents, 'esm')}export {};\n`;
}

export function versionCheckSource(root: string): string {
  return bundleForOldNode(root, `require('${RULE}').assertNodeVersion();`, 'cjs');
}

/** Node 12.22 is the version of Ubuntu 22.04. */
function bundleForOldNode(root: string, contents: string, format: 'esm' | 'cjs'): string {
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: root },
    bundle: true,
    platform: 'node',
    target: 'node12.22',
    // esbuild would otherwise replace `import()` with `require` for this target.
    supported: { 'dynamic-import': true },
    format,
    external: ['./lib/*'],
    write: false,
  });
  return outputFiles.map(({ text }) => text).join('');
}
