/**
 * The replicated service: registers with read, write and compare-and-set, and a client table for at-most-once
 * execution. A simple hash models the cryptographic digest of a checkpoint.
 */
import { withItem } from '../kit/lists.ts';
import type { Command, Request, Response } from '../protocol.ts';
import { type Checkpoint, digestOf, type Service, type Session } from './pbft-state.ts';

export const EMPTY_SERVICE: Service = { seq: 0, chain: 0, registers: [], sessions: [] };
export const FIRST_CHECKPOINT: Checkpoint = { service: EMPTY_SERVICE, digest: 0, signers: [] };

const OK: Response = { status: 'ok' };

/** Executes the next request in order. The null request only advances the sequence number and the digest. */
export function execute(service: Service, request: Request | null): Service {
  const seq = service.seq + 1;
  const chain = mix(service.chain, digestOf(request));
  const { registers, sessions } = service;
  if (request === null || isExecuted(service, request)) return { seq, chain, registers, sessions };
  const { client, number, command } = request;
  const response = responseTo(registers, command);
  return {
    seq,
    chain,
    registers:
      response.status === 'ok' && command.kind !== 'read'
        ? withItem(registers, command.key ?? 0, command.value ?? null, null)
        : registers,
    sessions: withSession(sessions, { client, number, response }),
  };
}

export function sessionOf({ sessions }: Service, client: number): Session | undefined {
  return sessions.find((each) => each.client === client);
}

/** Whether this request of the client, or a later one, has been executed. */
export function isExecuted(service: Service, { client, number }: Request): boolean {
  const session = sessionOf(service, client);
  return session !== undefined && session.number >= number;
}

function responseTo(registers: Service['registers'], { kind, key = 0, expected = null }: Command): Response {
  const current = registers[key] ?? null;
  if (kind === 'read') return { status: 'ok', value: current };
  if (kind === 'write') return OK;
  if (kind !== 'cas') return { status: 'failed', reason: `unsupported command: ${kind}` };
  return current === expected ? OK : { status: 'failed', reason: `the current value is ${current}` };
}

function withSession(sessions: readonly Session[], session: Session): readonly Session[] {
  const index = sessions.findIndex(({ client }) => client === session.client);
  return index === -1 ? [...sessions, session] : sessions.with(index, session);
}

export function digestOfService({ seq, chain, registers, sessions }: Service): number {
  let digest = mix(seq, chain);
  for (const value of registers) digest = mix(digest, value ?? -1);
  for (const { client, number } of sessions) digest = mix(mix(digest, client), number);
  return digest;
}

/** A 32-bit mixing function based on the MurmurHash3 finalizer. */
function mix(digest: number, value: number): number {
  let mixed = Math.imul(digest ^ (value | 0), 0x85ebca6b) ^ Math.floor(value / 2 ** 32);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) + 0x9e3779b9;
  return (mixed ^ (mixed >>> 16)) >>> 0;
}
