/**
 * A Temporal worker whose participants follow the contract of the generated workflows: `node worker.mjs <address>
 * <workflows> <record>`. The record file is the participants' durable state. A workflow's input is the fault to inject:
 * an `Injection` of `e2e/temporal/fault-runs.ts`.
 */
import { appendFileSync, readFileSync } from 'node:fs';
import { ApplicationFailure } from '@temporalio/activity';
import { DefaultLogger, NativeConnection, Runtime, Worker } from '@temporalio/worker';

const [address, workflowsPath, record] = process.argv.slice(2);

/** The status of each activity: `done`, `undone`, or `barred` if its compensation arrived first. */
const stored = new Map();
for (const line of readFileSync(record, 'utf8').split('\n').filter(Boolean)) {
  const { transaction, name, status } = JSON.parse(line);
  stored.set(`${transaction}:${name}`, status);
}
/** Per transaction: the delivered messages, the number of missed calls, and whether the coordinator is dead. */
const states = new Map();
/** Delayed calls, delivered at shutdown. */
const late = [];

Runtime.install({ logger: new DefaultLogger('ERROR'), shutdownSignals: ['SIGTERM'] });
const worker = await Worker.create({
  connection: await NativeConnection.connect({ address }),
  taskQueue: 'transactions',
  workflowsPath,
  activities: { default: handle },
  maxConcurrentActivityTaskExecutions: 500,
  // Limits the time that a workflow waits for a dead worker.
  stickyQueueScheduleToStartTimeout: 1000,
});
await worker.run();
for (const call of late) execute(call);

async function handle(call) {
  const { transaction, idempotencyKey, input: injection } = call;
  const state = states.get(transaction) ?? { arrived: new Set(['start']), missed: 0, isDead: false };
  states.set(transaction, state);
  const name = idempotencyKey.slice(transaction.length + 1);

  await crash(injection, state, call);
  injectMessageFault(injection, state, call, `call ${name}`);
  if (injection.refusing === name) {
    state.arrived.add(`answer ${name}`);
    throw ApplicationFailure.nonRetryable('injected rejection', 'Refused');
  }
  const status = execute(call);
  state.arrived.add(`call ${name}`);
  await crash(injection, state, call);
  injectMessageFault(injection, state, call, `answer ${name}`);
  state.arrived.add(`answer ${name}`);
  return status;
}

/**
 * A crashed participant misses some calls. A crashed coordinator gets no more responses, until the test kills this
 * process.
 */
async function crash({ fault, who, at, misses }, state, { step }) {
  if (fault !== 'crash' || !state.arrived.has(at)) return;
  if (who === step && state.missed++ < misses) throw new Error(`${who} is down`);
  if (who !== undefined || !process.connected) return;
  if (!state.isDead) process.send('dead');
  state.isDead = true;
  await new Promise(() => {});
}

/** Injects a fault into one message, once. */
function injectMessageFault({ fault, at }, state, call, message) {
  if (fault === 'crash' || at !== message || state.missed++ > 0) return;
  if (fault === 'duplicate') return void execute(call);
  if (fault === 'delay') late.push(call);
  throw new Error(`lost: ${message}`);
}

/** The local transaction of a participant. */
function execute({ transaction, idempotencyKey }) {
  const key = idempotencyKey.replace(/:undo$/, '');
  const isUndo = key !== idempotencyKey;
  const before = stored.get(key);
  if (!isUndo && before !== undefined && before !== 'done')
    throw ApplicationFailure.nonRetryable('already compensated', 'Refused');
  const status = isUndo ? (before === 'done' || before === 'undone' ? 'undone' : 'barred') : 'done';
  const name = key.slice(transaction.length + 1);
  if (status !== before) appendFileSync(record, `${JSON.stringify({ transaction, name, status })}\n`);
  stored.set(key, status);
  return status;
}
