/**
 * Bundles `src/render/diagrams/browser` into `page-script.generated.ts`: the script of all swimlane pages, and the hash
 * that their Content Security Policy needs to allow it.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { build, type Metafile } from 'esbuild';

export async function generatePageScript(root: string): Promise<string> {
  const { text } = await bundlePageScript(root);
  const digest = createHash('sha256').update(text).digest('base64');
  return `import type { PageScript } from './html-page.ts';
export const LANES_SCRIPT: PageScript = ${JSON.stringify({ digest, text })};
`;
}

export async function bundlePageScript(root: string): Promise<{ readonly text: string; readonly metafile: Metafile }> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [join(root, 'src/render/diagrams/browser/main.ts')],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    charset: 'utf8',
    write: false,
    metafile: true,
    legalComments: 'none',
    logLevel: 'warning',
  });
  return { text: outputFiles[0]?.text.trimEnd() ?? '', metafile };
}
