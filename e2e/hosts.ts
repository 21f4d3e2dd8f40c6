/**
 * Programs that `quorate setup` writes for, where npm has them: each runs the command that is printed for it, reads the
 * file that is written for it, and connects if it can without a model. Editors and Claude Desktop are no programs of
 * npm, so they are not asked.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { type Check, expectThat, type Surroundings } from './check.ts';
import { runToSuccess } from './run-program.ts';

interface HostProgram {
  readonly name: string;
  /** Settings that are there before, below its home; without them the program would call home. */
  readonly settings?: readonly [file: string, text: string];
  readonly env?: Readonly<Record<string, string>>;
  readonly list: readonly [program: string, ...args: string[]];
  /** What its list shows of a server that it starts. */
  readonly shows: (server: string) => RegExp;
  readonly seen: string;
}

const PROGRAMS: readonly HostProgram[] = [
  {
    name: 'claude-code',
    list: ['claude', 'mcp', 'list'],
    shows: (server) => new RegExp(`^${server}: .* ✔ Connected$`, 'm'),
    seen: 'connected',
  },
  {
    name: 'codex',
    settings: ['.codex/config.toml', '# mine\ncheck_for_update_on_startup = false\n\n[analytics]\nenabled = false\n'],
    list: ['codex', 'mcp', 'list'],
    shows: (server) => new RegExp(`^${server} .* serve --answers brief .* enabled`, 'm'),
    seen: 'listed; Codex connects only when it has a model',
  },
  {
    name: 'gemini-cli',
    settings: ['.gemini/settings.json', '{\n  // mine\n  "privacy": { "usageStatisticsEnabled": false }\n}\n'],
    env: { GEMINI_CLI_TRUST_WORKSPACE: 'true' },
    list: ['gemini', 'mcp', 'list'],
    shows: (server) => new RegExp(`^✓ ${server}: .* Connected$`, 'm'),
    seen: 'connected',
  },
];

export function hostChecks(surroundings: Surroundings): readonly Check[] {
  return PROGRAMS.map((program) => ({
    name: `setup: ${program.name} starts the server`,
    run: () => setUpAndList(program, surroundings),
  }));
}

async function setUpAndList(program: HostProgram, { root, scratch, env, productNode }: Surroundings): Promise<string> {
  const { name, settings, list, shows, seen } = program;
  const home = join(scratch, 'hosts', name);
  mkdirSync(home, { recursive: true });
  const options = {
    cwd: home,
    env: {
      ...env,
      ...program.env,
      HOME: home,
      PATH: [join(root, 'e2e/clients/node_modules/.bin'), env.PATH].join(delimiter),
    },
  };
  if (settings !== undefined) {
    const file = join(home, settings[0]);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, settings[1]);
  }
  const setup = async (...args: string[]): Promise<string> => {
    const command = [join(root, 'dist/quorate.mjs'), 'setup', name, ...args];
    return (await runToSuccess(productNode, command, options)).stdout;
  };

  const [, printed = ''] = /^Run:\n\n(.*)\n/.exec(await setup()) ?? [];
  await runToSuccess('sh', ['-c', printed], options);
  const again = await setup('--write');
  expectThat(again.includes('already starts it'), `what ${printed} added is not what --write would add:\n${again}`);
  await setup('--write', '--name', 'written');

  const [command, ...args] = list;
  const { stdout, stderr } = await runToSuccess(command, args, options);
  const listed = `${stdout}\n${stderr}`;
  for (const server of ['quorate', 'written'])
    expectThat(shows(server).test(listed), `${server} is not there:\n${listed}`);
  return seen;
}
