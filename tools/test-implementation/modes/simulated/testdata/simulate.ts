/** Runs simulated tests in the test's own thread, because starting a simulator thread from source takes seconds. */
import type { Rendered } from '../../../../../src/kernel/render-answer.ts';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Programs } from '../../../../../src/kernel/programs.ts';
import { SIMULATED_TMPDIR } from '../../../../../src/kernel/simulated-disk.ts';
import type { SimulatorPool, SimulatorRequest } from '../../../../../src/kernel/simulator-pool.ts';
import { createDisk } from '../../../../../src/runtime/sandboxes/disk.ts';
import { loadInvariantFile } from '../../../../../src/runtime/sandboxes/javascript/invariants.ts';
import { loadUserModule } from '../../../../../src/runtime/sandboxes/javascript/user-module.ts';
import { loadPrograms, prepareProgram } from '../../../../../src/runtime/sandboxes/languages.ts';
import { NO_PROGRAMS } from '../../../../../src/runtime/programs/no-programs.ts';
import type { StartedPrograms } from '../../../../../src/runtime/programs/programs.ts';
import { createTextFiles } from '../../../../../src/runtime/files/text-files.ts';
import { toolCaller } from '../../../../testdata/tool-caller.ts';
import type { Failure } from '../../../../../src/kernel/failure.ts';
import type { TestReport } from '../../../../testing/schema.ts';
import { runCoveredJob } from '../coverage.ts';

export function readRaftFile(path: string): string {
  return readFileSync(new URL(`../../../../../bench/raft/${path}`, import.meta.url), 'utf8');
}

export const RAFT = readRaftFile('raft.mjs');

/** The tool's arguments, except that `invariants`, `spec` and `module`, the workload, are the texts of the files. */
type Input = Readonly<Record<string, unknown>> & { readonly invariants?: string; readonly spec?: string; readonly module?: string };

export function simulate(source: string, input: Input): Promise<Rendered<TestReport>> {
  return withProgram(source, input, (caller, request) => caller.resultOf(request));
}

export function failureOfSimulating(source: string, input: Input): Promise<Failure> {
  return withProgram(source, input, (caller, request) => caller.failureOf(request));
}

async function withProgram<Result>(
  source: string,
  { invariants, spec, module, ...input }: Input,
  call: (caller: ReturnType<typeof toolCaller<TestReport>>, request: object) => Promise<Result>,
): Promise<Result> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-simulate-'));
  try {
    writeFileSync(join(directory, 'node.mjs'), source);
    if (invariants !== undefined) writeFileSync(join(directory, 'invariants.ts'), invariants);
    if (module !== undefined) writeFileSync(join(directory, 'workload.ts'), module);
    const specPath = join(directory, 'Spec.tla');
    if (spec !== undefined) writeFileSync(specPath, spec.includes("MODULE") ? spec : `---- MODULE Spec ----\n${spec}\n====`);
    const open: Programs['openSimulator'] = (request) => openSimulator(directory, request);
    const programs: StartedPrograms = { ...NO_PROGRAMS, nowMs: () => 0, openSimulator: open, loadWorkload: async (path) => loadUserModule(join(directory, path)), close: () => {} };
    const files = { program: ['node.mjs'], ...(invariants !== undefined && { invariants: 'invariants.ts' }) };
    return await call(toolCaller('test_implementation', { programs, files: createTextFiles([directory]) }), {
      mode: 'simulated',
      ...files,
      ...(module !== undefined && { workload: 'workload.ts' }),
      ...(spec !== undefined && { spec: specPath }),
      ...input,
    });
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Paths are relative to `directory`. */
export async function openSimulator(directory: string, { command, invariants, workload: path, threads = 1 }: SimulatorRequest): Promise<SimulatorPool> {
  const { languageId, build } = await prepareProgram({
    command: command.with(0, join(directory, command[0] ?? '')),
    directory,
    environment: { TMPDIR: SIMULATED_TMPDIR },
    scratchDirectory: directory,
    isConfined: false,
  });
  const sandbox = await loadPrograms([{ languageId, build }]);
  const loadInvariants = invariants === undefined ? undefined : await loadInvariantFile(join(directory, invariants));
  const workload = path === undefined ? undefined : loadUserModule(join(directory, path));
  const run = async (job: unknown): Promise<unknown> => runCoveredJob(job, { sandbox, createDisk, loadInvariants, workload, nowMs: () => 0 });
  return {
    ...build,
    directory,
    isSourceOnly: false,
    threads,
    // A sandbox must be stepped from a macrotask.
    run: (job) => new Promise((resolve) => setImmediate(() => resolve(run(job)))),
    close: async () => sandbox.close(),
  };
}

/** The source of a node whose `handle(body, src)` returns the response's fields, and may call `send` and `rpc`. */
export function nodeSource(code: string): string {
  return `import { createInterface } from 'node:readline';
    let id, peers, lastId = 0;
    const waiting = new Map();
    const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
    const rpc = (dest, body) => new Promise((resolve) => {
      waiting.set(++lastId, resolve);
      send(dest, { ...body, msg_id: lastId });
    });
    let init = () => {};
    ${code}
    createInterface({ input: process.stdin }).on('line', async (line) => {
      const { src, body } = JSON.parse(line);
      if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
      if (body.type === 'init') [id, peers] = [body.node_id, body.node_ids.filter((each) => each !== body.node_id)];
      const fields = await (body.type === 'init' ? init() : handle(body, src));
      if (body.msg_id !== undefined) send(src, { type: body.type + '_ok', ...fields, in_reply_to: body.msg_id });
    });`;
}
