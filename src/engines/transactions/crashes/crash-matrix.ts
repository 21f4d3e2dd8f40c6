/**
 * The outcome of a transaction under each single fault: every participant and the coordinator crash after every message
 * that concerns them; every message is lost, duplicated, or delayed until the end; and every participant that may
 * refuse does. Each case is a run of the protocol itself; cases with the same outcome share a row.
 *
 * The faults hit a transaction that would commit, and the compensation of one that is refused. Each run has one fault;
 * two at once may have other effects. Cost: for n participants some 30n runs of 4n messages.
 */
import { defined } from '../../../kernel/defined.ts';
import type { NodeIndex } from '../../../kernel/units.ts';
import type { InFlight } from '../../protocols/scripted-cluster.ts';
import { type Fault, type FaultRun, messagesOf, runFault } from './fault-run.ts';
import { type AnySubject, coordinatorOf, type Ending } from './subject.ts';

export type Outcome = Ending | 'blocked' | 'inconsistent';

export interface MatrixRow {
  readonly fault: Fault['kind'];
  /** The node that crashes, is cut off or refuses; absent for faults of messages. */
  readonly who?: 'coordinator' | 'participant';
  /** `payment: after prepare → stock`, one for each run; the coordinator is not named. */
  readonly at: readonly string[];
  readonly outcome: Outcome;
  /** How it ended after the repair; absent if it never did. */
  readonly ending?: Ending;
  /** Participants that held locks or reservations during the outage. */
  readonly inDoubt: readonly string[];
  /** Longest time from the fault to the end of the transaction. */
  readonly openMs: number;
  /** Name of the protocol's property that was broken. */
  readonly broken?: string;
}

/** The worst outcomes come first. */
export function crashMatrix(subject: AnySubject, faultKinds: readonly Fault['kind'][]): MatrixRow[] {
  const rows = new Map<string, MatrixRow>();
  for (const { fault, at } of casesOf(subject)) {
    if (!faultKinds.includes(fault.kind)) continue;
    const row = rowOf(subject, fault, at, runFault(subject, fault));
    const key = JSON.stringify([row.fault, row.who, row.outcome, row.ending, row.broken]);
    const known = rows.get(key);
    rows.set(key, known === undefined ? row : merged(known, row));
  }
  const badness = ({ outcome }: MatrixRow): number => ['blocked', 'inconsistent'].indexOf(outcome);
  return [...rows.values()].sort((a, b) => badness(b) - badness(a));
}

interface Case {
  readonly fault: Fault;
  readonly at: string;
}

function casesOf(subject: AnySubject): Case[] {
  const refusals = subject.mayRefuse.map((node): Case => {
    return { fault: { kind: 'refusal', after: 0, refusedBy: node }, at: nameOf(subject, node) };
  });
  const turned = subject.mayRefuse.findLast((node) => wayBack(subject, node) !== -1);
  return [
    ...refusals,
    ...faultsFrom(subject, 0),
    ...(turned === undefined ? [] : faultsFrom(subject, wayBack(subject, turned), turned)),
  ];
}

/** The number of messages before the first compensating one. */
function wayBack(subject: AnySubject, refusedBy: NodeIndex): number {
  return messagesOf(subject, refusedBy).findIndex(({ message }) => subject.isBackward(message));
}

function faultsFrom(subject: AnySubject, start: number, refusedBy?: NodeIndex): Case[] {
  const messages = messagesOf(subject, refusedBy);
  const nodes = Array.from({ length: coordinatorOf(subject) + 1 }, (_, node) => node);
  const refusal = refusedBy === undefined ? {} : { refusedBy };
  return messages.flatMap((message, after) => {
    if (after < start) return [];
    const before = messages[after - 1];
    const moment = before === undefined ? 'at the start' : `after ${labelOf(subject, before)}`;
    const struck = nodes.filter((node) => after === start || before?.from === node || before?.to === node);
    return [
      ...struck.flatMap((node) =>
        (['crash', 'partition'] as const).map((kind) => {
          const who = node === coordinatorOf(subject) ? '' : `${nameOf(subject, node)}: `;
          return { fault: { kind, node, after, ...refusal }, at: who + moment };
        }),
      ),
      ...(['loss', 'duplicate', 'delay'] as const).map((kind) => {
        return { fault: { kind, after, ...refusal }, at: labelOf(subject, message) };
      }),
    ];
  });
}

/** `prepare → payment`, `vote yes ← payment`: the coordinator is on the left. */
function labelOf(subject: AnySubject, { from, to, message }: InFlight<unknown>): string {
  const text = subject.protocol.describe.message(message).replace(/ \w\d+\.\d+\S*$/, '');
  return from === coordinatorOf(subject) ? `${text} → ${nameOf(subject, to)}` : `${text} ← ${nameOf(subject, from)}`;
}

function nameOf({ participants }: AnySubject, node: NodeIndex): string {
  return participants[node] ?? `participant ${node + 1}`;
}

function rowOf(subject: AnySubject, fault: Fault, at: string, run: FaultRun): MatrixRow {
  const { ending, broken, inDoubt, openMs } = run;
  const { kind, node = fault.refusedBy } = fault;
  const isBlocked = inDoubt.length > 0 || ending === undefined;
  const isAboutNode = kind === 'crash' || kind === 'partition' || kind === 'refusal';
  return {
    fault: kind,
    ...(isAboutNode ? { who: node === coordinatorOf(subject) ? 'coordinator' : 'participant' } : {}),
    at: [at],
    outcome: broken === undefined ? (isBlocked ? 'blocked' : ending) : 'inconsistent',
    ...defined({ ending }),
    inDoubt: inDoubt.map((each) => nameOf(subject, each)),
    openMs,
    ...defined({ broken }),
  };
}

function merged(known: MatrixRow, row: MatrixRow): MatrixRow {
  return {
    ...known,
    at: [...known.at, ...row.at],
    inDoubt: [...new Set([...known.inDoubt, ...row.inDoubt])],
    openMs: Math.max(known.openMs, row.openMs),
  };
}
