/** Checks what `interpret_logs` reads from exports of spans and metrics, and what it says about them. */
import { afterAll, describe, expect, test } from 'vitest';
import { createPrng } from '../../src/kernel/prng.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import {
  checkout,
  prometheusReply,
  recordedExport,
  START_MS,
  type TestSpan,
  zipkinSpans,
} from './testdata/signal-exports.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const interpret = (files: Record<string, string>, more = {}) => call({ paths: [write(files)], ...more });
const ofText = (text: string, more = {}) => interpret({ 'export.txt': text }, more);
const OTLP = recordedExport('otlp-traces.jsonl');
const GROUPS = OTLP.trim()
  .split('\n')
  .flatMap((line) => JSON.parse(line).resourceSpans);
const FAILED =
  /^From 2027-01-05 10:04:00 UTC .*16 of 16 requests to checkout failed \(otherwise 0 of 24\), first in payment/;
const base64 = (key: string, value: unknown) =>
  key.endsWith('Id') ? Buffer.from(String(value), 'hex').toString('base64') : value;

function asTable(unit: string) {
  const rows = JSON.parse(recordedExport('zipkin.json')).map((span: Record<string, never>) => {
    const { traceId, id, parentId = '', name, timestamp, duration, localEndpoint, tags } = span;
    return [
      traceId,
      id,
      parentId,
      Object.values(localEndpoint ?? {})[0],
      name,
      timestamp,
      duration,
      tags?.['http.response.status_code'],
    ].join();
  });
  return [`trace_id,span_id,parent_span_id,service_name,name,start_time,duration${unit},status_code`, ...rows].join(
    '\n',
  );
}

describe('spans', () => {
  test.each([
    ['OTLP', OTLP],
    ['Jaeger', recordedExport('jaeger.json')],
    ['Zipkin', recordedExport('zipkin.json')],
    ['Tempo', JSON.stringify({ batches: GROUPS }, base64)],
    [
      "Grafana's download",
      JSON.stringify({ batches: GROUPS }, undefined, 2).replaceAll('scopeSpans', 'instrumentationLibrarySpans'),
    ],
    ['a table', asTable('_us')],
    ['a table with a title and totals', `Spans of Tuesday\n\n${asTable('_us')}\nTotal,,,,,,120,\n`],
    [
      'a fenced document with a trailing comma',
      `\`\`\`json\n${recordedExport('zipkin.json').replace(/\]\s*$/, ',]')}\n\`\`\`\n`,
    ],
    ['overlapping exports', OTLP + OTLP],
  ])('%s: a call and its server span are one request, and the callee failed first', async (_, text) => {
    const { summary, origin, coverage, outages, findings } = await ofText(text);
    expect(summary).toMatch(FAILED);
    expect([origin, coverage.spans, coverage.lines]).toEqual(['payment', 120, 0]);
    expect(outages).toMatchObject([{ requests: { service: 'checkout', failed: 16, of: 16 } }]);
    expect(findings).toEqual([]);
  });

  test("Zipkin's v1 format is named as not analyzed", async () => {
    const span = { traceId: '03f0', id: 'b15e', name: 'call', timestamp: 1000 * START_MS, binaryAnnotations: [] };
    await expect(ofText(JSON.stringify([[span]]))).rejects.toThrow("spans in Zipkin's v1 format");
  });

  test('a duration without a unit is not guessed', async () => {
    expect((await ofText(asTable(''))).summary).toMatch(/^Partial result.*duration=duration:ms, :us or :ns/);
    expect((await ofText(asTable(''), { roles: { duration: 'duration:us' } })).summary).toMatch(FAILED);
  });

  test('a file that is cut off gives a partial result', async () => {
    const { summary } = await ofText(OTLP.slice(0, -500));
    expect(summary).toMatch(/^Partial result\..*line \d+, where its JSON is cut off/);
  });

  test('logs, spans and metrics may share one OTLP file', async () => {
    const record = {
      timeUnixNano: `${START_MS + 241_000}000000`,
      severityText: 'ERROR',
      body: { stringValue: 'card refused' },
    };
    const logs = JSON.stringify({
      resourceLogs: [{ resource: GROUPS[0].resource, scopeLogs: [{ logRecords: [record] }] }],
    });
    for (const text of [`${logs}\n${OTLP}`, `${OTLP}${logs}\n`]) {
      const { summary, coverage } = await ofText(text + recordedExport('otlp-metrics.jsonl'));
      expect(summary).toMatch(/first in payment.*of payment rose.*once at .*card refused/);
      expect(coverage).toMatchObject({ spans: 120, series: 4 });
    }
  });

  const during = (late: Parameters<typeof checkout>[1]) =>
    JSON.stringify(
      zipkinSpans(
        Array.from({ length: 400 }, (_, at) => checkout(START_MS + 1000 * at, at < 240 ? { workMs: 10 } : late)),
      ),
    );

  test.each([
    [
      { workMs: 10, transitMs: 400 },
      /160 of 160 calls from checkout to payment were slow in transit .* 400 ms instead of 2 ms/,
    ],
    [{ workMs: 900 }, /160 of 160 spans of payment were slow in their own work .* 900 ms instead of 10 ms/],
    [
      { transitMs: 2000, error: 'timed out' },
      /160 of 160 requests to checkout failed .*first in the call from checkout to payment: "POST: timed out"/,
    ],
  ])('names where the time went: %j', async (late, sentence) => {
    const { summary, origin, digest = [] } = await ofText(during(late));
    expect(summary).toMatch(/^From 2027-01-05 10:04:00 UTC/);
    expect(summary).toMatch(sentence);
    expect(origin).toBe('payment');
    expect(digest.filter(({ trend }) => trend === 'silent').map(({ service }) => service)).toEqual(
      'workMs' in late ? [] : ['payment'],
    );
  });

  test('a healthy period is counted, and names what it cannot show', async () => {
    const { summary, origin, digest, findings } = await ofText(during({ workMs: 12 }));
    expect(summary).toMatch(
      /^The exports cover 7 min, and have 1,200 spans in 400 traces, with 800 requests, of which 0 failed\..*cannot show/,
    );
    expect([origin, digest, findings[0]?.mode]).toEqual([undefined, [], undefined]);
  });

  test('a single trace gets its critical path, which skips a shorter parallel call', async () => {
    const children = [
      { service: 'web', name: 'ads', startMs: 10, ms: 300 },
      {
        service: 'web',
        name: 'search',
        startMs: 5,
        ms: 700,
        children: [{ service: 'web', name: 'rank', startMs: 100, ms: 500 }],
      },
    ];
    const { summary } = await ofText(
      JSON.stringify(zipkinSpans([{ service: 'web', name: 'GET /', startMs: START_MS, ms: 800, children }])),
    );
    expect(summary).toContain(
      'The trace took 800 ms. Its critical path spends 500 ms in web ("rank"), 200 ms in web ("search"), 100 ms in web ("GET /").',
    );
    expect(summary).toContain('With 1 trace, a slowdown has no baseline');
  });

  test("Zipkin's shared span is the server half of a call", async () => {
    const spans = JSON.parse(during({ workMs: 10, transitMs: 400 })).map((span: Record<string, string>) =>
      span.kind === 'SERVER' && span.parentId !== undefined ? { ...span, id: span.parentId, shared: true } : span,
    );
    expect((await ofText(JSON.stringify(spans))).summary).toContain(
      'calls from checkout to payment were slow in transit',
    );
  });

  test('the page has the lanes, the metric and a failed trace, with their text escaped', async () => {
    const files = {
      'spans.json': OTLP.replaceAll('POST /charge', '<img src=x>'),
      'cpu.json': recordedExport('prometheus-counter.json'),
    };
    const { page_html = '' } = await interpret(files, { include: ['page_html'] });
    expect(page_html).toMatch(
      /16 of 40 requests failed.*rose from 0.0367 to 0.967.*A failed trace: [\da-f]{32}.*&#60;img src=x&#62;.*bar failed/s,
    );
    expect(page_html).not.toContain('<img');
  });

  test("the children of a shared span belong to the server's half", async () => {
    const half = (
      kind: 'CLIENT' | 'SERVER',
      service: string,
      startMs: number,
      ms: number,
      children: TestSpan[] = [],
    ) => ({
      kind,
      service,
      startMs,
      ms,
      children,
    });
    const order = (at: number): TestSpan => {
      const ms = at < 100 ? 10 : 900;
      const bank = half('CLIENT', 'payment', 1, ms + 2, [half('SERVER', 'bank', 1, ms)]);
      const payment = half('CLIENT', 'checkout', 1, ms + 6, [half('SERVER', 'payment', 1, ms + 4, [bank])]);
      return half('SERVER', 'checkout', START_MS + 2000 * at, ms + 8, [payment]);
    };
    const separate = zipkinSpans(Array.from({ length: 140 }, (_, at) => order(at)));
    const callers = new Map(separate.filter(({ kind }) => kind === 'SERVER').map(({ id, parentId }) => [id, parentId]));
    const parents = new Map(separate.map(({ id, parentId }) => [id, callers.get(parentId) ?? parentId]));
    const shared = separate.map((span) => {
      const id = callers.get(span.id) ?? span.id;
      return { ...span, id, parentId: parents.get(id), shared: id !== span.id };
    });
    const traceOf = async (spans: object[]) => {
      const { summary, page_html = '' } = await ofText(JSON.stringify(spans), { include: ['page_html'] });
      expect(summary).toContain('bank');
      return /A slow trace.*?<\/(?:table|section)>/s.exec(page_html)?.[0];
    };
    const expected = await traceOf(separate);
    expect(expected).toContain('bank');
    expect(await traceOf(shared)).toBe(expected);
  });

  test('masks credentials', async () => {
    const report = await ofText(during({ workMs: 10, error: 'cannot reach postgres://app:hunter2hunter2@db/app' }), {
      include: ['page_html'],
    });
    expect(report.summary).toContain('cannot reach postgres://app:');
    expect(JSON.stringify(report)).not.toContain('hunter2');
  });
});

describe('metrics', () => {
  const rng = createPrng(1);
  const noisy = (length: number, levelAt: (at: number) => number) =>
    Array.from({ length }, (_, at) => levelAt(at) * (0.9 + rng.nextInt(20) / 100));
  const JOBS = {
    cart: noisy(28, () => 0.04),
    checkout: noisy(28, () => 0.04),
    payment: noisy(28, (at) => (at < 16 ? 0.04 : 1)),
  };
  const timeAt = (at: number) => new Date(START_MS + 15_000 * at).toISOString();
  const rows = (cellsOf: (at: number) => unknown[], delimiter = ',') =>
    JOBS.cart.map((_, at) => cellsOf(at).join(delimiter)).join('\r\n');
  const valuesAt = (at: number) => Object.values(JOBS).map((values) => values[at] ?? 0);
  const cloudWatch = (more = {}) => {
    const results = Object.entries(JOBS).map(([job, values]) => ({
      Id: job,
      Label: `${job} CPUUtilization`,
      Timestamps: values.map((_, at) => timeAt(at)).reverse(),
      Values: values.toReversed(),
      StatusCode: 'Complete',
    }));
    return JSON.stringify({ MetricDataResults: results, ...more }, undefined, 4);
  };

  test.each([
    ['sparse', 15],
    ['dense', 1],
  ])('the curve of a %s series has the mean of the samples in each part', async (_, stepS) => {
    const payment = Array.from({ length: 420 / stepS }, (_, at) => (at * stepS < 240 ? 0.25 : 1));
    const { timeline_svg = '' } = await ofText(prometheusReply('cpu_usage', { payment }, stepS), {
      include: ['timeline_svg'],
    });
    const baseline = Number(
      /<path d="M[\d.]+ ([\d.]+)h[\d.]+" class="ln-tick"\/><path d="[^"]+" class="ln-rate"/.exec(timeline_svg)?.[1],
    );
    const points = /d="M([^"]+)" class="ln-curve"/.exec(timeline_svg)?.[1]?.split('L') ?? [];
    const heights = points.map((point) => baseline - Number(point.split(' ')[1]));
    const quarters = heights.map((height) => Math.round((4 * height) / Math.max(...heights)));
    // The period has 120 parts. Only the part with the change can have samples of both levels.
    const low = Math.floor((120 * 240) / (420 - stepS));
    expect(quarters.join('')).toMatch(new RegExp(`^1{${low}}[234]4{${119 - low}}$`));
  });

  test.each([
    ...['prometheus-counter.json', 'promtool-dump.txt', 'otlp-metrics.jsonl'].map((name) => [
      name,
      recordedExport(name),
    ]),
    ['CloudWatch', cloudWatch()],
    [
      "Grafana's CSV",
      `\ufeffsep=,\r\n"Time","cart","checkout","payment"\r\n${rows((at) => [timeAt(at), ...valuesAt(at)])}`,
    ],
    [
      "Grafana's formatted CSV in German",
      `"Time";${Object.keys(JOBS)
        .map((job) => `"{job=""${job}""}"`)
        .join(
          ';',
        )}\r\n${rows((at) => [timeAt(at), ...valuesAt(at).map((value) => (value < 1 ? `${(1000 * value).toFixed(1)} ms` : `${value.toFixed(2)} s`).replace('.', ','))], ';')}`,
    ],
    [
      'a long table',
      `timestamp,service,metric,value\n${Object.entries(JOBS)
        .map(([job, values]) => rows((at) => [timeAt(at), job, 'cpu', values[at]]))
        .join('\n')}`,
    ],
  ])('%s: names the service and the sample at which it rose, but no outage', async (_, text) => {
    const { summary, origin, outages, findings } = await ofText(text);
    expect(summary).toMatch(
      /^From 2027-01-05 10:04:00 UTC until the exports end, the metric ".*" of payment rose from 0\.0\d+ to [01]/,
    );
    expect([origin, outages, findings[0]?.mode]).toEqual(['payment', undefined, undefined]);
  });

  test('a rate has the name of its file, and its low first values are no change', async () => {
    const { summary } = await interpret({ 'cpu.json': recordedExport('prometheus-rate.json') });
    expect(summary).toMatch(/^From 2027-01-05 10:04:\d\d UTC .*the metric "cpu" of payment rose/);
  });

  test('a reply with a further page is partial', async () => {
    expect((await ofText(cloudWatch({ NextToken: 'abc' }))).summary).toMatch(
      /^Partial result.*says that it is incomplete/,
    );
  });

  test('the order of day and month is not guessed', async () => {
    const table = `Time,cart,payment\n${rows((at) => [`1/5/2027 ${timeAt(at).slice(11, 19)}`, JOBS.cart[at], JOBS.payment[at]])}`;
    await expect(ofText(table)).rejects.toThrow('time=Time:mdy or :dmy');
    expect((await ofText(table, { roles: { time: 'Time:dmy' } })).summary).toMatch(/^From 2027-05-01 10:04:00/);
  });

  test('a restart resets a counter, and is no change', async () => {
    const { origin, digest } = await ofText(
      prometheusReply('requests_total', { cart: Array.from({ length: 60 }, (_, at) => 150 * (at % 40)) }),
    );
    expect([origin, digest]).toEqual([undefined, []]);
  });

  test('finds four minutes in a day, but not a job that runs every hour', async () => {
    const day = (isHigh: (at: number) => boolean) =>
      ofText(
        prometheusReply('cpu', {
          cart: noisy(5760, () => 0.04),
          payment: noisy(5760, (at) => (isHigh(at) ? 1.2 : 0.04)),
        }),
      );
    expect((await day((at) => at >= 3001 && at < 3017)).summary).toMatch(
      /^From 2027-01-05 22:30:15 to 22:34:00 UTC, the metric "cpu" of payment rose/,
    );
    expect((await day((at) => at % 240 >= 224)).origin).toBeUndefined();
  });

  test('says that too few samples could not be compared', async () => {
    const { summary } = await ofText(prometheusReply('cpu', { cart: [1, 1, 50] }, 300));
    expect(summary).toMatch(
      /^The exports cover 10 min, and have 3 samples in 1 series\. The series with fewer than 5 samples could not be compared/,
    );
  });

  test('a scrape is named as not analyzed', async () => {
    const scrape = '# HELP up Whether it runs.\n# TYPE up gauge\nup{job="cart"} 1\n';
    await expect(ofText(scrape)).rejects.toThrow('a scrape of metrics, whose samples have no time');
  });

  test('a table of requests stays a log', async () => {
    const { coverage } = await ofText(`time,status,duration_ms\n${rows((at) => [timeAt(at), 200, 12])}`);
    expect(coverage).toMatchObject({ parsed: 28 });
    expect(coverage.series).toBeUndefined();
  });
});
