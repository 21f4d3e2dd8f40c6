/** A node that is down leaves many requests indeterminate, which must not excuse the loss of its data. */
import { expect, test } from 'vitest';
import { createSharedStore } from '../../src/engines/harness/testdata/shared-store.ts';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { runSimulated } from './testdata/run-simulated.ts';

const RECOVERY_MS = 1_000;

/** After each start, the node answers with an indefinite error for a while. */
function recovering(open: () => NodeProgram): NodeProgram {
  return (environment) => {
    const { nowMs, send } = environment;
    const readyMs = nowMs() + RECOVERY_MS;
    const handle = open()(environment);
    return (from, body: { msg_id: number }) =>
      nowMs() < readyMs
        ? send(from, { type: 'error', code: 13, in_reply_to: body.msg_id })
        : handle(from, body as never);
  };
}

test.each(['queue', 'bank'])('%s finds the data that a restart loses', async (workload) => {
  const input = { workload, nodes: 1, clients: 3, rate: 100, faults: ['kill'], seed: 1 };
  const durable = createSharedStore(workload);
  expect(await runSimulated(input, { node: recovering(() => durable) })).toMatchObject({ verdict: 'holds' });
  const { findings } = await runSimulated(input, { node: recovering(() => createSharedStore(workload)) });
  expect(findings.map(({ kind }) => kind)).toEqual(['lost']);
});
