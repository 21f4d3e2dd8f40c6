/** Runs `quorate scan` of a freshly built bundle. It keeps each report, so that a pair can be examined without another run. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ScanDetails } from '../../tools/test-service/scan/schema.ts';
import type { Cost } from '../../tools/testing/cost-schema.ts';
import { CACHE } from '../applications/install.ts';

export interface Answer {
  readonly verdict: string;
  readonly summary: string;
  readonly scan?: ScanDetails;
  readonly cost?: Cost;
}

type Scan = (folder: string, ...flags: readonly string[]) => Promise<Answer>;

export interface Scanner {
  readonly scan: Scan;
  /** Interrupts a scan on one thread after its last case, before it reduces the saved tests. */
  readonly scanUnreduced: Scan;
}

export function scannerOf(bundle: string, note: (line: string) => void): Scanner {
  const reports = join(CACHE, '..', 'recall', new Date(performance.timeOrigin).toISOString());
  mkdirSync(reports, { recursive: true });
  note(`reports: ${reports}`);
  let count = 0;
  const run = async (cwd: string, flags: readonly string[], reduces: boolean): Promise<Answer> => {
    const path = join(reports, `${++count}`);
    const page = flags.some((flag) => flag.startsWith('--verify')) ? [] : [`--html=${path}.html`];
    const parameters = [join(bundle, 'quorate.mjs'), 'scan', '--json', '--detailed', ...page, ...flags];
    const env = { ...process.env, QUORATE_STATE_DIR: join(bundle, 'state') };
    const child = spawn(process.execPath, parameters, { cwd, env });
    const log: string[] = [];
    createInterface(child.stderr).on('line', (line) => {
      log.push(line);
      if (!reduces && !child.killed && line.includes('Reducing the test')) child.kill('SIGINT');
    });
    const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
    const answer: Answer = output.includes('"verdict"')
      ? JSON.parse(output)
      : { verdict: 'error', summary: output + log.join('\n') };
    writeFileSync(`${path}.json`, JSON.stringify({ cwd, flags, log, ...answer }));
    return answer;
  };
  return { scan: (cwd, ...flags) => run(cwd, flags, true), scanUnreduced: (cwd, ...flags) => run(cwd, flags, false) };
}
