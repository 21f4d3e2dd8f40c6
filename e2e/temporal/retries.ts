/**
 * Has Temporal retry a failing activity with the options from `generate_retry_config`, and reads the attempts from the
 * workflow history.
 */
import { DEFAULT_POLICY, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import type { EmittedConfig } from '../../src/engines/retry/targets/target.ts';
import { TEMPORAL } from '../../src/engines/retry/targets/temporal.ts';
import { expectThat } from '../check.ts';
import { type TemporalServer, terminate, until } from './server.ts';
import { startWorker, writeWorkflows } from './worker.ts';

const POLICIES: Readonly<Record<string, RetryPolicy>> = {
  once: { ...DEFAULT_POLICY, maxAttempts: 1 },
  short: DEFAULT_POLICY,
  long: { ...DEFAULT_POLICY, maxAttempts: 4, initialDelayMs: 400, maxDelayMs: 1500, multiplier: 3 },
};
const INJECTION = { fault: 'crash', at: 'start', who: 'anybody', misses: 1000 };
const CALL = { transaction: 'any', step: 'anybody', idempotencyKey: 'any:anything', input: INJECTION };

export async function retryAll(
  server: TemporalServer,
  folder: string,
  env: Readonly<Record<string, string>>,
): Promise<string> {
  const configs = Object.entries(POLICIES).map(([name, policy]) => {
    return { name, config: TEMPORAL.emit(policy, { name, isIdempotent: true }) };
  });
  const workflows = configs.map(
    ({ name }) => `import { ACTIVITY_OPTIONS as ${name}Options } from './${name}.ts';
export const ${name} = (call: object) => proxyActivities(${name}Options).fail(call);
`,
  );
  const files = Object.fromEntries(configs.map(({ name, config }) => [`${name}.ts`, config.content]));
  const heading = "import { proxyActivities } from '@temporalio/workflow';\n";
  await writeWorkflows(folder, { ...files, 'workflows.ts': heading + workflows.join('') }, env);
  const worker = startWorker(server.address, folder);
  try {
    await Promise.all(configs.map(({ name }) => server.start(name, name, CALL)));
    await until(async () => ![...(await server.statuses()).values()].includes('RUNNING'), 'all retries to end');
    return (await Promise.all(configs.map(({ name, config }) => verifyRetries(server, name, config)))).join(', ');
  } finally {
    await terminate(worker, 'SIGTERM');
  }
}

/** Checks only the lower bound, because a busy machine can add any delay. */
async function verifyRetries(server: TemporalServer, name: string, { attempts, wait }: EmittedConfig): Promise<string> {
  const observed = await server.lastAttempt(name);
  const waits = Array.from({ length: attempts - 1 }, (_, index) => wait(index + 1));
  const minMs = waits.reduce((sum, each) => sum + each.minMs, 0);
  const maxMs = waits.reduce((sum, each) => sum + each.maxMs, 0);
  const text = `${observed.attempt} attempts in ${observed.afterMs} ms (${minMs} to ${maxMs})`;
  expectThat(observed.attempt === attempts && observed.afterMs >= minMs, `${name}: ${text}, not ${attempts} attempts`);
  return text;
}
