/** Runs the example `agents` as a user would: with the real OpenAI Agents SDK from the npm registry, and a mock model. */
import { mkdirSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { runToSuccess } from './run-program.ts';

const TIMEOUT_MS = 300_000;
const STEPS = [
  'triage hands off to engineer',
  'engineer calls analyze_quorum',
  'engineer calls prepare_handoff',
  'engineer hands off to database',
  'database: ',
].join('\n');
/** Only the result of `analyze_quorum` has these words. */
const EVIDENCE = /Which index suits.*2 nodes of 5 are up/s;

export function agentExampleChecks({ root, scratch, env }: CheckContext): readonly Check[] {
  return [
    {
      name: 'openai agents: the example loads the persona, calls a tool and passes on a handoff',
      run: async () => {
        const commands = join(scratch, 'agent-commands');
        mkdirSync(commands);
        symlinkSync(join(root, 'dist/quorate.mjs'), join(commands, 'quorate'));
        const { stdout } = await runToSuccess(
          'sh',
          ['-c', 'quorate example agents && cd agents && npm install && node team.mjs'],
          { cwd: scratch, env: { ...env, PATH: [commands, env.PATH].join(delimiter) }, timeoutMs: TIMEOUT_MS },
        );
        expectThat(stdout.includes(STEPS), `expected these steps:\n${STEPS}\ngot:\n${stdout}`);
        expectThat(EVIDENCE.test(stdout), `the database agent did not receive the evidence:\n${stdout}`);
        return 'two handoffs, and the last agent receives the result of analyze_quorum';
      },
    },
  ];
}
