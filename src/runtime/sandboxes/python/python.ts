/**
 * Simulates Python programs in the user's own interpreter. The modules in `bootstrap/` replace its clock, threads,
 * randomness and I/O, and fork a process for each start of a node.
 */
import type { Language } from '../language.ts';
import { buildOf, type PythonBuild } from './build.ts';
import { parseCommand } from './command.ts';
import { startForkServer } from './fork-server.ts';
import { PythonNode } from './python-node.ts';

export const python: Language<PythonBuild> = {
  async prepare(launch) {
    const command = parseCommand(launch.command);
    const build = command && (await buildOf(command, launch));
    return build;
  },

  async load(build) {
    const server = await startForkServer(build);
    const assumptions = new Set<string>();
    return {
      start: (host) => new PythonNode(server, build, host, assumptions),
      takeAssumptions() {
        const taken = [...assumptions];
        assumptions.clear();
        return taken;
      },
      takeCoverage: () => server.takeCoverage(),
      close: () => server.close(),
    };
  },
};
