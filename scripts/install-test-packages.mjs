/**
 * Runs `npm run install:dev` unless every pinned package is already installed. A plain `npm ci` skips the workspace
 * `testing`, so each npm script that needs its packages runs this first. Skipping the installation lets those scripts run
 * concurrently.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

function isInstalled(workspace) {
  return Object.entries(readJson(`${workspace}/package.json`).devDependencies).every(([name, version]) => {
    const manifest = [workspace, '.'].map((folder) => `${folder}/node_modules/${name}/package.json`).find(existsSync);
    // An alias has the form npm:NAME@VERSION.
    return manifest !== undefined && readJson(manifest).version === version.split('@').at(-1);
  });
}

if (!['.', 'testing'].every(isInstalled)) {
  process.exitCode = spawnSync('npm run --silent install:dev', { shell: true, stdio: 'inherit' }).status ?? 1;
}
