/**
 * Claude Code installs the plugin from an unbuilt clone and calls a tool through it, with a stub in place of the model.
 * It needs no account, and contacts only the stub and the npm registry.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { startModelStub } from './model-stub.ts';
import { type ProgramResult, runToSuccess } from './run-program.ts';

const TOOL = 'mcp__plugin_quorate_quorate__analyze_quorum';

export function claudeCodeChecks(context: CheckContext): readonly Check[] {
  const claude = claudeIn(context);
  return [
    {
      name: 'claude code: the plugin and the marketplace are valid',
      run: async () => {
        await claude(['plugin', 'validate', '--strict', context.root]);
        return 'no error, no warning';
      },
    },
    {
      name: 'claude code: the plugin installs from a fresh clone, and a tool is called through it',
      run: async () => {
        const clone = join(context.scratch, 'clone');
        await runToSuccess('git', ['clone', '--quiet', context.root, clone], runOptions(context));
        await claude(['plugin', 'marketplace', 'add', clone]);
        await claude(['plugin', 'install', 'quorate@quorate']);
        return callThroughPlugin(claude);
      },
    },
  ];
}

type Claude = (args: readonly string[], env?: Readonly<Record<string, string>>) => Promise<ProgramResult>;

function claudeIn(context: CheckContext): Claude {
  const program = join(context.root, 'e2e/clients/node_modules/.bin/claude');
  const { cwd, env } = runOptions(context);
  return (args, more = {}) => runToSuccess(program, args, { cwd, env: { ...env, ...more } });
}

/** Runs in an empty folder, so that no project settings apply. */
function runOptions({ scratch, env }: CheckContext): Pick<CheckContext, 'env'> & { readonly cwd: string } {
  const cwd = join(scratch, 'project');
  mkdirSync(cwd, { recursive: true });
  return { cwd, env };
}

async function callThroughPlugin(claude: Claude): Promise<string> {
  const stub = await startModelStub(TOOL, { node_count: 5 });
  try {
    const output = ['--output-format', 'stream-json', '--verbose', '--no-session-persistence'];
    const { stdout } = await claude(['-p', 'go', '--allowedTools', TOOL, ...output], {
      ANTHROPIC_BASE_URL: stub.url,
      ANTHROPIC_API_KEY: 'no-key-the-model-is-a-stub',
    });
    const results = stub.toolResults();
    expectThat(results.length === 1, `the model saw ${results.length} tool results:\n${stdout.slice(0, 2_000)}`);
    expectThat(results[0]?.includes('\\"quorum_size\\":3') === true, `the tool returned ${results[0]}`);
    expectThat(stdout.includes('quorate:distributed-systems-engineer'), 'the agent of the plugin is not offered');
    expectThat(stdout.includes('quorate:distributed-systems"'), 'the skill of the plugin is not offered');
    return 'the model gets quorum_size 3; agent and skill are offered';
  } finally {
    stub.close();
  }
}
