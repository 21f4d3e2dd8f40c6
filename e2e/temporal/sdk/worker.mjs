/**
 * A worker of Temporal whose participants keep to the contract of the workflows: `node worker.mjs <address> <workflows> <record>`. The record is
 * what they have stored. The input of a workflow is what goes wrong with it: a `Mishap` of `e2e/temporal/fault-runs.ts`.
 */
import { appendFileSync, readFileSync } from 'node:fs';
import { ApplicationFailure } from '@temporalio/activity';
import { DefaultLogger, NativeConnection, Runtime, Worker } from '@temporalio/worker';

const [address, workflowsPath, record] = process.argv.slice(2);

/** Of each activity of each transaction: `done`, `undone`, or `barred` when it was undone before it came. */
const stored = new Map();
for (const line of readFileSync(record, 'utf8').split('\n').filter(Boolean)) {
  const { transaction, name, status } = JSON.parse(line);
  stored.set(`${transaction}:${name}`, status);
}
/** Of each transaction: messages that have arrived, calls that did not, and whether its coordinator is dead. */
const courses = new Map();
/** Calls that arrive when all is over. */
const late = [];

Runtime.install({ logger: new DefaultLogger('ERROR'), shutdownSignals: ['SIGTERM'] });
const worker = await Worker.create({
  connection: await NativeConnection.connect({ address }),
  taskQueue: 'transactions',
  workflowsPath,
  activities: { default: answer },
  maxConcurrentActivityTaskExecutions: 500,
  // How long a workflow waits for a worker that has died.
  stickyQueueScheduleToStartTimeout: 1000,
});
await worker.run();
for (const call of late) carryOut(call);

async function answer(call) {
  const { transaction, idempotencyKey, input: mishap } = call;
  const course = courses.get(transaction) ?? { arrived: new Set(['start']), missed: 0, isDead: false };
  courses.set(transaction, course);
  const name = idempotencyKey.slice(transaction.length + 1);

  await crash(mishap, course, call);
  disturb(mishap, course, call, `call ${name}`);
  if (mishap.refusing === name) {
    course.arrived.add(`answer ${name}`);
    throw ApplicationFailure.nonRetryable('it was told to', 'Refused');
  }
  const status = carryOut(call);
  course.arrived.add(`call ${name}`);
  await crash(mishap, course, call);
  disturb(mishap, course, call, `answer ${name}`);
  course.arrived.add(`answer ${name}`);
  return status;
}

/** A participant misses some calls from then on. A coordinator hears no answer any more, until somebody kills this process. */
async function crash({ fault, who, at, misses }, course, { step }) {
  if (fault !== 'crash' || !course.arrived.has(at)) return;
  if (who === step && course.missed++ < misses) throw new Error(`${who} is down`);
  if (who !== undefined || !process.connected) return;
  if (!course.isDead) process.send('dead');
  course.isDead = true;
  await new Promise(() => {});
}

/** Strikes one message, once. */
function disturb({ fault, at }, course, call, message) {
  if (fault === 'crash' || at !== message || course.missed++ > 0) return;
  if (fault === 'duplicate') return void carryOut(call);
  if (fault === 'delay') late.push(call);
  throw new Error(`lost: ${message}`);
}

/** The local transaction of a participant. */
function carryOut({ transaction, idempotencyKey }) {
  const key = idempotencyKey.replace(/:undo$/, '');
  const isUndo = key !== idempotencyKey;
  const before = stored.get(key);
  if (!isUndo && before !== undefined && before !== 'done')
    throw ApplicationFailure.nonRetryable('it was undone before', 'Refused');
  const status = isUndo ? (before === 'done' || before === 'undone' ? 'undone' : 'barred') : 'done';
  const name = key.slice(transaction.length + 1);
  if (status !== before) appendFileSync(record, `${JSON.stringify({ transaction, name, status })}\n`);
  stored.set(key, status);
  return status;
}
