/** Measures how many crash states `quorate test` checks per second, and how its time grows with their number. */
import { spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withTestCommand } from './run-test-command.ts';
import type { Row, Topic } from './topic.ts';

const APPENDS = [250, 1_000, 4_000];
const STATES_PER_SECOND_MIN = 20;
/** Allows for noise. */
const GROWTH_MAX = 1.25;
const BARE_RUNS = 100;
/** Records of 8 bytes never straddle a page, so each append gives exactly one state. */
const APPEND = 'for value in $(seq $1); do printf "%7d\\n" $value >>"$0/log"; sync "$0/log"; echo $value; done';
const CHECK = '[ $(wc -l) -le $(wc -l <"$0/log") ]';

export const crash: Topic = {
  name: 'crash',
  compares:
    'the time of a whole crash test of a synced log, as a multiple of running its recovery check once per state',
  run: (note) =>
    withTestCommand(async (run, folder) => {
      await writeFile(join(folder, 'log'), '');
      const startMs = performance.now();
      for (let count = 0; count < BARE_RUNS; count++) spawnSync('sh', ['-c', CHECK, folder], { input: '' });
      const bareMs = (performance.now() - startMs) / BARE_RUNS;
      const rows: Row[] = [];
      const rates: number[] = [];
      for (const appends of APPENDS) {
        const command = ['sh', '-c', APPEND, '{folder}', appends];
        const file = {
          init: 'touch {folder}/log',
          command,
          recover: ['sh', '-c', CHECK, '{folder}'],
          timeouts: { ready: 600 },
        };
        await writeFile(join(folder, 'quorate.yaml'), JSON.stringify(file));
        const { verdict, summary, exercised, wallMs, cpuMs } = await run('--threads', '2', '--crash-states', '1000000');
        const states = appends + 1;
        if (verdict !== 'holds' || exercised.crash_states !== states)
          throw new Error(`expected ${states} states: ${summary}`);
        note(`${summary} quorate itself used ${(cpuMs / states).toFixed(1)} ms of CPU per state.`);
        rows.push({
          name: `${states} states`,
          oursMs: wallMs,
          peerMs: states * bareMs,
          ratio: wallMs / states / bareMs,
        });
        rates.push((1_000 * states) / wallMs);
      }
      const growth = Math.max(...rates.slice(0, -1)) / (rates.at(-1) ?? 0);
      const speed = {
        claim: `at least ${STATES_PER_SECOND_MIN} crash states per second`,
        measured: rates.map(Math.round).join(', '),
        holds: Math.min(...rates) >= STATES_PER_SECOND_MIN,
      };
      const scaling = {
        claim: `a state of the largest run takes at most ${GROWTH_MAX} times as long as one of a smaller run`,
        measured: `${growth.toFixed(2)} times`,
        holds: growth <= GROWTH_MAX,
      };
      return { rows, context: { threads: '2' }, checks: [speed, scaling] };
    }),
};
