/** Runs a program with the given settings and checks each requirement against its observed behavior. */
import { renderReceived } from '../../../kernel/failure.ts';
import { ENVOY } from './envoy.ts';
import { GRPC_CLIENT } from './grpc-client.ts';
import { NGINX } from './nginx.ts';
import type { Program } from './program.ts';
import { type Requirement, violationOf } from './requirement.ts';

const PROGRAMS = { 'grpc-js': GRPC_CLIENT, nginx: NGINX, envoy: ENVOY } satisfies Readonly<Record<string, Program>>;

export type ProgramName = keyof typeof PROGRAMS;
export const PROGRAM_NAMES = Object.keys(PROGRAMS) as [ProgramName, ...ProgramName[]];

export interface SettingsResult {
  /** The unmet requirements or validation errors; empty if the settings pass. */
  readonly problems: readonly string[];
  /** The reason why the settings could not be checked. */
  readonly missing?: string;
  readonly ignored: readonly string[];
}

/** Checks run one at a time, since concurrent checks would distort each other's timing. */
let previous: Promise<unknown> = Promise.resolve();

export function checkSettings(
  name: ProgramName,
  text: string,
  requirements: readonly Requirement[],
): Promise<SettingsResult> {
  const result = previous.then(() => runChecks(PROGRAMS[name], text, requirements));
  previous = result.catch(() => undefined);
  return result;
}

async function runChecks(
  program: Program,
  text: string,
  requirements: readonly Requirement[],
): Promise<SettingsResult> {
  const parsed = program.read(text);
  if (!('settings' in parsed)) {
    return { problems: [`${describeError(program, parsed)}; got ${renderReceived(text)}`], ignored: [] };
  }
  const { settings, ignored } = parsed;
  const error = await program.check(settings);
  if (error !== undefined && 'missing' in error) return { problems: [], ignored, ...error };
  if (error !== undefined) return { problems: [describeError(program, error)], ignored };
  const problems = await Promise.all(
    requirements.map((requirement) => checkRequirement(program, settings, requirement)),
  );
  return { problems: problems.filter((violation) => violation !== undefined), ignored };
}

function describeError({ title }: Program, error: object): string {
  return `${title} rejects the settings: ${Object.values(error).join('')}`;
}

/** Retries once on failure, because a response may be late on a busy machine. */
async function checkRequirement(
  program: Program,
  settings: string,
  requirement: Requirement,
): Promise<string | undefined> {
  const observe = async (): Promise<string | undefined> => {
    const runs = await program.observe(settings, requirement.when);
    return runs.map((calls) => violationOf(requirement, calls)).find((violation) => violation !== undefined);
  };
  const violation = (await observe()) && (await observe());
  return violation && `“${requirement.wish}”: ${violation}`;
}
