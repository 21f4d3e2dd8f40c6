/** Checks the stated time, late writes, `outage_ms` and the delay after a tenth of it for a client whose store is behind a faulty proxy. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RetryReport } from '../../tools/generate-retry-config/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { DEADLINE_MS, DELAY_MS } from '../retry-targets/promises.ts';
import type { FaultProxy } from './fault-proxy.ts';

export interface Write {
  readonly isCompleted: boolean;
  readonly elapsedMs: number;
  /** Counted after the store has returned. */
  readonly executions: number;
}

export interface StoreClient {
  readonly target: string;
  readonly proxy: FaultProxy;
  /** Longer than the defaults of the client outlast. */
  readonly outageMs: number;
  /** Creates a client, and writes once. Empty settings stand for the defaults. */
  readonly write: (settings: string, id: string, returned: Promise<void>) => Promise<Write>;
}

const { resultOf } = toolCaller<RetryReport>('generate_retry_config');

export async function checkStorePromises({ target, proxy, outageMs, write }: StoreClient): Promise<string> {
  const generate = (input: object): Promise<RetryReport> =>
    resultOf({ targets: [target], idempotent: false, ...input });
  const duringOutage = (downMs: number, variants: Readonly<Record<string, string>>): Promise<Write[]> => {
    proxy.setDown(true);
    const returned = sleep(downMs).then(() => proxy.setDown(false));
    return Promise.all(Object.entries(variants).map(([id, settings]) => write(settings, id, returned)));
  };
  const bounded = await generate({ deadline_ms: DEADLINE_MS });
  const sized = await generate({ outage_ms: outageMs });
  const [late] = await duringOutage(DEADLINE_MS + 2 * DELAY_MS, { late: bounded.configs[0]?.content ?? '' });
  const [through, defaults] = await duringOutage(outageMs, { sized: sized.configs[0]?.content ?? '', unsized: '' });
  const [short] = await duringOutage(outageMs / 10, { short: sized.configs[0]?.content ?? '' });
  const statedDelayMs = sized.outage?.recovery_delay_ms ?? 0;
  const describe = (each: Write | undefined): string =>
    `${each?.isCompleted ? 'completed' : 'failed'} in ${Math.round(each?.elapsedMs ?? 0)} ms, ${each?.executions} written`;
  const text = `down beyond the deadline: ${describe(late)} (stated ${bounded.longest_call_ms} ms); outage of ${outageMs} ms: ${describe(through)} (defaults ${describe(defaults)}); a tenth of it: ${describe(short)} (stated delay ${statedDelayMs} ms)`;
  expectThat(late?.executions === 0 && late.elapsedMs <= (bounded.longest_call_ms ?? 0) + DELAY_MS, text);
  expectThat(through?.isCompleted === true && through.executions === 1, text);
  expectThat(short?.isCompleted === true && short.elapsedMs - outageMs / 10 <= statedDelayMs, text);
  return text;
}
