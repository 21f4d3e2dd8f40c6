/** Plausible settings, checked against the real programs. */
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { generateCase } from '../families/catalog.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';

/** Questions about a gRPC server restart, NGINX and Envoy. */
const [GRPC, NGINX, ENVOY] = [2, 7, 1].map((seed) => generateCase({ family: 'program-settings', size: 9, seed }));

const hasNginx = spawnSync('nginx', ['-v']).status === 0;
const hasEnvoy = spawnSync('envoy', ['--version']).status === 0;

async function gradeOf(evalCase: typeof GRPC, change: (config: string) => unknown) {
  const question = evalCase as NonNullable<typeof GRPC>;
  const [grade] = await gradeAnswer({ config: change(question.answer.config as string) }, question);
  return grade;
}

describe('a service config', () => {
  test.each<[what: string, change: (config: string) => unknown, expected: RegExp]>([
    ['exponential backoff', (config) => config.replace('"backoffMultiplier":20', '"backoffMultiplier":2'), /restarts/],
    [
      'a longer wait',
      (config) => config.replace('"0.29s"', '"0.34s"'),
      /^“No wait .*: 408 ms in one wait, expected at most 350$/,
    ],
    [
      'no retry throttling',
      (config) => config.replace(/,"retryThrottling".*/, '}'),
      /^“If 8 calls .*: 32 attempts in total/,
    ],
    ['all methods of the service', (config) => config.replace(',"method":"Place"', ''), /^“The method Charge /],
    [
      'a fractional deadline as a string',
      (config) => config.replace(/"timeout":\{.*?\}/, '"timeout":"1.75s"'),
      /^“An answer that takes 1600 ms still arrives.”: the call failed after 1[0-5]\d\d ms and 1 attempt$/,
    ],
    [
      'milliseconds',
      (config) => config.replace('"0.05s"', '"50ms"'),
      /^grpc-js rejects the settings: .*initialBackoff/,
    ],
    ['invalid JSON', () => 'maxAttempts: 4', /^grpc-js rejects the settings: it is not JSON.*got "maxAttempts: 4"$/],
    ['an empty answer', () => '', /^no answer$/],
  ])('with %s fails with the reason', async (_, change, expected) => {
    expect(await gradeOf(GRPC, change)).toEqual({
      field: 'config',
      passed: false,
      why: expect.stringMatching(expected),
    });
  });

  test('is accepted as a JSON value or in a code fence', async () => {
    const passed = { field: 'config', passed: true };
    expect(await gradeOf(GRPC, (config) => JSON.parse(config))).toEqual(passed);
    expect(await gradeOf(GRPC, (config) => `\`\`\`json\n${config}\n\`\`\``)).toEqual(passed);
  });
});

test('without the program, valid settings are unchecked and unparsable settings still fail', async () => {
  const { PATH } = process.env;
  process.env.PATH = '/nowhere';
  try {
    const unchecked = { passed: false, unchecked: true, why: 'envoy is not installed here' };
    expect(await gradeOf(ENVOY, String)).toEqual({ field: 'config', ...unchecked });
    expect(await gradeOf(ENVOY, () => 'timeout: {')).toMatchObject({ why: expect.stringMatching(/not YAML/) });
  } finally {
    process.env.PATH = PATH;
  }
});

describe.skipIf(!hasNginx)('NGINX directives (skipped if NGINX is not installed)', () => {
  test.each<[what: string, change: (config: string) => string, expected: RegExp]>([
    ['POST retries disabled', (config) => config.replace(' non_idempotent', ''), /^“If 3 servers hang/],
    ['an unknown unit', (config) => config.replace('ms;', ' msec;'), /^nginx rejects the settings: invalid/],
    ['a missing final semicolon', (config) => config.trim().slice(0, -1), /^nginx rejects the settings/],
  ])('fail with %s', async (_, change, expected) => {
    expect(await gradeOf(NGINX, change)).toMatchObject({ passed: false, why: expect.stringMatching(expected) });
  });

  test('are extracted from a complete file, whose other directives are ignored', async () => {
    const file = String(NGINX?.files['nginx.conf']);
    const inFullFile = (config: string) =>
      file.replace('http {', 'http {\nproxy_read_timeout 9s;\nkeepalive_timeout 5s;').replace('# settings', config);
    const grade = { field: 'config', passed: true, ignored: ['keepalive_timeout 5s'] };
    expect(await gradeOf(NGINX, inFullFile)).toEqual(grade);
  });
});

describe.skipIf(!hasEnvoy)('Envoy fields (skipped if Envoy is not installed)', () => {
  test.each<[what: string, change: (config: string) => string, expected: RegExp]>([
    [
      'the default limit on concurrent retries',
      (config) => config.replace(/---.*/s, ''),
      /^“If 10 requests .*: 7 of 10 calls failed/,
    ],
    [
      'a field that does not exist',
      (config) => config.replace('num_retries', 'retries'),
      /^envoy rejects the settings: .*'retries'/,
    ],
  ])('fail with %s', async (_, change, expected) => {
    expect(await gradeOf(ENVOY, change)).toMatchObject({ passed: false, why: expect.stringMatching(expected) });
  });

  test('are extracted from a complete file', async () => {
    const inFullFile = (config: string) => {
      const [route, cluster] = parseAllDocuments(config).map((document) => document.toJS() as object);
      const file = parse(String(ENVOY?.files['envoy.yaml'])) as { static_resources: { clusters: object[] } };
      const { clusters } = file.static_resources;
      clusters[0] = { ...clusters[0], ...cluster };
      return JSON.stringify(file).replace(
        '"cluster":"orders"',
        `"cluster":"orders",${JSON.stringify(route).slice(1, -1)}`,
      );
    };
    expect(await gradeOf(ENVOY, inFullFile)).toEqual({ field: 'config', passed: true });
  });
});
