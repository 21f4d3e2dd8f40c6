/**
 * Pages of 100,000 events, operations and log lines, which the built program wrote: how large they are, and how much a
 * browser computes to open them, to zoom, to move and to search. The limits are several times what was measured: they
 * fail for a page that draws everything, not for a slow machine.
 */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from '../browser.ts';
import { BrowserPage } from '../browser-page.ts';
import { type Check, expectThat, type Surroundings } from '../check.ts';
import { runProgram } from '../run-program.ts';

const COUNT = 100_000;
const BYTES_MAX = 10_000_000;
const OPENING_MS_MAX = 6000;
const ANSWER_MS_MAX = 500;
/** Until the browser has nothing to do. */
const REST_MS = 1500;
const TURNS = 5;

interface LargePage {
  readonly of: string;
  /** Writes what the program reads into the folder, and returns the arguments. */
  readonly argumentsIn: (folder: string) => readonly string[];
  readonly search: string;
}

const PAGES: readonly LargePage[] = [
  {
    of: 'events of a run',
    argumentsIn: () => ['simulate', 'raft', '--nodes', '5', '--runs', '1', '--duration-ms', '80000'],
    search: 'n3 leader',
  },
  {
    of: 'operations',
    argumentsIn: (folder) => ['check', written(folder, 'history.jsonl', operationLine)],
    search: 'key:k3 write',
  },
  {
    of: 'log lines',
    argumentsIn: (folder) => ['logs', written(folder, 'n1.log', logLine)],
    search: 'elected',
  },
];

export function largePageChecks(surroundings: Surroundings): readonly Check[] {
  return PAGES.map((page) => ({
    name: `pictures: a page of 100,000 ${page.of} opens, zooms, moves and searches at once`,
    run: async () => {
      const path = await writePage(surroundings, page);
      const browser = new Browser(surroundings);
      try {
        const { size } = statSync(path);
        expectThat(size < BYTES_MAX, `the page has ${size} bytes`);
        return `${(size / 1e6).toFixed(1)} MB; ${await useMs(browser, path, page.search)}`;
      } finally {
        await browser.close();
      }
    },
  }));
}

async function writePage(surroundings: Surroundings, { argumentsIn }: LargePage): Promise<string> {
  const { root, scratch, env, productNode } = surroundings;
  const path = join(scratch, 'large.html');
  const args = [join(root, 'dist/quorate.mjs'), ...argumentsIn(scratch), '--html', path];
  const { stdout, stderr } = await runProgram(productNode, args, { cwd: scratch, env });
  expectThat(existsSync(path), `no page was written:\n${stderr}\n${stdout}`);
  return path;
}

async function useMs(browser: Browser, path: string, search: string): Promise<string> {
  const page = await BrowserPage.open(browser, pathToFileURL(path).href, 1200, 800);
  const rest = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, REST_MS));
  const opening = await page.computedMs();
  expectThat(opening < OPENING_MS_MAX, `opening the page takes ${Math.round(opening)} ms`);
  const told = [`opening ${Math.round(opening)} ms`];
  const measure = async (name: string, turns: number, act: () => Promise<void>): Promise<void> => {
    await rest();
    const before = await page.computedMs();
    for (let turn = 0; turn < turns; turn++) await act();
    await rest();
    const each = Math.round(((await page.computedMs()) - before) / turns);
    expectThat(each < ANSWER_MS_MAX, `${name} takes ${each} ms`);
    told.push(`${name} ${each} ms`);
  };
  await page.click('#whole');
  await measure('zoom', TURNS, () => page.wheel('#diagram', -200));
  await measure('move', TURNS, () => page.press('ArrowRight'));
  await page.click('#find');
  await measure('search', 1, () => page.type(search));
  const found = String(await page.read(`document.getElementById('found').value`));
  expectThat(/^[1-9]/.test(found), `a search for ${search} says: ${found}`);
  await measure('next match', TURNS, () => page.press('Enter'));
  expectThat(page.complaints.length === 0, page.complaints.join('\n'));
  return told.join(', ');
}

function written(folder: string, name: string, line: (index: number) => string): string {
  const path = join(folder, name);
  writeFileSync(path, Array.from({ length: COUNT }, (_, index) => line(index)).join('\n'));
  return path;
}

/** Ten clients, each with a key of its own, which it writes and reads in turn. */
function operationLine(index: number): string {
  const process = index % 10;
  const startNs = index * 100_000;
  const isWrite = Math.floor(index / 10) % 2 === 0;
  const action = isWrite ? { f: 'write', input: index } : { f: 'read', output: index - 10 };
  return JSON.stringify({ process, key: `k${process}`, ...action, start_ns: startNs, end_ns: startNs + 700_000 });
}

/** A leader is lost and another one elected every hundred seconds. */
function logLine(index: number): string {
  const time = new Date(Date.UTC(2026, 0, 1) + index * 100).toISOString();
  const [date = '', clock = ''] = time.slice(0, -1).split('T');
  const raft = `raft${date.replaceAll('-', '/')} ${clock.slice(0, 8)} INFO: raft.node: 5e08192144a40347`;
  const term = Math.floor(index / 1000);
  if (index % 1000 === 998) return `${raft} lost leader e7bb104b6fcd405f at term ${term + 1}`;
  if (index % 1000 === 999) return `${raft} elected leader e7bb104b6fcd405f at term ${term + 2}`;
  return `${date} ${clock}000 I | etcdserver: compacted revision ${index}`;
}
