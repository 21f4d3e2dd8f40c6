/** Checks the tarball's file list, as npm computes it. The project has no public URL, so every linked page must ship. */
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** The relative targets of the links and images outside code, as paths from the root. */
function linksOf(page: string): string[] {
  const prose = readFileSync(ROOT + page, 'utf8').replaceAll(/^```.*?^```|`[^`\n]*`/gms, '');
  const targets = prose.match(/(?<=\]\(|^\[[^\]]+\]: |\b(?:src|href)=")(?!\w+:)[^\s#)"]+/gm) ?? [];
  return targets.map((target) => posix.join(posix.dirname(page), decodeURI(target)).replace(/\/$/, ''));
}

test('every relative link and image in a shipped page leads to a shipped file or folder', () => {
  const output = execSync('npm pack --dry-run --json --ignore-scripts', { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' });
  const [{ files }] = JSON.parse(output) as [{ files: { path: string }[] }];
  const shipped = files.map(({ path }) => path);
  const links = shipped
    .filter((path) => path.endsWith('.md'))
    .flatMap((page) => linksOf(page).map((to) => ({ page, to })));
  expect(links).toContainEqual({ page: 'README.md', to: 'docs/diagrams/patroni-outage.svg' });
  expect(links.filter(({ to }) => !shipped.some((path) => `${path}/`.startsWith(`${to}/`)))).toEqual([]);
});
