/**
 * Claude Code installs the plugin from unbuilt sources and uses it, with a stub in place of the model. It needs no
 * account, and contacts only the stub and the npm registry.
 */
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { SUBAGENT_PROMPT, startModelStub, type ToolCall } from './model-stub.ts';
import { type ProgramResult, runToSuccess } from './run-program.ts';

const PREFIX = 'mcp__plugin_quorate_quorate__';
const EXAMPLE_NODE = 'examples/register/register.mjs';
/** A schedule that exposes the node's stale read. It takes less time than a search. */
const SCENARIO = {
  nodes: 3,
  steps: [
    { do: 'write', node: 'n0', key: 1, value: 5, outcome: 'ok' },
    { do: 'hold', from: 'n0', type: 'store' },
    { do: 'write', node: 'n0', key: 1, value: 6 },
    { do: 'read', node: 'n0', key: 1 },
    { do: 'partition', groups: [['n0']] },
    { do: 'read', node: 'n2', key: 1 },
  ],
};
const TEST_CALL: ToolCall = [`${PREFIX}test_implementation`, { program: ['./register.mjs'], scenario: SCENARIO }];
const AGENT_CALL: ToolCall = [
  'Agent',
  { subagent_type: 'quorate:distributed-systems-engineer', description: 'Test', prompt: SUBAGENT_PROMPT },
];
const VIOLATION = /not linearizable/i;
/** The first session waits for the plugin to install its dependencies and build. */
const TIMEOUT_MS = 600_000;

const SEARCH_SECONDS = 165;
/** The schedules with two preemptions of these 30 calls outlast the budget. */
const SERVICE = `require('node:http').createServer(async (request, response) => {
  for (let item = 0; item < 10; item++)
    await (await fetch(process.env.PROVIDER_URL + request.url + '/' + item, { method: 'POST' })).text();
  response.end();
}).listen(process.env.PORT);`;
const CHECK = 'export default ({ calls }) => calls.slice(30);';
const TEST_FILE = `service: npm start
replicas: separate
stubs: [provider]
actions: [{ post: /a }, { post: /b }, { post: /c }]
finally: { too many calls: check.mjs }
faults: []
depth: quick
`;

const validatedFile = z.object({ notes: z.array(z.unknown()) });
const validationReport = z.object({
  manifest: validatedFile,
  contents: z.array(validatedFile),
  advice: z.array(z.unknown()),
});

export function claudeCodeChecks(context: CheckContext): readonly Check[] {
  const claude = claudeIn(context);
  const logs = join(context.scratch, 'logs');
  const logsCall: ToolCall = [`${PREFIX}interpret_logs`, { paths: [logs] }];
  return [
    {
      name: 'claude code: the plugin and the marketplace are valid',
      run: async () => {
        // The folder selects the marketplace manifest.
        for (const target of [context.root, join(context.root, '.claude-plugin/plugin.json')])
          await expectNoRemark(claude, target);
        return 'no error, no warning, no note';
      },
    },
    {
      name: 'claude code: the plugin installs from unbuilt sources, and works without settings',
      run: async () => {
        await addMarketplace(claude, context);
        await claude(['plugin', 'install', 'quorate@quorate']);
        copyFileSync(join(context.root, EXAMPLE_NODE), join(runOptions(context).cwd, 'register.mjs'));
        writeFileSync(join(runOptions(context).cwd, 'scenario.json'), JSON.stringify(SCENARIO));
        mkdirSync(logs);
        writeFileSync(join(logs, 'n3.log'), '[INFO] raft_election: Node 3 became leader for term 42\n');
        return useWithoutSettings(claude, logsCall);
      },
    },
    {
      name: 'claude code: the settings of the plugin allow reading and running, and tool search finds the tools',
      run: async () => {
        const settings = ['--config', `read_folders=${logs}`, '--config', 'run_folder=.'];
        await claude(['plugin', 'install', 'quorate@quorate', ...settings]);
        return useWithSettings(claude, logsCall, readQueries(context.root));
      },
    },
    {
      name: "claude code: the plugin's agent has the quorate command, and the skills name a command that needs no hook",
      run: async () => {
        await addMarketplace(claude, context);
        await claude(['plugin', 'install', 'quorate@quorate']);
        return useShell(claude);
      },
    },
    {
      name: "claude code: the plugin's agent writes a service test, and gets the verdict of a three-minute search",
      isOptIn: true,
      run: async () => {
        await addMarketplace(claude, context);
        await claude(['plugin', 'install', 'quorate@quorate', '--config', 'run_folder=.']);
        return testServiceInSubagent(claude, runOptions(context).cwd);
      },
    },
  ];
}

/** `--strict` accepts notes, although one of them says that claude.ai refuses the plugin. */
async function expectNoRemark(claude: Claude, target: string): Promise<void> {
  const { stdout } = await claude(['plugin', 'validate', '--strict', '--profile', 'directory', '--json', target]);
  const report = validationReport.parse(JSON.parse(stdout));
  const remarks = [...[report.manifest, ...report.contents].flatMap(({ notes }) => notes), ...report.advice];
  expectThat(remarks.length === 0, `the validator reports: ${JSON.stringify(remarks)}`);
}

async function addMarketplace(claude: Claude, context: CheckContext): Promise<void> {
  const folder = join(context.scratch, 'marketplace');
  if (existsSync(folder)) return;
  await extractArchive(context, folder);
  await claude(['plugin', 'marketplace', 'add', folder]);
}

/** claude.ai gets such an archive. It omits the tests and benchmarks, so a plugin that works from it also works from a clone. */
async function extractArchive(context: CheckContext, folder: string): Promise<void> {
  mkdirSync(folder);
  const archive = `${folder}.tar`;
  await runToSuccess('git', ['-C', context.root, 'archive', '--output', archive, 'HEAD'], runOptions(context));
  await runToSuccess('tar', ['-xf', archive, '-C', folder], runOptions(context));
}

type Claude = (args: readonly string[], env?: Readonly<Record<string, string>>) => Promise<ProgramResult>;

function claudeIn(context: CheckContext): Claude {
  const program = join(context.root, 'e2e/clients/node_modules/.bin/claude');
  const { cwd, env } = runOptions(context);
  return (args, more = {}) => runToSuccess(program, args, { cwd, env: { ...env, ...more }, timeoutMs: TIMEOUT_MS });
}

/** Runs in an empty folder, so that no project settings apply. */
function runOptions({ scratch, env }: CheckContext): Pick<CheckContext, 'env'> & { readonly cwd: string } {
  const cwd = join(scratch, 'project');
  mkdirSync(cwd, { recursive: true });
  return { cwd, env };
}

async function useWithoutSettings(claude: Claude, logsCall: ToolCall): Promise<string> {
  const { stdout, results } = await converse(claude, [
    [`${PREFIX}analyze_quorum`, { node_count: 5 }],
    logsCall,
    TEST_CALL,
    ['Bash', { command: 'quorate test ./register.mjs --scenario scenario.json' }],
  ]);
  const [quorum, refusedLogs, refusedTest, shellTest] = results;
  expectResult(quorum, /quorum_size\\":3/);
  expectResult(refusedLogs, /Folders with logs and histories.*\/plugin configure/);
  expectResult(refusedTest, /Folder with programs to test.*\/plugin configure/);
  expectResult(shellTest, VIOLATION);
  for (const name of ['distributed-systems-engineer', 'distributed-systems', 'testing-distributed-code'])
    expectThat(stdout.includes(`quorate:${name}"`), `the plugin does not offer ${name}`);
  return 'a tool answers, quorate test finds the bug in the example node, and refusals name their setting';
}

async function useShell(claude: Claude): Promise<string> {
  const call = 'call analyze_quorum node_count=5';
  const { results, subagentRequest } = await converse(claude, [AGENT_CALL], {}, [
    ['Bash', { command: `quorate ${call}` }],
  ]);
  expectResult(results.at(-1), /quorums of 3/);
  // The request is JSON, and contains the preloaded skill with the plugin's real path.
  const launcher = /node \\"(\/[^"]*launch\.mjs)\\"/.exec(subagentRequest)?.[1];
  expectThat(launcher !== undefined, 'the testing skill does not give the path of the launcher');
  const commands = ['quorate', `node "${launcher}"`].map((name): ToolCall => ['Bash', { command: `${name} ${call}` }]);
  const withoutHooks = await converse(claude, commands, {}, [], ['--settings', '{"disableAllHooks":true}']);
  expectResult(withoutHooks.results[0], /command not found/);
  expectResult(withoutHooks.results[1], /quorums of 3/);
  return 'quorate answers in a subagent; with hooks disabled, the launcher does';
}

interface Query {
  readonly words: string;
  /** The search must find one of these tools. */
  readonly tools: readonly string[];
}

async function useWithSettings(claude: Claude, logsCall: ToolCall, queries: readonly Query[]): Promise<string> {
  const searches = queries.map(({ words }): ToolCall => ['ToolSearch', { query: words }]);
  // Tool search is off by default when the API has another URL.
  const { results } = await converse(claude, [logsCall, TEST_CALL, ...searches], { ENABLE_TOOL_SEARCH: 'true' });
  const [logs, test, ...found] = results;
  expectResult(logs, /summary.*leader/);
  expectResult(test, VIOLATION);
  const missed = queries.filter(({ tools }, index) => !tools.some((tool) => found[index]?.includes(PREFIX + tool)));
  expectThat(
    missed.length === 0,
    `tool search found no fitting tool for: ${missed.map(({ words }) => words).join('; ')}`,
  );
  return `test_implementation finds the bug in the example node; ${queries.length} queries find a fitting tool`;
}

async function testServiceInSubagent(claude: Claude, project: string): Promise<string> {
  const files = { 'app.cjs': SERVICE, 'check.mjs': CHECK, 'package.json': '{"scripts":{"start":"node app.cjs"}}' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const path = join(project, 'quorate.yaml');
  const { results, subagentRequest } = await converse(claude, [AGENT_CALL], {}, [
    ['Write', { file_path: path, content: TEST_FILE }],
    ['Edit', { file_path: path, old_string: 'quick', new_string: 'full' }],
    // The search outlasts three calls, which the agent repeats.
    ...Array.from({ length: 4 }, (): ToolCall => [`${PREFIX}test_service`, { seconds: SEARCH_SECONDS, threads: 1 }]),
    ['Bash', { command: 'quorate test --help' }],
    ['Skill', { skill: 'quorate:review-change' }],
  ]);
  const [search = '', help, skill] = results.slice(-3);
  expectThat(subagentRequest.includes('# Testing distributed code'), 'the testing skill was not preloaded');
  expectResult(skill, /Launching skill: quorate:review-change/);
  expectResult(help, /--quick/);
  // Only the budget ends a search within its second level.
  expectResult(search, /No check failed in all .* nor in \d+ of those/);
  return /No check failed[^.]*/.exec(search)?.[0] ?? '';
}

function readQueries(root: string): Query[] {
  const [, ...rows] = readFileSync(join(root, 'e2e/tool-search.tsv'), 'utf8').trimEnd().split('\n');
  return rows.map((row) => {
    const [words = '', tools = ''] = row.split('\t');
    return { words, tools: tools.split(', ') };
  });
}

/** Runs one session, in which the model makes `calls`. */
async function converse(
  claude: Claude,
  calls: readonly ToolCall[],
  env: Readonly<Record<string, string>> = {},
  subagentCalls: readonly ToolCall[] = [],
  flags: readonly string[] = [],
): Promise<{ readonly stdout: string; readonly results: readonly string[]; readonly subagentRequest: string }> {
  const stub = await startModelStub(calls, subagentCalls);
  const all = [...calls, ...subagentCalls];
  try {
    const allowed = new Set(all.map(([tool]) => (tool === 'Bash' ? 'Bash(quorate:*),Bash(node:*)' : tool)));
    const output = ['--output-format', 'stream-json', '--verbose', '--no-session-persistence'];
    const { stdout } = await claude(['-p', 'go', '--allowedTools', ...allowed, ...output, ...flags], {
      ANTHROPIC_BASE_URL: stub.url,
      ANTHROPIC_API_KEY: 'no-key-the-model-is-a-stub',
      ...env,
    });
    const results = stub.toolResults();
    expectThat(
      results.length === all.length,
      `the model saw ${results.length} tool results:\n${stdout.slice(0, 2_000)}`,
    );
    return { stdout, results, subagentRequest: stub.subagentRequest() };
  } finally {
    stub.close();
  }
}

function expectResult(result: string | undefined, pattern: RegExp): void {
  expectThat(pattern.test(result ?? ''), `expected a tool result that matches ${pattern}, got ${result}`);
}
