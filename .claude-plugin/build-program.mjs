/**
 * Builds the program of a clone with npm. The build outlives the host that started it, and a second start joins the wait.
 */
import { spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 200;

/** Resolves when `program` is there; rejects with what to do otherwise. */
export async function buildProgram(root, program) {
  const log = join(root, 'build.log');
  // Standard output belongs to the protocol.
  process.stderr.write(
    `quorate: the first start installs dependencies and builds, which can take a few minutes; the log is ${log}\n`,
  );
  /** Holds the process id of the build that is running. */
  const lock = join(root, 'build.lock');
  const builder = runningBuild(lock) ?? (await startBuild(root, log));
  writeFileSync(lock, String(builder));
  while (isAlive(builder)) await sleep(POLL_MS);
  rmSync(lock, { force: true });
  if (existsSync(program)) return;
  const end = readFileSync(log, 'utf8').trimEnd().slice(-1_000);
  throw new Error(`quorate could not be built; run "npm ci" in ${root} to see why. Its log ends with:\n${end}`);
}

/** `npm ci` fetches what the build needs, and builds. It would also remove what a developer has installed beside that. */
function startBuild(root, log) {
  const isInstalled = existsSync(join(root, 'node_modules', 'esbuild'));
  const args = isInstalled ? ['run', 'build'] : ['ci', '--no-audit', '--no-fund', '--loglevel=error'];
  const output = openSync(log, 'w');
  const isWindows = process.platform === 'win32';
  const child = spawn(isWindows ? 'npm.cmd' : 'npm', args, {
    cwd: root,
    detached: true,
    shell: isWindows,
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  return new Promise((resolve, reject) => {
    child.once('spawn', () => resolve(child.pid));
    child.once('error', ({ message }) =>
      reject(new Error(`npm cannot be started (${message}); install Node.js with npm, then start again`)),
    );
  });
}

function runningBuild(lock) {
  const builder = existsSync(lock) ? Number(readFileSync(lock, 'utf8')) : 0;
  return builder > 0 && isAlive(builder) ? builder : undefined;
}

function isAlive(processId) {
  try {
    process.kill(processId, 0);
    return true;
  } catch {
    return false;
  }
}
