/** Runs the commands and calls of the last release's manual with any build, and reduces each to what a user relies on. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { canRun, commandsOf, inertProgram, isSlow, withSmallSample } from '../../scripts/docs/commands.ts';
import { stepsOf } from '../transcript.ts';

/** Version 0.10.0. */
const RELEASE = 'cc46dee0b079ebe8f01c0d2200a6dbea321c8e0a';

export const OUTCOMES_FILE = fileURLToPath(new URL('outcomes.jsonl', import.meta.url));

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const TOOL_REFERENCE = 'tools/README.md';
/** The verdict of these commands depends on the real clock. */
const REAL_TIME = /--server|example server|--replay|--mode real|maelstrom|"seconds"/;

export interface Outcome {
  readonly page: string;
  readonly command: string;
  readonly exitCode: number;
  readonly verdict?: string;
  /** The fields of the result, at any depth, that the page names. */
  readonly fields: readonly string[];
}

export interface Manual {
  readonly pages: readonly string[];
  readonly read: (page: string) => string;
  readonly follow: (page: string) => Outcome[];
}

/** Extracts the release's pages and examples into `scratch`. `program` is the path of a build's `quorate.mjs`. */
export async function openManual(scratch: string, program: string): Promise<Manual> {
  const paths = ['README.md', 'docs', 'examples', TOOL_REFERENCE];
  const archive = execFileSync('git', ['archive', RELEASE, ...paths], { cwd: ROOT, maxBuffer: 2 ** 28 });
  execFileSync('tar', ['x'], { cwd: scratch, input: archive });
  // Examples import the library by its package name.
  const installed = join(scratch, 'node_modules/quorate');
  mkdirSync(installed, { recursive: true });
  cpSync(`${ROOT}package.json`, join(installed, 'package.json'));
  symlinkSync(dirname(program), join(installed, 'dist'));

  const docs = readdirSync(join(scratch, 'docs'), { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`);
  const read = (page: string): string => readFileSync(join(scratch, page), 'utf8');
  const withJson = (await inertProgram()).program.commands
    .filter(({ options }) => options.some(({ long }) => long === '--json'))
    .map((each) => each.name());

  function follow(page: string): Outcome[] {
    const markdown = read(page);
    const start = mkdtempSync(join(scratch, 'page-'));
    cpSync(join(scratch, 'examples'), join(start, 'examples'), { recursive: true });
    // The tool reference lists the whole schemas, so it would forbid every removal.
    const named = new Set(page === TOOL_REFERENCE ? [] : namesIn(markdown));
    const outcomes: Outcome[] = [];
    for (const { command, folder } of runnableSteps(page, markdown, start)) {
      const { exitCode, result } = run(asJson(command, withJson), folder, program, join(scratch, 'state'));
      const fields = [...new Set(fieldsOf(result))].filter((name) => named.has(name)).sort();
      if (/\bquorate /.test(command) && !REAL_TIME.test(command))
        outcomes.push({ page, command, exitCode, ...(result?.verdict && { verdict: result.verdict }), fields });
    }
    return outcomes;
  }
  return { pages: ['README.md', TOOL_REFERENCE, ...docs.filter((name) => name.endsWith('.md')).sort()], read, follow };
}

function* runnableSteps(page: string, markdown: string, start: string): Generator<{ command: string; folder: string }> {
  for (const step of stepsOf(markdown, start)) if (!/\bnpm /.test(step.command)) yield step;
  const others = page === TOOL_REFERENCE ? callsOf(markdown) : commandsOf(markdown);
  for (const command of others.filter((each) => canRun(each) && !isSlow(each) && !REAL_TIME.test(each)))
    yield { command: withSmallSample(command), folder: page === TOOL_REFERENCE ? join(start, 'examples') : start };
}

/** The examples of the tool reference, as commands. */
function callsOf(reference: string): string[] {
  return reference.split(/^## /m).flatMap((section) => {
    const tool = /^\w+/.exec(section)?.[0];
    return [...section.matchAll(/^- .*?: `(\{.*\})`/gm)].map(
      ([, input = '']) => `quorate call ${tool} '${input.replaceAll("'", "'\\''")}'`,
    );
  });
}

/** A command whose output goes to a pipe or a file stays as it is. */
function asJson(command: string, withJson: readonly string[]): string {
  const last = command.replace(/'[^']*'|"[^"]*"/g, '').replace(/^.*(?:&&|\|) /, '');
  const [, name = ''] = /^quorate (\S+)[^>#;]*$/.exec(last) ?? [];
  return withJson.includes(name) && !command.includes('--json') ? `${command} --json` : command;
}

/** Returns the exit code and the JSON result of the last quorate in a shell command. */
function run(command: string, cwd: string, program: string, state: string) {
  const wrapper = `quorate() { ${process.execPath} ${program} "$@" | tee "$OUT"; code=\${PIPESTATUS[0]}; echo $code >"$OUT.code"; return $code; }`;
  const script = `${wrapper}; OUT=$(mktemp); echo -1 >"$OUT.code"; { ${command}\n} >/dev/null; cat "$OUT.code" "$OUT"; rm "$OUT"*`;
  const env = { ...process.env, QUORATE_STATE_DIR: state, NODE_PATH: `${ROOT}node_modules` };
  const { stdout } = spawnSync('bash', ['-c', script], { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 28 });
  const [code, line = ''] = stdout.split('\n');
  const result: { verdict?: string } | undefined = /^\{.*\}$/.test(line) ? JSON.parse(line) : undefined;
  return { exitCode: Number(code), result };
}

/** The names in code spans such as `outages[].length_s`, and in the filters of jq. */
function namesIn(markdown: string): string[] {
  return (markdown.match(/`[\w.[\]]+`|\bjq .*/g) ?? []).flatMap((span) => span.match(/\w+/g) ?? []);
}

function fieldsOf(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return [...(Array.isArray(value) ? [] : Object.keys(value)), ...Object.values(value).flatMap(fieldsOf)];
}
