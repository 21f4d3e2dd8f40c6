/** Reads a million spans and ten million samples with the built program, against a log of JSON lines. */
import { closeSync, openSync, statSync, writeFileSync, writeSync } from 'node:fs';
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
const START_MS = Date.parse('2027-01-05T00:00:00Z');
const SPANS = 1_000_000;
const SERIES = 10_000;
const SAMPLES = 1000;
const ROUNDS = 3;
const SLOWDOWN_MAX = 2;
const MEGABYTES_MAX = 400;

const INPUTS = { 'JSON logs': jsonLogs, 'a million spans': otlpSpans, 'ten million samples': prometheusReply };

export const signals: Topic = {
  name: 'signals',
  compares: 'reading spans and samples versus JSON logs, per byte; ratio = slowdown',
  run: async (note) => {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-signals-'));
    try {
      await bundleProgram(ROOT, registry, folder);
      const inputs = Object.entries(INPUTS).map(([name, parts], index) => {
        const path = join(folder, `${index}.json`);
        const file = openSync(path, 'w');
        for (const part of parts()) writeSync(file, part);
        closeSync(file);
        note(`wrote ${name}`);
        return { name, path, bytes: statSync(path).size, usages: [] as Usage[] };
      });
      for (let round = 0; round < ROUNDS; round++)
        for (const { path, usages } of inputs)
          usages.push(measure([...UNCACHED, process.execPath, join(folder, 'quorate.mjs'), 'logs', path]));
      const [logs, ...others] = inputs.map(({ name, bytes, usages }) => ({
        name,
        bytes,
        ...medianOf(usages),
        output: usages[0]?.output ?? '',
      }));
      const rows = others.map(({ name, bytes, wallMs, cpuMs }) => {
        const compared = (oursMs: number, logsMs = 0) => {
          const peerMs = (logsMs * bytes) / (logs?.bytes ?? 1);
          return { oursMs, peerMs, ratio: oursMs / peerMs };
        };
        return { name, ...compared(wallMs, logs?.wallMs), cpu: compared(cpuMs, logs?.cpuMs) };
      });
      return {
        rows,
        checks: [checkScaling(folder)].concat(
          others.flatMap(({ name, megabytes, output }, index) => {
            const { ratio = Number.NaN } = rows[index]?.cpu ?? {};
            return [
              {
                claim: `${name}: at most ${SLOWDOWN_MAX} times the CPU time per byte`,
                measured: ratio.toFixed(2),
                holds: ratio <= SLOWDOWN_MAX,
              },
              {
                claim: `${name}: under ${MEGABYTES_MAX} MB of memory`,
                measured: `${megabytes} MB`,
                holds: megabytes < MEGABYTES_MAX,
              },
              {
                claim: `${name}: the summary names the fault`,
                measured: output.slice(0, 60),
                holds: /^From .{0,200}payment/s.test(output),
              },
            ];
          }),
        ),
        context: {
          sizes: inputs.map(({ name, bytes }) => `${name} ${Math.round(bytes / 1e6)} MB`).join(', '),
          rounds: `medians of ${ROUNDS}, alternating`,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

const SCALING = { series: [9000, 90_000], samples: 60, ratioMax: 12 };

/** All series belong to one service, whose series are compared with each other. */
function checkScaling(folder: string) {
  const [few = Number.NaN, many = Number.NaN] = SCALING.series.map((count) => {
    const path = join(folder, `${count}.json`);
    writeFileSync(path, [...prometheusReply(count, SCALING.samples, 1)].join(''));
    const command = [...UNCACHED, process.execPath, join(folder, 'quorate.mjs'), 'logs', path];
    return medianOf(Array.from({ length: ROUNDS }, () => measure(command))).cpuMs;
  });
  return {
    claim: `ten times the series: at most ${SCALING.ratioMax} times the CPU time`,
    measured: (many / few).toFixed(1),
    holds: many / few <= SCALING.ratioMax,
  };
}

const SERVICES = ['gateway', 'checkout', 'payment'];
const TRACES_PER_BATCH = 100;
const rng = createPrng(1);
const hex = (digits: number): string =>
  Array.from({ length: digits / 8 }, () =>
    rng
      .nextInt(2 ** 32)
      .toString(16)
      .padStart(8, '0'),
  ).join('');
const isFaulty = (share: number): boolean => share > 0.6 && share < 0.65;

function* jsonLogs(): Generator<string> {
  for (let from = 0; from < SPANS; from += 1000)
    yield Array.from({ length: 1000 }, (_, at) => {
      const request = {
        method: 'POST',
        path: `/orders/${from + at}`,
        status: isFaulty(from / SPANS) ? 503 : 200,
        duration_ms: 5 + rng.nextInt(20),
      };
      return `${JSON.stringify({ time: new Date(START_MS + 10 * (from + at)), level: 'info', service: SERVICES[at % 3], msg: 'request', trace_id: hex(32), ...request })}\n`;
    }).join('');
}

/** Each trace has a server span in three services, and the two calls between them. A line has one service's batch. */
function* otlpSpans(): Generator<string> {
  for (let from = 0; from < SPANS / 5; from += TRACES_PER_BATCH) {
    const batches = SERVICES.map((): object[] => []);
    for (let trace = from; trace < from + TRACES_PER_BATCH; trace++) {
      const [traceId, startMs, workMs] = [hex(32), START_MS + 50 * trace, 5 + rng.nextInt(20)];
      const status = isFaulty((5 * trace) / SPANS) ? 503 : 200;
      for (let depth = 0, parentSpanId: string | undefined; depth < 5; depth++) {
        const spanId = hex(16);
        batches[depth >> 1]?.push({
          ...{ traceId, spanId, parentSpanId, name: 'POST /orders', kind: 2 + (depth % 2) },
          startTimeUnixNano: `${startMs + depth}000000`,
          endTimeUnixNano: `${startMs + workMs + 10 - depth}000000`,
          attributes: [{ key: 'http.response.status_code', value: { intValue: status } }],
          status: { code: status === 200 ? 0 : 2 },
        });
        parentSpanId = spanId;
      }
    }
    for (const [service, spans] of batches.entries()) {
      const resource = { attributes: [{ key: 'service.name', value: { stringValue: SERVICES[service] } }] };
      yield `${JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] })}\n`;
    }
  }
}

/** A hundred metrics of a hundred services, half of them counters. One gauge rises for four minutes. */
function* prometheusReply(count = SERIES, samples = SAMPLES, services = 100): Generator<string> {
  yield '{"status":"success","data":{"resultType":"matrix","result":[';
  for (let series = 0; series < count; series++) {
    const [metric, service] = [series % 100, Math.floor(series / 100) % services];
    const letters = (index: number): string => String.fromCharCode(97 + (index % 26), 97 + Math.floor(index / 26));
    let total = 0;
    const values = Array.from({ length: samples }, (_, at) => {
      const value = (1 + rng.nextInt(2 ** 30) / 2 ** 32) * (series === 5000 && at >= 600 && at < 616 ? 100 : 1);
      total += value;
      return [START_MS / 1000 + 15 * at, `${metric % 2 === 0 ? value : total}`];
    });
    const labels = {
      __name__: `metric_${letters(metric)}${metric % 2 === 0 ? '' : '_total'}`,
      job: service === 50 ? 'payment' : `service-${letters(service)}`,
      shard: `${Math.floor(series / 100 / services)}`,
    };
    yield `${series === 0 ? '' : ','}${JSON.stringify({ metric: labels, values })}`;
  }
  yield ']}}';
}
