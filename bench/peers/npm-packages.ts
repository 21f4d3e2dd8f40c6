/** Installs npm peers into a cache folder outside the repository. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** `versions` maps package names to exact versions. Returns the path of the package.json to resolve them from. */
export async function installNpmPeers(
  name: string,
  versions: Readonly<Record<string, string>>,
  note: (line: string) => void,
): Promise<string> {
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const folder = join(cache, 'quorate-bench', `npm-${name}`);
  const manifest = JSON.stringify({ private: true, dependencies: versions });
  const stamp = join(folder, `installed-${Buffer.from(manifest).toString('base64url').slice(-60)}`);
  if (!existsSync(stamp)) {
    note(`installing ${Object.keys(versions).join(', ')} from npm into ${folder}`);
    try {
      await mkdir(folder, { recursive: true });
      await writeFile(join(folder, 'package.json'), manifest);
      await run('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], { cwd: folder });
      await writeFile(stamp, '');
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new Error(`peers could not be installed, so there is nothing to compare with: ${reason.trim()}`);
    }
  }
  return join(folder, 'package.json');
}
