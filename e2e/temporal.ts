/**
 * Lets Temporal run the workflows that `plan_transaction` writes, while everything goes wrong that stands in the crash
 * matrix of the same answer. Each run has to end as it says there.
 */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { answerTransaction } from '../tools/plan-transaction/handler.ts';
import { type TransactionReport, transactionRequestSchema } from '../tools/plan-transaction/schema.ts';
import { type Check, expectThat } from './check.ts';
import { complaintsOf, type Entry, type FaultRun, faultRuns } from './temporal/fault-runs.ts';
import { retryAll } from './temporal/retries.ts';
import { end, startTemporal, type TemporalServer, until } from './temporal/server.ts';
import { startWorker, writeWorkflows } from './temporal/worker.ts';

const ATTEMPTS = 3;
/**
 * Calls of dead coordinators are only given up after all attempts, on the slowest machine; a new one waits for one
 * attempt.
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
    check('retries are as many as generate_retry_config says, and no earlier', (server, folder) =>
      retryAll(server, folder, env),
    ),
    check('workflows end as the crash matrix says', async (server, folder) => {
      const answers = Object.entries(TRANSACTIONS).map(([name, request]) => {
        return {
          name,
          answer: answerTransaction(transactionRequestSchema.parse({ ...request, targets: ['temporal'] })),
        };
      });
      await writeWorkflows(folder, filesOf(answers), env);
      return new Trial(server, folder).run(
        answers.flatMap(({ name, answer }) => faultRuns(name, answer, ATTEMPTS + 2)),
      );
    }),
  ];
}

/** Each definition as it is, and a file that gives their workflows different names. */
function filesOf(
  answers: readonly { readonly name: string; readonly answer: TransactionReport }[],
): Record<string, string> {
  const names = answers.map(({ name }) => `export { runTransaction as ${name} } from './${name}.ts';\n`);
  const definitions = answers.map(({ name, answer }) => [`${name}.ts`, answer.definitions[0]?.content ?? '']);
  return { ...Object.fromEntries(definitions), 'workflows.ts': names.join('') };
}

class Trial {
  private readonly server: TemporalServer;
  private readonly folder: string;

  constructor(server: TemporalServer, folder: string) {
    this.server = server;
    this.folder = folder;
  }

  async run(runs: readonly FaultRun[]): Promise<string> {
    const doomed = runs.filter(({ mishap }) => mishap.fault === 'crash' && mishap.who === undefined);
    const others = runs.filter((run) => !doomed.includes(run));
    const refused = runs.filter(({ mishap }) => mishap.fault === undefined);
    const cancelled = refused.map((run): FaultRun => {
      return { ...run, id: `${run.id}-cancelled`, title: 'cancelled', mishap: {}, ending: 'either' };
    });
    await this.killCoordinators(doomed);
    const worker = startWorker(this.server.address, this.folder);
    try {
      await this.start([...others, ...cancelled]);
      await Promise.all(cancelled.map(({ id }) => this.server.cancel(id)));
      await this.judge([...runs, ...cancelled]);
      const effects = this.entries().length;

      const repeated = [...refused, ...others.filter(({ mishap }) => mishap.fault === 'duplicate')];
      await Promise.all(repeated.map(({ id }) => this.server.reset(id)));
      await this.judge(repeated);
      expectThat(this.entries().length === effects, 'workflows that were reset had other effects');

      const again = refused.map((run): FaultRun => ({ ...run, title: 'run again', mishap: {}, ending: 'committed' }));
      await this.start(again);
      await this.judge(again, effects);
      return `${runs.length} faults, ${cancelled.length} cancellations, ${repeated.length} resets, ${again.length} second runs`;
    } finally {
      await end(worker, 'SIGTERM');
    }
  }

  /** All at once, when each has come as far as it may. */
  private async killCoordinators(runs: readonly FaultRun[]): Promise<void> {
    let dead = 0;
    const worker = startWorker(this.server.address, this.folder, 'ipc').on('message', () => dead++);
    try {
      await this.start(runs);
      await until(async () => (await this.running()) === dead, 'all coordinators to die');
    } finally {
      await end(worker, 'SIGKILL');
    }
  }

  private async start(runs: readonly FaultRun[]): Promise<void> {
    await Promise.all(runs.map(({ workflow, id, mishap }) => this.server.start(workflow, id, mishap)));
  }

  private async running(): Promise<number> {
    return [...(await this.server.statuses()).values()].filter((status) => status === 'RUNNING').length;
  }

  /** Looks at what was stored since there were `known` entries. */
  private async judge(runs: readonly FaultRun[], known = 0): Promise<void> {
    await until(async () => (await this.running()) === 0, 'all transactions to end');
    const statuses = await this.server.statuses();
    const entries = this.entries().slice(known);
    const complaints = runs.flatMap((run) => {
      const own = entries.filter(({ transaction }) => transaction.startsWith(`${run.id}/`));
      return complaintsOf(run, statuses.get(run.id), own);
    });
    expectThat(complaints.length === 0, complaints.join('\n'));
  }

  private entries(): Entry[] {
    const lines = readFileSync(join(this.folder, 'record'), 'utf8').trim().split('\n');
    return lines.map((line) => JSON.parse(line) as Entry);
  }
}
