/** Counts the work that a cron library in the web process adds to a scan, at several start times. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { install, npmInstall, pipInstall } from './applications/install.ts';
import { select } from './applications.ts';
import { scannerOf } from './recall/run-scan.ts';
import { withTestCommand } from './run-test-command.ts';
import type { Check, Topic } from './topic.ts';

const INSTALL = [
  npmInstall('pg@8.16.3 node-cron-3@npm:node-cron@3.0.3 node-cron-4@npm:node-cron@4.6.2'),
  pipInstall('apscheduler==3.11.4 flask==3.1.0 psycopg2-binary==2.9.13'),
].join(' && ');
const SERVICES: Readonly<Record<string, string>> = {
  'node-cron-3': 'node server.cjs',
  'node-cron-4': 'node server.cjs',
  apscheduler: 'venv/bin/python server.py',
};
const START_TIMES = 5;

export const scanSchedulers: Topic = {
  name: 'scan-schedulers',
  compares: 'a scan of a service with a periodic job, against the same service without one',
  options: ['cases'],
  run: (note, options) =>
    withTestCommand(async (_, scratch) => {
      const folder = await install('schedulers', 'scan', INSTALL, note);
      const { scan } = scannerOf(scratch, note);
      const measure = async (service: string, env: object): Promise<{ text: string; starts: number }> => {
        const recording = [{ post: '/notes' }, { post: '/likes' }];
        // A short schema is not cached, so each scan has its own start time.
        const file = { service, postgres: 'schema.sql', env, scan: { recording } };
        await writeFile(join(folder, 'quorate.yaml'), stringify(file));
        const time = new Date().toISOString();
        const { verdict, cost } = await scan(folder, '--threads=1');
        const text = `${verdict}, ${cost?.runs} runs, ${cost?.starts} starts, ${cost?.round_trips} round trips`;
        note(`${time} ${JSON.stringify(env)}: ${text}`);
        return { text, starts: verdict === 'holds' ? (cost?.starts ?? NaN) : NaN };
      };
      const checks: Check[] = [];
      for (const name of select(options, 'cases', Object.keys(SERVICES))) {
        const plain = await measure(SERVICES[name]!, {});
        const scans = [];
        while (scans.length < START_TIMES) scans.push(await measure(SERVICES[name]!, { SCHEDULER: name }));
        const [results, starts] = [
          new Set(scans.map(({ text }) => text)),
          Math.max(...scans.map((each) => each.starts)),
        ];
        checks.push(
          {
            claim: `${name} at most doubles the starts`,
            measured: `${starts} against ${plain.starts}`,
            holds: starts <= 2 * plain.starts,
          },
          {
            claim: `${name} has equal counts at ${START_TIMES} start times`,
            measured: [...results].join('; '),
            holds: results.size === 1,
          },
        );
      }
      return { rows: [], context: {}, checks };
    }),
};
