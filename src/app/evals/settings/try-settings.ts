/**
 * Gives settings to the program that they are for, and tries wish after wish: what does it really do?
 */
import { renderReceived } from '../../../kernel/failure.ts';
import { ENVOY } from './envoy.ts';
import { GRPC_CLIENT } from './grpc-client.ts';
import { NGINX } from './nginx.ts';
import type { Program } from './program.ts';
import { complaintOf, type Wish } from './wish.ts';

const PROGRAMS = { 'grpc-js': GRPC_CLIENT, nginx: NGINX, envoy: ENVOY } satisfies Readonly<Record<string, Program>>;

export type ProgramName = keyof typeof PROGRAMS;
export const PROGRAM_NAMES = Object.keys(PROGRAMS) as [ProgramName, ...ProgramName[]];

export interface Trial {
  /** Why the settings are wrong; empty if all is as wished. */
  readonly complaints: readonly string[];
  /** Why nobody could say that they are right. */
  readonly missing?: string;
  readonly ignored: readonly string[];
}

/** One trial at a time, since several would make each other late. */
let previous: Promise<unknown> = Promise.resolve();

export function trySettings(name: ProgramName, text: string, wishes: readonly Wish[]): Promise<Trial> {
  const trial = previous.then(() => tryNow(PROGRAMS[name], text, wishes));
  previous = trial.catch(() => undefined);
  return trial;
}

async function tryNow(program: Program, text: string, wishes: readonly Wish[]): Promise<Trial> {
  const read = program.read(text);
  if (!('settings' in read)) {
    return { complaints: [`${objectionText(program, read)}; got ${renderReceived(text)}`], ignored: [] };
  }
  const { settings, ignored } = read;
  const objection = await program.check(settings);
  if (objection !== undefined && 'missing' in objection) return { complaints: [], ignored, ...objection };
  if (objection !== undefined) return { complaints: [objectionText(program, objection)], ignored };
  const complaints = await Promise.all(wishes.map((wish) => tryWish(program, settings, wish)));
  return { complaints: complaints.filter((complaint) => complaint !== undefined), ignored };
}

function objectionText({ title }: Program, objection: object): string {
  return `${title} refuses it: ${Object.values(objection).join('')}`;
}

/** Twice if need be: on a busy machine an answer may come too late once. */
async function tryWish(program: Program, settings: string, wish: Wish): Promise<string | undefined> {
  const observe = async (): Promise<string | undefined> => {
    const runs = await program.observe(settings, wish.when);
    return runs.map((calls) => complaintOf(wish, calls)).find((complaint) => complaint !== undefined);
  };
  const complaint = (await observe()) && (await observe());
  return complaint && `“${wish.wish}”: ${complaint}`;
}
