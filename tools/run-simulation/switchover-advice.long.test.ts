import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation');

const FENCE = 'CONFIG SET min-replicas-to-write 100';
const COORDINATED = 'SENTINEL FAILOVER <name> COORDINATED';

// `npm run e2e -- switchover` runs both procedures on real servers.
test.each([
  [{ system: 'valkey 9.1 sentinel' }, [COORDINATED]],
  [{ system: 'Valkey Sentinel 9' }, [COORDINATED]],
  [{ system: 'valkey-sentinel', settings: { version: '9.0.1' } }, [COORDINATED]],
  [{ system: 'valkey 8.1 sentinel' }, [FENCE]],
  [{ system: 'redis 7.0 sentinel' }, [FENCE]],
  [{ system: 'redis 9.0 sentinel' }, [FENCE]],
  [{ system: 'redis-sentinel' }, [FENCE, COORDINATED]],
  [{ system: 'valkey-sentinel' }, [FENCE, COORDINATED]],
  [{ system: 'valkey sentinel on kubernetes 1.31' }, [FENCE, COORDINATED]],
])('the switchover of %j is advised with %j', async (call, commands) => {
  const { verdict, summary } = await resultOf({ ...call, scenario: 'switchover', runs: 1 });
  expect(verdict).toBe('violated');
  expect([FENCE, COORDINATED, 'CLIENT PAUSE'].filter((command) => summary.includes(command))).toEqual(commands);
});
