/**
 * An executor that runs the programs of eval questions in simulated time, so that their test runs are as fast as other
 * calls. It supports programs that consist of `run.mjs` and `node.mjs`, and scenarios.
 */
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { StartedPrograms } from '../../../runtime/programs/programs.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { type NodeProgram, SimulatedPrograms } from '../../../engines/harness/testdata/simulated-programs.ts';
import { createSimulatingExecutor } from './in-process-simulator.ts';

const SEED = 1;

export function withSimulatedPrograms(create: (programs?: StartedPrograms) => ToolExecutor): ToolExecutor {
  const base = create();
  return {
    call: async (tool, input, options) => {
      const [program] = (input as { readonly program?: readonly string[] }).program ?? [];
      if (program === undefined) return base.call(tool, input, options);
      if ('scenario' in (input as object)) return createSimulatingExecutor().call(tool, input, options);
      const { createNode } = (await import(pathToFileURL(join(dirname(program), 'node.mjs')).href)) as {
        readonly createNode: NodeProgram;
      };
      const programs = new SimulatedPrograms(SEED, { [program]: withSerializedDisk(createNode) });
      const executor = create(Object.assign(programs, { close: () => {} }));
      return programs.run(executor.call(tool, input, options));
    },
    close: () => base.close(),
  };
}

/** Serializes the disk, so that unsaved changes to the state object are lost on restart. */
export function withSerializedDisk(create: NodeProgram): NodeProgram {
  return ({ disk, ...environment }) =>
    create({
      ...environment,
      disk: {
        load: () => {
          const text = disk.load();
          return text === undefined ? undefined : JSON.parse(text as string);
        },
        save: (state) => disk.save(JSON.stringify(state)),
      },
    });
}
