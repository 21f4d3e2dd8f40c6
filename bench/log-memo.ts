/** Reads logs in many layouts with and without the patterns that memoize the decoder, in one warm process. */
import { LOG_FORMATS } from '../src/catalog/products/log-formats.ts';
import { newShared, readLog, type Shared } from '../src/engines/logs/table/read-log.ts';
import { createLineWriters } from '../src/engines/logs/testdata/varied-lines.ts';
import { createPrng } from '../src/kernel/prng.ts';
import { median, type Topic } from './topic.ts';

const LINES = 150_000;
const ROUNDS = 7;
const LIMITS = { kubernetes: 0.75, any: 1.05 };

function cpuMsOf(text: string, shared: Shared): number {
  const before = process.threadCpuUsage();
  readLog({ name: 'a.log', text: [text] }, 0, { formats: LOG_FORMATS, shared });
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}

export const logMemo: Topic = {
  name: 'log-memo',
  compares: 'reading a log with patterns versus the general decoder alone; ratio = slowdown',
  run: async (note) => {
    const random = createPrng(1);
    const word = (): string => random.nextUint32().toString(26).replaceAll(/\d/g, 'z');
    const writers = {
      ...createLineWriters(random),
      'no line twice': () => `2027-01-05T10:00:00Z INFO user ${word()} opened ${word()} in ${random.nextInt(99)} ms`,
      'no client twice': () =>
        `fe80::${random.nextUint32().toString(16)} - - [05/Jan/2027:10:00:00 +0000] "GET / HTTP/1.1" 200 ${random.nextInt(99)}`,
    };
    const rows = Object.entries(writers).map(([name, line]) => {
      note(name);
      const text = Array.from({ length: LINES }, line).join('\n');
      const rounds = Array.from(
        { length: ROUNDS },
        () => [cpuMsOf(text, newShared()), cpuMsOf(text, { ...newShared(), credit: undefined })] as const,
      );
      const [oursMs, peerMs] = [0, 1].map((at) => median(rounds.map((round) => round[at] as number))) as [
        number,
        number,
      ];
      return { name, oursMs, peerMs, ratio: median(rounds.map(([own, general]) => own / general)) };
    });
    const check = (claim: string, limit: number, some: typeof rows) => {
      const worst = some.reduce((a, b) => (a.ratio > b.ratio ? a : b));
      return {
        claim: `${claim} at most ${limit}`,
        measured: `${worst.ratio.toFixed(2)} (${worst.name})`,
        holds: worst.ratio <= limit,
      };
    };
    return {
      rows,
      checks: [
        check(
          'the layouts of Kubernetes',
          LIMITS.kubernetes,
          rows.filter(({ name }) => name === 'cri' || name === 'kubectl'),
        ),
        check('every layout', LIMITS.any, rows),
      ],
      context: { rounds: `medians of ${ROUNDS} alternating reads of ${LINES} lines; the times are CPU times` },
    };
  },
};
