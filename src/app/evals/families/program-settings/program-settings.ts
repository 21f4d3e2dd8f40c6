/**
 * Asks for a configuration that a real program accepts and that meets several competing requirements.
 *
 * The numbers in the requirements are derived from a reference configuration, with little slack. The answer is graded
 * by running the program against servers with scripted failures.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { type Family, type Instance, pick } from '../family.ts';
import { envoyTask } from './envoy.ts';
import { grpcHedgingTask, grpcRetryTask } from './grpc.ts';
import { nginxTask } from './nginx.ts';

export const programSettings: Family = {
  name: 'program-settings',
  unit: 'wishes at most',
  sizeMin: 3,
  sizeMax: 9,
  generate,
};

function generate(size: number, rng: Prng): Instance {
  const createTask = pick([grpcRetryTask, grpcHedgingTask, nginxTask, envoyTask], rng);
  const { program, introduction, wishes, config, target, input, files = {} } = createTask(rng);
  const included = wishes.slice(0, size);
  return {
    question: `${introduction}\n${included.map(({ wish }) => `- ${wish}`).join('\n')}`,
    answer: { config },
    grading: { config: { behaves_in: program, wishes: included } },
    calls: [
      {
        tool: 'generate_retry_config',
        input: { ...input, targets: [target] },
        finds: { config: `configs[target=${target}].content` },
      },
    ],
    files,
  };
}
