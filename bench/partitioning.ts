/** Compares key placement with npm packages that implement the same algorithms, and checks that the results agree. */
import { installNpmPeers } from './peers/npm-packages.ts';
import { PACKAGES } from './peers/placement.ts';
import { runBundled } from './run-bundled.ts';
import type { TimedPlacement } from './time-partitioning.ts';
import type { Topic } from './topic.ts';

export const partitioning: Topic = {
  name: 'partitioning',
  compares: 'placing 200,000 keys versus npm packages for the same algorithms, CPU time; ratio = speedup',
  async run(note) {
    const manifest = await installNpmPeers('placement', PACKAGES, note);
    note('placing keys');
    const timed = JSON.parse(await runBundled('time-partitioning.ts', [manifest])) as readonly TimedPlacement[];
    const rows = timed.map(({ algorithm, peer, oursMs, peerMs }) => ({
      name: `${algorithm}, ${peer}`,
      oursMs,
      peerMs,
      ratio: peerMs / oursMs,
    }));
    const slowest = Math.min(...rows.map(({ ratio }) => ratio));
    const differences = timed.reduce((sum, each) => sum + each.differences, 0);
    return {
      rows,
      context: {
        versions: Object.entries(PACKAGES)
          .map(([name, version]) => `${name} ${version}`)
          .join(', '),
        samples: 'medians of 5 alternating rounds; keys are pre-encoded for packages that take bytes',
      },
      checks: [
        {
          claim: 'at least as many keys per second as the fastest package for the same algorithm',
          measured: `smallest ratio ${slowest.toFixed(2)}`,
          holds: slowest >= 1,
        },
        { claim: 'every key maps to the same node', measured: `${differences} differences`, holds: differences === 0 },
      ],
    };
  },
};
