import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { RetryReport } from '../../../../tools/generate-retry-config/schema.ts';
import { RETRY_TARGETS } from '../../../engines/retry/targets/catalog.ts';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-retry-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const quorate = (line: string) => runQuorate(splitShellWords(line));
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ');

test.each([
  ['POST /payouts -t istio', 'operation="POST /payouts" targets=istio', 0],
  ['envoy "GET /a?b=c" --target grpc', 'operation="GET /a?b=c" targets=envoy,grpc', 0],
  ['--retries 2 --deadline-ms 1.5s --layers 3,2', 'max_attempts=3 deadline_ms=1500 layers=[3,2]', 1],
  ['--no-idempotent --retry-on timeout --retry-on unavailable', 'idempotent=false retry_on=timeout,unavailable', 1],
  [
    '--layer "got max_attempts=2 attempt_timeout_ms=2s retry_on=503,504" --layer "name=sidecar max_attempts=1"',
    `'layers=[{"target":"got","max_attempts":2,"attempt_timeout_ms":2000,"retry_on":[503,504]},{"name":"sidecar","max_attempts":1}]'`,
    0,
  ],
  ['--outage-ms 30s', 'outage_ms=30000', 1],
  ['--outage-ms 30s --idempotent', 'outage_ms=30000 idempotent=true', 0],
  ['--idempotent hedge_after_ms=50', 'idempotent=true hedge_after_ms=50', 0],
])('quorate retry %s --json is the call %s', async (line, call, exitCode) => {
  const result = await quorate(`retry ${line} --json`);
  expect(result).toEqual(await quorate(`call generate_retry_config ${call} --json`));
  expect([result.exitCode, result.err]).toEqual([exitCode, '']);
});

const FILE_TARGETS = RETRY_TARGETS.filter(({ format }) => format === 'yaml' || format === 'json');

test.each(FILE_TARGETS)('standard output is only the $format of $name', async ({ name, format }) => {
  const line = `retry "POST /payouts" --target ${name}`;
  const { out, err } = await quorate(line);
  const { configs } = JSON.parse((await quorate(`${line} --json`)).out) as RetryReport;
  expect(out).toBe(`${configs[0]?.content.trimEnd()}\n`);
  if (format === 'json') expect(JSON.parse(out)).toBeTypeOf('object');
  else expect(parseAllDocuments(out).flatMap(({ errors }) => errors)).toEqual([]);
  for (const warning of configs[0]?.warnings ?? []) expect(unwrapped(err)).toContain(warning);
});

test('the report on a chain has the settings of its only target, and does not pass for a configuration', async () => {
  const { out, err, exitCode } = await quorate('retry "GET /a" --layer max_attempts=2 --layer "envoy max_attempts=2"');
  expect(unwrapped(out)).toMatch(/^The retries of layer 1 and envoy multiply.*Recommended layers.*num_retries: 1/);
  expect([exitCode, err]).toEqual([1, expect.stringContaining('not a configuration file')]);
});

test('--detailed adds to the report, and leaves the configuration as it is', async () => {
  const line = 'retry "GET /stock" --target tenacity';
  const [brief, detailed] = [await quorate(line), await quorate(`${line} --detailed`)];
  expect(detailed.out).toBe(brief.out);
  expect(detailed.err).toMatch(/^Evidence/m);
});

test('an unsafe request leaves standard output empty, and fails', async () => {
  const { out, err, exitCode } = await quorate('retry "POST /payouts" --target istio --retry-on 5xx');
  expect([exitCode, out, unwrapped(err)]).toEqual([1, '', expect.stringMatching(/are unsafe.*Omit --retry-on/)]);
});

test.each(['virtualservice.yaml', 'Dockerfile'])('the file %s is no operation', async (name) => {
  const { out, err, exitCode } = await quorate(`retry ${name}`);
  expect([exitCode, out, unwrapped(err)]).toEqual([2, '', expect.stringMatching(/is a file name.*--retry-on 5xx/)]);
});

test.each([
  ['', 'Name one library or proxy with --target.'],
  ['--target grpc,envoy', 'Add --out settings for a file per target.'],
])('redirected output of quorate retry %s is marked as a report', async (flags, remedy) => {
  const { out, err } = await quorate(`retry "GET /stock" ${flags}`);
  expect(out).toMatch(/^The .*settings .*are safe/);
  expect(unwrapped(err)).toBe(`Standard output has a report, not a configuration file. ${remedy} `);
});

test('--out writes a file per target', async () => {
  const { err } = await runQuorate(['retry', 'GET /stock', '--target', 'grpc,envoy', '--out', folder]);
  expect(readdirSync(folder).sort()).toEqual(['envoy.yaml', 'grpc.json']);
  expect(err).not.toContain('Standard output');
});

test.each(['a b', '--retries 2 --max-attempts 3', '--retries many'])('quorate retry %s is refused', async (line) => {
  expect(await quorate(`retry ${line}`)).toMatchObject({ exitCode: 2, out: '' });
});
