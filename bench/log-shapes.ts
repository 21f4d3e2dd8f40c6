/**
 * Diagnoses the same requests in several shapes with the built program, and compares each with plain text. The CPU time of
 * a run on one line is subtracted, so that the ratios are those per record. `--records` changes the size.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { createPrng } from '../src/kernel/prng.ts';
import { registry } from '../tools/index.ts';
import { measure, medianOf, UNCACHED, type Usage } from './process-usage.ts';
import type { Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const RECORDS = 215_000;
const FILES = 5000;
const ROUNDS = 3;
const COUNTS = 'SELECT service, count(*), sum(status >= 500) FROM logs GROUP BY 1';

export const logShapes: Topic = {
  name: 'log-shapes',
  compares:
    'the same requests as exports, with names, in many files and through SQL, versus plain text; ratio = slowdown',
  options: ['records'],
  run: async (note, options) => {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-shapes-'));
    try {
      const requests = requestsOf(Number(options.get('records') ?? RECORDS));
      await bundleProgram(ROOT, registry, folder);
      const write = (name: string, files: Files): string => {
        mkdirSync(join(folder, name));
        for (const [file, text] of files) writeFileSync(join(folder, name, file), text);
        return join(folder, name);
      };
      const plain = write('text', byPod(requests, textOf));
      const cases = [
        ...SHAPES.map(({ name, ratioMax, filesOf }, at) => ({
          name,
          ratioMax,
          args: [write(`${at}`, filesOf(requests))],
        })),
        { name: 'a first SQL query on counts', ratioMax: 2, args: [plain, '--sql', COUNTS] },
      ];
      const commands = [[write('one', byPod(requests.slice(0, 1), textOf))], [plain], ...cases.map(({ args }) => args)];
      note(`${ROUNDS} rounds of ${commands.length} runs on ${requests.length} records`);
      const rounds = Array.from({ length: ROUNDS }, () =>
        commands.map((args) => measure([...UNCACHED, process.execPath, join(folder, 'quorate.mjs'), 'logs', ...args])),
      );
      const [start, text, ...usages] = commands.map((_, at) => medianOf(rounds.map((round) => round[at] as Usage))) as [
        Usage,
        Usage,
        ...Usage[],
      ];
      const rows = cases.map(({ name }, at) => {
        const { wallMs, cpuMs } = usages[at] as Usage;
        const [oursMs, peerMs] = [cpuMs - start.cpuMs, text.cpuMs - start.cpuMs];
        const cpu = { oursMs, peerMs, ratio: oursMs / peerMs };
        return { name, oursMs: wallMs, peerMs: text.wallMs, ratio: wallMs / text.wallMs, cpu };
      });
      const checks = cases.map(({ name, ratioMax }, at) => {
        const ratio = rows[at]?.cpu.ratio ?? Number.NaN;
        const claim = `${name}: at most ${ratioMax} times the CPU time of plain text`;
        return { claim, measured: ratio.toFixed(2), holds: ratio <= ratioMax };
      });
      return { rows, checks, hasNoMedian: true, context: { rounds: `medians of ${ROUNDS}, alternating` } };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

interface Request {
  readonly ms: number;
  readonly time: string;
  readonly pod: string;
  readonly level: string;
  readonly trace: string;
  readonly user: string;
  readonly path: string;
  readonly status: number;
  readonly tookMs: number;
}

const PODS = ['api', 'orders'].flatMap((service) =>
  ['2swhg', '4dnzg', 'bw6sl', 'czzjm'].map((suffix) => `${service}-7d9f8c6b5-${suffix}`),
);

/** Two hours of eight pods. The requests to `orders` fail in the middle fiftieth. */
function requestsOf(count: number): readonly Request[] {
  const random = createPrng(7);
  const word = (letters: string, length: number): string =>
    Array.from({ length }, () => letters[random.nextInt(letters.length)]).join('');
  return Array.from({ length: count }, (_, at) => {
    const ms = Date.UTC(2027, 0, 5) + Math.floor((at * 7_200_000) / count);
    const pod = PODS[random.nextInt(PODS.length)] as string;
    const hasFailed = pod.startsWith('orders') && Math.abs(at / count - 0.5) < 0.01;
    return {
      ms,
      time: new Date(ms).toISOString(),
      pod,
      level: hasFailed ? 'ERROR' : 'INFO',
      trace: word('0123456789abcdef', 32),
      user: word('aeioubklmnprstvz', 9),
      path: `/orders/${random.nextInt(9999)}`,
      status: hasFailed ? 500 : 200,
      tookMs: 3 + random.nextInt(87),
    };
  });
}

type Files = readonly (readonly [name: string, text: string])[];

function messageOf({ path, status, tookMs, trace }: Request): string {
  return `request finished method=GET path=${path} status=${status} duration_ms=${tookMs} trace_id=${trace}`;
}

function textOf(request: Request): string {
  return `${request.time} ${request.level} ${messageOf(request)}\n`;
}

function byPod(requests: readonly Request[], line: (request: Request) => string): Files {
  return [...Map.groupBy(requests, ({ pod }) => pod)].map(([pod, own]) => [`${pod}.log`, own.map(line).join('')]);
}

function csvOf(requests: readonly Request[]): Files {
  const rowOf = (each: Request): string =>
    `${each.time},${each.pod},${each.pod.split('-')[0]},${each.level.toLowerCase()},"${messageOf(each)}"\n`;
  return [['export.csv', `Date,Host,Service,Status,Message\n${requests.map(rowOf).join('')}`]];
}

function documentOf(requests: readonly Request[]): Files {
  const entries = requests.map(({ time, level, path, status, tookMs, trace, pod }) => {
    return { time, level, msg: 'request finished', path, status, duration_ms: tookMs, trace_id: trace, pod };
  });
  return [['export.json', JSON.stringify(entries)]];
}

function otlpOf(requests: readonly Request[]): string {
  const attributes = (values: Record<string, string | number>): readonly object[] =>
    Object.entries(values).map(([key, value]) => ({
      key,
      value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
    }));
  const recordOf = ({ ms, level, trace, path, status, tookMs }: Request): object => ({
    timeUnixNano: `${ms}000000`,
    severityText: level,
    body: { stringValue: 'request finished' },
    traceId: trace,
    attributes: attributes({ 'url.path': path, 'http.response.status_code': status, duration_ms: tookMs }),
  });
  const resourceLogs = [...Map.groupBy(requests, ({ pod }) => pod)].map(([pod, own]) => ({
    resource: { attributes: attributes({ 'service.name': pod.split('-')[0] as string, 'k8s.pod.name': pod }) },
    scopeLogs: [{ scope: {}, logRecords: own.map(recordOf) }],
  }));
  return `${JSON.stringify({ resourceLogs })}\n`;
}

function batchesOf(requests: readonly Request[], size: number): readonly (readonly Request[])[] {
  return Array.from({ length: Math.ceil(requests.length / size) }, (_, at) =>
    requests.slice(at * size, (at + 1) * size),
  );
}

function manyFilesOf(requests: readonly Request[]): Files {
  const suffixOf = (at: number): string =>
    [0, 1, 2, 3, 4].map((digit) => 'bcdfghjklmnpqrstvwxz'[Math.floor((at * 7919) / 20 ** digit) % 20]).join('');
  return batchesOf(requests, Math.ceil(requests.length / FILES)).map((batch, at) => [
    `orders-7d9f8c6b5-${suffixOf(at)}.log`,
    batch.map(textOf).join(''),
  ]);
}

const SHAPES: readonly { name: string; ratioMax: number; filesOf: (requests: readonly Request[]) => Files }[] = [
  {
    name: 'names in messages',
    ratioMax: 1.5,
    filesOf: (requests) => byPod(requests, (each) => textOf(each).replace('finished', `finished for ${each.user}`)),
  },
  { name: 'CSV', ratioMax: 2.5, filesOf: csvOf },
  { name: 'CSV, newest first', ratioMax: 2.5, filesOf: (requests) => csvOf(requests.toReversed()) },
  { name: 'one JSON document', ratioMax: 2.5, filesOf: documentOf },
  { name: 'one JSON document, newest first', ratioMax: 2.5, filesOf: (requests) => documentOf(requests.toReversed()) },
  { name: '5,000 files', ratioMax: 3, filesOf: manyFilesOf },
  { name: 'OTLP', ratioMax: 5, filesOf: (requests) => [['otlp.jsonl', batchesOf(requests, 512).map(otlpOf).join('')]] },
];
