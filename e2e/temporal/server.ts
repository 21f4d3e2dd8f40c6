/** A throw-away Temporal server, reached by its HTTP interface. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';

const ADVICE =
  'temporal not found; micromamba create -p /opt/temporal -c conda-forge temporalio-cli, and add its bin to PATH';
const POLL_MS = 200;
const PATIENCE_MS = 300_000;
/** Of the first event at which the workflow had been called: what comes behind it is done again. */
const FIRST_TASK_COMPLETED = '4';

export interface TemporalServer {
  /** Where workers connect. */
  readonly address: string;
  start(workflow: string, id: string, input: unknown): Promise<void>;
  cancel(id: string): Promise<void>;
  /** Calls the workflow again from its start. */
  reset(id: string): Promise<void>;
  /** Of the last run of each workflow, by its id: `RUNNING`, `COMPLETED`, `FAILED`, `CANCELED`. */
  statuses(): Promise<ReadonlyMap<string, string>>;
  /** Of the first activity of a workflow that is over: its number, and when it began after the activity was ordered. */
  lastAttempt(id: string): Promise<{ readonly attempt: number; readonly afterMs: number }>;
  stop(): Promise<void>;
}

interface Listed {
  readonly executions?: readonly {
    readonly execution: { readonly workflowId: string };
    readonly status: string;
    readonly startTime: string;
  }[];
}

interface Recorded {
  readonly history: {
    readonly events: readonly {
      readonly eventTime: string;
      readonly eventType: string;
      readonly activityTaskStartedEventAttributes?: { readonly attempt: number };
    }[];
  };
}

export async function startTemporal(): Promise<TemporalServer> {
  const port = await freePort();
  const httpPort = await freePort();
  const options = ['--headless', '--log-level', 'never', '--port', `${port}`, '--http-port', `${httpPort}`];
  const child = spawn('temporal', ['server', 'start-dev', ...options], { stdio: 'ignore' });
  await once(child, 'spawn').catch(() => Promise.reject(new Error(ADVICE)));
  const workflows = `http://127.0.0.1:${httpPort}/api/v1/namespaces/default/workflows`;
  const post = async (path: string, body: object): Promise<void> => {
    const response = await fetch(`${workflows}/${path}`, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  };
  const read = async <T>(path: string): Promise<T> => (await fetch(workflows + path)).json() as Promise<T>;
  const list = (): Promise<Listed> => read('?pageSize=1000');
  await until(() => list().then(Boolean, () => false), 'the server to listen');
  return {
    address: `127.0.0.1:${port}`,
    start: (workflow, id, input) =>
      post(id, { workflowType: { name: workflow }, taskQueue: { name: 'transactions' }, input: [input] }),
    cancel: (id) => post(`${id}/cancel`, {}),
    reset: (id) => post(`${id}/reset`, { workflowTaskFinishEventId: FIRST_TASK_COMPLETED, requestId: id }),
    statuses: async () => {
      const { executions = [] } = await list();
      const inOrder = executions.toSorted((a, b) => Date.parse(a.startTime) - Date.parse(b.startTime));
      return new Map(inOrder.map(({ execution, status }) => [execution.workflowId, status.replace(/^.*_/, '')]));
    },
    lastAttempt: async (id) => {
      const { events } = (await read<Recorded>(`/${id}/history`)).history;
      const ordered = events.find(({ eventType }) => eventType === 'EVENT_TYPE_ACTIVITY_TASK_SCHEDULED');
      const begun = events.find(({ eventType }) => eventType === 'EVENT_TYPE_ACTIVITY_TASK_STARTED');
      const afterMs = Date.parse(begun?.eventTime ?? '') - Date.parse(ordered?.eventTime ?? '');
      return { attempt: begun?.activityTaskStartedEventAttributes?.attempt ?? 0, afterMs };
    },
    stop: () => end(child, 'SIGTERM'),
  };
}

export async function until(isSo: () => Promise<boolean>, what: string): Promise<void> {
  for (let waitedMs = 0; !(await isSo()); waitedMs += POLL_MS) {
    if (waitedMs > PATIENCE_MS) throw new Error(`waited too long for ${what}`);
    await wait(POLL_MS);
  }
}

export async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.kill(signal);
  await ended;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return typeof address === 'object' && address !== null ? address.port : 0;
}
