/**
 * Settings that look right, and what the programs make of them.
 */
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { generateCase } from '../families/catalogue.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';

/** Questions about a restart of a gRPC server, about NGINX and about Envoy. */
const [GRPC, NGINX, ENVOY] = [2, 7, 1].map((seed) => generateCase({ family: 'program-settings', size: 9, seed }));

const hasNginx = spawnSync('nginx', ['-v']).status === 0;
const hasEnvoy = spawnSync('envoy', ['--version']).status === 0;

async function gradeOf(each: typeof GRPC, change: (config: string) => unknown) {
  const question = each as NonNullable<typeof GRPC>;
  const [grade] = await gradeAnswer({ config: change(question.answer.config as string) }, question);
  return grade;
}

describe('a service config', () => {
  test.each<[what: string, change: (config: string) => unknown, complaint: RegExp]>([
    [
      'back-offs that double',
      (config) => config.replace('"backoffMultiplier":20', '"backoffMultiplier":2'),
      /restarts/,
    ],
    [
      'a longer wait',
      (config) => config.replace('"0.29s"', '"0.34s"'),
      /^“No wait .*: 408 ms in one wait, expected at most 350$/,
    ],
    [
      'no limit in an outage',
      (config) => config.replace(/,"retryThrottling".*/, '}'),
      /^“If 8 calls .*: 32 attempts in all/,
    ],
    ['all methods of the service', (config) => config.replace(',"method":"Place"', ''), /^“The method Charge /],
    [
      'a deadline whose decimals are lost',
      (config) => config.replace(/"timeout":\{.*?\}/, '"timeout":"1.75s"'),
      /^“An answer that takes 1600 ms still arrives.”: the call failed after 10\d\d ms and 1 attempt$/,
    ],
    ['milliseconds', (config) => config.replace('"0.05s"', '"50ms"'), /^grpc-js refuses it: .*initialBackoff/],
    ['words', () => 'maxAttempts: 4', /^grpc-js refuses it: it is not JSON.*got "maxAttempts: 4"$/],
    ['nothing', () => '', /^no answer$/],
  ])('with %s: the wish that fails is named', async (_, change, complaint) => {
    expect(await gradeOf(GRPC, change)).toEqual({
      field: 'config',
      passed: false,
      why: expect.stringMatching(complaint),
    });
  });

  test('is taken as JSON, as text, and within fences', async () => {
    const right = { field: 'config', passed: true };
    expect(await gradeOf(GRPC, (config) => JSON.parse(config))).toEqual(right);
    expect(await gradeOf(GRPC, (config) => `\`\`\`json\n${config}\n\`\`\``)).toEqual(right);
  });
});

test('without the program nothing is right, and what it cannot read is wrong all the same', async () => {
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

describe.skipIf(!hasNginx)('directives of NGINX (skipped where it is not installed)', () => {
  test.each<[what: string, change: (config: string) => string, complaint: RegExp]>([
    ['no leave to repeat a POST', (config) => config.replace(' non_idempotent', ''), /^“If 3 servers hang/],
    ['a unit that it does not know', (config) => config.replace('ms;', ' msec;'), /^nginx refuses it: invalid/],
    ['a last semicolon missing', (config) => config.trim().slice(0, -1), /^nginx refuses it/],
  ])('with %s', async (_, change, complaint) => {
    expect(await gradeOf(NGINX, change)).toMatchObject({ passed: false, why: expect.stringMatching(complaint) });
  });

  test('are found in the whole file, and the rest of it is not obeyed', async () => {
    const file = String(NGINX?.files['nginx.conf']);
    const whole = (config: string) =>
      file.replace('http {', 'http {\nproxy_read_timeout 9s;\nkeepalive_timeout 5s;').replace('# settings', config);
    const grade = { field: 'config', passed: true, ignored: ['keepalive_timeout 5s'] };
    expect(await gradeOf(NGINX, whole)).toEqual(grade);
  });
});

describe.skipIf(!hasEnvoy)('fields of Envoy (skipped where it is not installed)', () => {
  test.each<[what: string, change: (config: string) => string, complaint: RegExp]>([
    [
      'its usual limit of retries',
      (config) => config.replace(/---.*/s, ''),
      /^“If 10 requests .*: 7 of 10 calls failed/,
    ],
    [
      'a field that does not exist',
      (config) => config.replace('num_retries', 'retries'),
      /^envoy refuses it: .*'retries'/,
    ],
  ])('with %s', async (_, change, complaint) => {
    expect(await gradeOf(ENVOY, change)).toMatchObject({ passed: false, why: expect.stringMatching(complaint) });
  });

  test('are found in the whole file', async () => {
    const whole = (config: string) => {
      const [route, cluster] = parseAllDocuments(config).map((each) => each.toJS() as object);
      const file = parse(String(ENVOY?.files['envoy.yaml'])) as { static_resources: { clusters: object[] } };
      const { clusters } = file.static_resources;
      clusters[0] = { ...clusters[0], ...cluster };
      return JSON.stringify(file).replace(
        '"cluster":"orders"',
        `"cluster":"orders",${JSON.stringify(route).slice(1, -1)}`,
      );
    };
    expect(await gradeOf(ENVOY, whole)).toEqual({ field: 'config', passed: true });
  });
});
