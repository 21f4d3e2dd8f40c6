/** The causes of `linux/unreachable`, each with its remedy. */
import packageJson from '../../../package.json' with { type: 'json' };
import { fail } from '../../kernel/failure.ts';
import { joinShellWords } from '../../kernel/shell-words.ts';
import type { Refusal } from './protocol.ts';
import type { Target } from './target.ts';

type Cause = Refusal['reason'] | 'missing' | 'start' | 'timeout' | 'lost';

const CHOOSE = 'Set QUORATE_LINUX to a command such as wsl, limactl shell default, ssh HOST or docker exec -i NAME.';
const MOUNT = 'Mount the project there. If its path differs, set QUORATE_LINUX_MOUNT=HOST_FOLDER=LINUX_FOLDER.';
const RESTART = 'Start Docker, and run quorate container up in the project.';

export function failToReach({ prefix, isContainer }: Target, cause: Cause, received: string): never {
  const { version } = packageJson;
  const command = joinShellWords(prefix);
  const check = `Check that this prints ${version} without a prompt: ${command} quorate --version`;
  const install = `Install this version there: ${command} npm install --global PATH/quorate-${version}.tgz`;
  const causes: Record<Cause, readonly [problem: string, expected: string, remedy: string]> = {
    missing: ['cannot be started', 'a program in PATH, or an absolute path', CHOOSE],
    start: ['ended before quorate replied', `quorate ${version} in the PATH of that system`, check],
    timeout: ['does not respond', 'a reply from quorate', check],
    lost: ['ended during the test', 'a result', 'Repeat the call, which connects again.'],
    input: ['does not forward its standard input', 'a pipe, as with docker exec -i or ssh -T', CHOOSE],
    platform: ['leads to another system', 'linux', CHOOSE],
    version: ['leads to another version of quorate', version, install],
    folder: ['cannot open the project', 'the project folder', MOUNT],
    copy: ['leads to a different folder than the project', 'the same files, not a copy', MOUNT],
  };
  const [problem, expected, remedy] = causes[cause];
  return fail('linux/unreachable', {
    message: `the Linux command (${command}) ${problem}`,
    received,
    expected,
    nextStep: isContainer && cause !== 'lost' ? RESTART : remedy,
  });
}
