/** Tests the Stripe stub with the official SDKs, and that a quick search finds the bugs of a shop that uses it. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Check, expectThat } from './check.ts';
import { runProgram, runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const TIMEOUT_MS = 900_000;

/** The check that each bug of shop.cjs violates. The list was fixed before the first run. */
const BUGS = {
  'no idempotency key': 'charged twice',
  'early webhook dropped': 'never shipped',
  'racy deduplication': 'shipped twice',
  'event recorded before its work': 'never shipped',
  'event order assumed': 'refund forgotten',
  'decline ignored': 'still reserved',
};
/** The shop uses the SDK for Node.js. */
const SDKS = {
  Python: {
    install: 'python3 -m pip install --target site-packages stripe~=17.2',
    run: 'PYTHONPATH=site-packages python3 sdk.py',
  },
  Go: { install: 'go mod init sdk && go get github.com/stripe/stripe-go/v82 && go build -o sdk sdk.go', run: './sdk' },
  Java: {
    install: `for each in com.stripe:stripe-java:29.0.0 com.google.code.gson:gson:2.10.1; do
      mvn -q dependency:copy -Dartifact=$each -DoutputDirectory=jars; done && javac -cp 'jars/*' Sdk.java`,
    run: "java -cp 'jars/*:.' Sdk",
  },
};

export function serviceVendorChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  const cwd = join(scratch, 'service-vendors');
  const options = { cwd, env: { ...env, XDG_STATE_HOME: scratch, XDG_CONFIG_HOME: scratch }, timeoutMs: TIMEOUT_MS };
  const prepare = async (): Promise<void> => {
    await cp(join(ROOT, 'e2e/service-vendors'), cwd, { recursive: true });
    await runToSuccess(
      'npm',
      ['install', '--prefix', cwd, '--ignore-scripts', '--no-audit', 'pg@8', 'stripe@23.4.0'],
      options,
    );
    await runToSuccess('npm', ['run', '--silent', 'build'], { ...options, cwd: ROOT });
  };
  let prepared: Promise<void> | undefined;
  const check = (
    name: string,
    file: string,
    variables: Record<string, string>,
    { install = '', violated = '' } = {},
  ): Check => ({
    name: `service-vendors: ${name}`,
    run: async () => {
      prepared ??= prepare();
      await prepared;
      if (install) await runToSuccess('sh', ['-c', install], options);
      const args = [join(ROOT, 'dist/quorate.mjs'), 'test', file, '--quick', '--restart', '--threads', '1'];
      const startMs = performance.now();
      const { exitCode, stdout, stderr } = await runProgram(process.execPath, args, {
        ...options,
        env: { ...options.env, ...variables },
      });
      expectThat(violated ? exitCode === 1 && stdout.includes(`${violated}:`) : exitCode === 0, stdout + stderr);
      return `${violated || 'holds'}, in ${Math.round((performance.now() - startMs) / 1_000)} s`;
    },
  });
  return [
    ...Object.entries(BUGS).map(([BUG, violated]) => check(BUG, 'shop.yaml', { BUG }, { violated })),
    check('the correct shop', 'shop.yaml', { BUG: '' }),
    ...Object.entries(SDKS).map(([name, { install, run }]) =>
      check(`the SDK for ${name}`, 'sdk.yaml', { SDK_COMMAND: run }, { install }),
    ),
  ];
}
