/**
 * Settings that a program has to accept and that must make it behave as asked, where the wishes pull against each other.
 *
 * The numbers of the wishes come from settings that fulfil them, with little room to spare. The answer is graded by the
 * program itself, before servers that fail as told.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { type Family, type Instance, pick } from '../family.ts';
import { askForEnvoy } from './envoy.ts';
import { askForHedging, askForRetries } from './grpc.ts';
import { askForNginx } from './nginx.ts';

export const programSettings: Family = {
  name: 'program-settings',
  unit: 'wishes at most',
  sizeMin: 3,
  sizeMax: 9,
  write,
};

function write(size: number, random: Prng): Instance {
  const ask = pick([askForRetries, askForHedging, askForNginx, askForEnvoy], random);
  const { program, introduction, wishes, config, target, input, files = {} } = ask(random);
  const asked = wishes.slice(0, size);
  return {
    question: `${introduction}\n${asked.map(({ wish }) => `- ${wish}`).join('\n')}`,
    answer: { config },
    grading: { config: { behaves_in: program, wishes: asked } },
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
