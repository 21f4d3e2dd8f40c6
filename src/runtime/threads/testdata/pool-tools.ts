/** Deliberately misbehaving tools, used only by the pool and server tests. */
import { randomUUID } from 'node:crypto';
import { BroadcastChannel, threadId } from 'node:worker_threads';
import * as z from 'zod';
import { defineTool, READ_ONLY } from '../../registry/define-tool.ts';
import { createRegistry } from '../../registry/tool-registry.ts';

const common = {
  useWhen: 'a test needs it',
  notFor: 'anything else',
  annotations: READ_ONLY,
};

/**
 * Spins for `million_steps` million steps or until its budget is exhausted, and reports progress after each million.
 */
export const computeSlowly = defineTool({
  ...common,
  name: 'compute_slowly',
  title: 'Compute slowly',
  description: 'Spends steps of its budget.',
  input: z.strictObject({
    million_steps: z.int().min(1).max(1_000_000).describe('Steps to spend, in millions.'),
    seed: z.int().min(0).max(1000).optional().describe('Seed, 0 to 1000.'),
    time_limit_ms: z.int().min(1).max(45_000).optional().describe('Time limit in milliseconds.'),
  }),
  output: z.object({
    summary: z.string().describe('Summary.'),
    seed: z.int().min(0).max(1000).describe('The seed.'),
  }),
  examples: [{ title: 'A million steps', input: { million_steps: 1 } }],
  run: ({ million_steps }, { budget, progress, seed }) => {
    for (let done = 0; done < million_steps; done++) {
      for (let step = 0; step < 1_000_000; step++) {
        if (!budget.spend()) return { answer: { outcome: `stopped: ${budget.exhausted?.reason}` }, seed };
      }
      progress(done + 1, million_steps, `${done + 1} million steps`);
    }
    return { answer: { outcome: 'finished' }, seed };
  },
});

/** Reports its start, and spins for `duration_ms` without checking the budget or the signal. */
export const ignoreEverything = defineTool({
  ...common,
  name: 'ignore_everything',
  title: 'Ignore everything',
  description: 'Ignores both the budget and the signal.',
  input: z.strictObject({ duration_ms: z.int().min(1).max(60_000).describe('Duration in milliseconds.') }),
  output: z.object({ summary: z.string().describe('Summary.') }),
  examples: [{ title: 'One millisecond', input: { duration_ms: 1 } }],
  run: ({ duration_ms }, { progress }) => {
    progress(0, 1, 'started');
    const end = performance.now() + duration_ms;
    while (performance.now() < end);
    return { answer: { outcome: 'finished' } };
  },
});

/** Waits for its signal. */
export const waitForAbort = defineTool({
  ...common,
  name: 'wait_for_abort',
  title: 'Wait for abort',
  description: 'Returns when its signal aborts.',
  input: z.strictObject({}),
  output: z.object({ summary: z.string().describe('Summary.') }),
  examples: [],
  run: (_input, { signal, progress }) =>
    new Promise((resolve) => {
      signal.addEventListener('abort', () => resolve({ answer: { outcome: 'aborted' } }), { once: true });
      progress(0, 1, 'waiting');
    }),
});

/** Counts its calls in the cache. */
const countCalls = defineTool({
  ...common,
  name: 'count_calls',
  title: 'Count calls',
  description: 'Returns the number of its calls.',
  input: z.strictObject({}),
  output: z.object({ summary: z.string().describe('Summary.') }),
  examples: [],
  run: (_input, { cache }) => {
    const value = Number(cache?.read('calls')?.value ?? 0) + 1;
    cache?.write('calls', value, []);
    return { answer: { outcome: `call ${value}` } };
  },
});

/** After `exit_later`, a thread exits at the first message on this broadcast channel. */
export const EXIT_CHANNEL = 'exit';

/** Memory that `misbehave` leaks. */
let leaked: Uint8Array | undefined;

/** Exits its thread, throws, prints, exhausts memory or returns an oversized result. */
export const misbehave = defineTool({
  ...common,
  name: 'misbehave',
  title: 'Misbehave',
  description: 'Misbehaves in the selected way.',
  input: z.strictObject({
    how: z.enum(['exit', 'throw', 'throw_later', 'print', 'overflow', 'exit_later', 'hoard', 'grow']).describe('The misbehavior.'),
  }),
  output: z.object({
    summary: z.string().describe('Summary.'),
    thread: z.int().min(0).max(1_000_000).describe('Id of the thread.'),
    list: z.array(z.string()).describe('A list.'),
    next_steps: z.array(z.string()).optional().describe('Next steps.'),
    run: z.object({ id: z.string(), uri: z.string() }).optional().describe('The run with the full list.'),
  }),
  examples: [],
  run: async ({ how }) => {
    const { threadId } = await import('node:worker_threads');
    if (how === 'exit') process.exit(3);
    if (how === 'exit_later') new BroadcastChannel(EXIT_CHANNEL).onmessage = () => process.exit(3);
    if (how === 'throw') throw new Error('thrown on purpose');
    if (how === 'throw_later') {
      setTimeout(() => {
        throw new Error('thrown later on purpose');
      });
      await new Promise(() => {});
    }
    if (how === 'grow') leaked = new Uint8Array(200 * 1024 ** 2);
    const hoard: number[][] = [];
    while (how === 'hoard') hoard.push(Array.from({ length: 10_000 }, Math.random));
    if (how === 'print') process.stdout.write('printed by a tool\n');
    const list = how === 'overflow' ? Array.from({ length: 10_000 }, (_, index) => `item ${index}`) : [];
    return { answer: { outcome: how, nextSteps: [leaked && `holds ${leaked.length}`] }, thread: threadId, list };
  },
});

/** Sums numbers in parts and reports how many threads were used. */
export const sumInParts = defineTool({
  ...common,
  name: 'sum_in_parts',
  title: 'Sum in parts',
  description: 'Sums the integers from 1, with each part on any thread.',
  input: z.strictObject({
    parts: z.int().min(1).max(100).describe('Number of parts.'),
    million_steps: z.int().min(0).max(1_000_000).default(0).describe('Steps that each part spends, in millions.'),
    time_limit_ms: z.int().min(1).max(45_000).optional().describe('Time limit in milliseconds.'),
  }),
  output: z.object({
    summary: z.string().describe('The sums.'),
    threads: z.int().min(1).max(100).describe('Number of threads used.'),
  }),
  examples: [],
  part: (part, { budget }) => {
    const { upTo, millionSteps } = part as { upTo: number; millionSteps: number };
    let steps = 0;
    while (steps < millionSteps * 1_000_000 && budget.spend()) steps += 1;
    const numbers = Array.from({ length: upTo }, (_, index) => index + 1);
    return { sum: numbers.reduce((a, b) => a + b, 0), threadId, exhausted: budget.exhausted?.reason };
  },
  run: async ({ parts, million_steps }, { inParts, progress }) => {
    const work = Array.from({ length: parts }, (_, index) => ({ upTo: index + 1, millionSteps: million_steps }));
    const results = (await inParts(work, (done) => progress(done, parts, 'summed'))) as { sum: number; threadId: number; exhausted?: string }[];
    const stopped = results.findLast(({ exhausted }) => exhausted !== undefined)?.exhausted;
    return {
      answer: { outcome: `${results.map(({ sum }) => sum).join(' ')}${stopped === undefined ? '' : `; ${stopped}`}` },
      threads: new Set(results.map(({ threadId: thread }) => thread)).size,
    };
  },
});

/** Saves `text` as a checkpoint and, if `text` is a checkpoint id, returns that checkpoint's content. */
export const keepText = defineTool({
  ...common,
  name: 'keep_text',
  title: 'Keep text',
  description: 'Saves or loads a string.',
  input: z.strictObject({ text: z.string().max(100).describe('A string to save, or the id of a saved string, e.g. "a".') }),
  output: z.object({
    summary: z.string().describe('The string stored under the given id.'),
    id: z.string().describe('The id under which the input was saved.'),
  }),
  examples: [{ title: 'One string', input: { text: 'a' } }],
  run: async ({ text }, { checkpoints }) => {
    const loaded = await checkpoints.load(text);
    const id = await checkpoints.save(new TextEncoder().encode(text));
    return { answer: { outcome: loaded === undefined ? 'nothing' : new TextDecoder().decode(loaded) }, id };
  },
});

/** Reads a file, and waits for a message on `FINISH_CHANNEL`. Its first progress report tells its runs apart. */
const readAndWait = defineTool({
  ...common,
  name: 'read_and_wait',
  title: 'Read and wait',
  description: 'Returns the text of its files once it is told to finish.',
  input: z.strictObject({ path: z.string().describe('A file or folder.') }),
  output: z.object({ summary: z.string().describe('The text.') }),
  examples: [],
  run: async ({ path }, { files, progress, signal, showPage }) => {
    const texts = files.list(path).map((file) => files.read(file, ({ chunks }) => [...chunks].join('')));
    await untilFinish(signal, () => progress(0, 1, `run ${randomUUID()}`));
    showPage?.('<p>page</p>');
    return { answer: { outcome: texts.join() } };
  },
});

const readLog = defineTool({ ...readAndWait, name: 'read_log', readsGrowingFiles: true });

const readUntilAbort = defineTool({ ...waitForAbort, name: 'read_until_abort', filesToRead: () => [] });

const saveAndWait = defineTool({
  ...common,
  name: 'save_and_wait',
  title: 'Save and wait',
  description: 'Saves its progress, and waits until it is told to finish.',
  input: z.strictObject({ is_complete: z.boolean().describe('Whether it removes its progress at the end.') }),
  output: z.object({ summary: z.string().describe('Identifies the run.') }),
  examples: [],
  run: async ({ is_complete }, { checkpoints, progress, signal }) => {
    const [slot, run] = [checkpoints.slot('search'), `run ${randomUUID()}`];
    await slot.write({});
    await untilFinish(signal, () => progress(0, 1, run));
    if (is_complete) await slot.remove();
    return { answer: { outcome: run } };
  },
});

/** Starts a program that never ends, and reports its process id as progress. */
const runProgram = defineTool({
  ...common,
  name: 'run_program',
  title: 'Run a program',
  description: 'Runs a program until it is told to finish.',
  startsPrograms: true,
  input: z.strictObject({ ignores_signal: z.boolean().default(false).describe('Whether it ignores a cancellation.') }),
  output: z.object({ summary: z.string().describe('Summary.') }),
  examples: [],
  run: async ({ ignores_signal }, { programs, progress, signal, offerPartialResult }) => {
    const { pid } = programs.start(['./wait.sh'], { line: () => {}, log: () => {}, ended: () => {} });
    offerPartialResult?.(() => ({ answer: { outcome: 'One finding so far.' } }));
    await untilFinish(ignores_signal ? undefined : signal, () => progress(0, 1, `${pid}`));
    return { answer: { outcome: 'finished' } };
  },
});

export const FINISH_CHANNEL = 'finish';

function untilFinish(signal: AbortSignal | undefined, onListening: () => void): Promise<unknown> {
  const channel = new BroadcastChannel(FINISH_CHANNEL);
  return new Promise((resolve) => {
    channel.onmessage = resolve;
    signal?.addEventListener('abort', resolve, { once: true });
    onListening();
  }).finally(() => channel.close());
}

export const poolTools = createRegistry([computeSlowly, ignoreEverything, waitForAbort, misbehave, sumInParts, keepText, countCalls, readAndWait, readLog, readUntilAbort, saveAndWait, runProgram]);
