/**
 * Runs the workflows that `plan_transaction` generates on a real Temporal server, with every fault of the crash matrix,
 * and checks each outcome against the matrix.
 */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { handlePlanTransaction } from '../tools/plan-transaction/handler.ts';
import { type TransactionReport, transactionRequestSchema } from '../tools/plan-transaction/schema.ts';
import { type Check, expectThat } from './check.ts';
import { type Entry, type FaultRun, faultRuns, violationsOf } from './temporal/fault-runs.ts';
import { retryAll } from './temporal/retries.ts';
import { startTemporal, type TemporalServer, terminate, until } from './temporal/server.ts';
import { startWorker, writeWorkflows } from './temporal/worker.ts';

const ATTEMPTS = 3;
/**
 * The timeout is long enough that a dead coordinator's calls do not exhaust their attempts on a slow machine. A new
 * coordinator waits for one timeout.
 */
const STEP = { idempotent: true, timeout_ms: 20_000, max_attempts: ATTEMPTS };
const TRANSACTIONS = {
  undoable: {
    pattern: 'saga',
    steps: [
      { ...STEP, name: 'hotel', compensation: 'cancel' },
      { ...STEP, name: 'flight', compensation: 'cancel' },
    ],
  },
  decided: {
    pattern: 'saga',
    steps: [
      { ...STEP, name: 'ship', type: 'retriable', after: 'charge' },
      { ...STEP, name: 'order', compensation: 'reject' },
      { ...STEP, name: 'reserve', compensation: 'release' },
      { ...STEP, name: 'charge', type: 'pivot', after: 'reserve' },
    ],
  },
  leaky: {
    pattern: 'saga',
    steps: [
      { ...STEP, name: 'open', compensation: 'close' },
      { ...STEP, name: 'fill', type: 'compensatable' },
      { ...STEP, name: 'sell', type: 'pivot' },
    ],
  },
  reserved: {
    pattern: 'tcc',
    steps: [
      { ...STEP, name: 'seat', try: 'hold', confirm: 'book', cancel: 'free' },
      { ...STEP, name: 'money', try: 'block', confirm: 'take', cancel: 'unblock' },
    ],
  },
};

export function temporalChecks(scratch: string, env: Readonly<Record<string, string>>): readonly Check[] {
  const check = (name: string, run: (server: TemporalServer, folder: string) => Promise<string>): Check => ({
    name: `Temporal: ${name}`,
    run: async () => {
      const server = await startTemporal();
      try {
        return await run(server, mkdtempSync(join(scratch, 'temporal-')));
      } finally {
        await server.stop();
      }
    },
  });
  return [
    check('retries match the count and minimum delays of generate_retry_config', (server, folder) =>
      retryAll(server, folder, env),
    ),
    check('workflow outcomes match the crash matrix', async (server, folder) => {
      const reports = Object.entries(TRANSACTIONS).map(([name, request]) => {
        return {
          name,
          report: handlePlanTransaction(transactionRequestSchema.parse({ ...request, targets: ['temporal'] })),
        };
      });
      await writeWorkflows(folder, filesOf(reports), env);
      return new WorkflowTest(server, folder).run(
        reports.flatMap(({ name, report }) => faultRuns(name, report, ATTEMPTS + 2)),
      );
    }),
  ];
}

/** Returns each generated definition, and an index file that exports their workflows under distinct names. */
function filesOf(
  reports: readonly { readonly name: string; readonly report: TransactionReport }[],
): Record<string, string> {
  const names = reports.map(({ name }) => `export { runTransaction as ${name} } from './${name}.ts';\n`);
  const definitions = reports.map(({ name, report }) => [`${name}.ts`, report.definitions[0]?.content ?? '']);
  return { ...Object.fromEntries(definitions), 'workflows.ts': names.join('') };
}

class WorkflowTest {
  private readonly server: TemporalServer;
  private readonly folder: string;

  constructor(server: TemporalServer, folder: string) {
    this.server = server;
    this.folder = folder;
  }

  async run(runs: readonly FaultRun[]): Promise<string> {
    const coordinatorCrashes = runs.filter(
      ({ injection }) => injection.fault === 'crash' && injection.who === undefined,
    );
    const others = runs.filter((run) => !coordinatorCrashes.includes(run));
    const rejected = runs.filter(({ injection }) => injection.fault === undefined);
    const cancelled = rejected.map((run): FaultRun => {
      return { ...run, id: `${run.id}-cancelled`, title: 'cancelled', injection: {}, ending: 'either' };
    });
    await this.killCoordinators(coordinatorCrashes);
    const worker = startWorker(this.server.address, this.folder);
    try {
      await this.start([...others, ...cancelled]);
      await Promise.all(cancelled.map(({ id }) => this.server.cancel(id)));
      await this.verify([...runs, ...cancelled]);
      const effects = this.entries().length;

      const repeated = [...rejected, ...others.filter(({ injection }) => injection.fault === 'duplicate')];
      await Promise.all(repeated.map(({ id }) => this.server.reset(id)));
      await this.verify(repeated);
      expectThat(this.entries().length === effects, 'resetting the workflows caused new effects');

      const again = rejected.map(
        (run): FaultRun => ({ ...run, title: 'run again', injection: {}, ending: 'committed' }),
      );
      await this.start(again);
      await this.verify(again, effects);
      return `${runs.length} faults, ${cancelled.length} cancellations, ${repeated.length} resets, ${again.length} second runs`;
    } finally {
      await terminate(worker, 'SIGTERM');
    }
  }

  /** Kills the worker once every workflow has finished or reached its crash point. */
  private async killCoordinators(runs: readonly FaultRun[]): Promise<void> {
    let dead = 0;
    const worker = startWorker(this.server.address, this.folder, 'ipc').on('message', () => dead++);
    try {
      await this.start(runs);
      await until(async () => (await this.running()) === dead, 'all coordinators to die');
    } finally {
      await terminate(worker, 'SIGKILL');
    }
  }

  private async start(runs: readonly FaultRun[]): Promise<void> {
    await Promise.all(runs.map(({ workflow, id, injection }) => this.server.start(workflow, id, injection)));
  }

  private async running(): Promise<number> {
    return [...(await this.server.statuses()).values()].filter((status) => status === 'RUNNING').length;
  }

  /** Checks the outcomes, ignoring the first `skipped` entries. */
  private async verify(runs: readonly FaultRun[], skipped = 0): Promise<void> {
    await until(async () => (await this.running()) === 0, 'all transactions to end');
    const statuses = await this.server.statuses();
    const entries = this.entries().slice(skipped);
    const violations = runs.flatMap((run) => {
      const own = entries.filter(({ transaction }) => transaction.startsWith(`${run.id}/`));
      return violationsOf(run, statuses.get(run.id), own);
    });
    expectThat(violations.length === 0, violations.join('\n'));
  }

  private entries(): Entry[] {
    const lines = readFileSync(join(this.folder, 'record'), 'utf8').trim().split('\n');
    return lines.map((line) => JSON.parse(line) as Entry);
  }
}
