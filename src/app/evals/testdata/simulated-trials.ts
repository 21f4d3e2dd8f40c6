/**
 * An executor that runs the programs of questions in simulated time, so that their trials take no longer than other
 * calls. It knows programs that consist of `run.mjs` and `node.mjs`.
 */
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { StartedPrograms } from '../../../runtime/runs/programs.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import { type NodeProgram, SimulatedPrograms } from '../../../engines/harness/testdata/simulated-programs.ts';

const SEED = 1;

export function simulatingTrials(create: (programs?: StartedPrograms) => ToolExecutor): ToolExecutor {
  const usual = create();
  return {
    call: async (tool, input, options) => {
      const [program] = (input as { readonly program?: readonly string[] }).program ?? [];
      if (program === undefined) return usual.call(tool, input, options);
      const { createNode } = (await import(pathToFileURL(join(dirname(program), 'node.mjs')).href)) as {
        readonly createNode: NodeProgram;
      };
      const programs = new SimulatedPrograms(SEED, { [program]: withWrittenDisk(createNode) });
      const executor = create(Object.assign(programs, { close: () => {} }));
      return programs.run(executor.call(tool, input, options));
    },
    close: () => usual.close(),
  };
}

/** What is not saved must be lost, so the disk holds text. */
export function withWrittenDisk(create: NodeProgram): NodeProgram {
  return ({ disk, ...surroundings }) =>
    create({
      ...surroundings,
      disk: {
        load: () => {
          const text = disk.load();
          return text === undefined ? undefined : JSON.parse(text as string);
        },
        save: (state) => disk.save(JSON.stringify(state)),
      },
    });
}
