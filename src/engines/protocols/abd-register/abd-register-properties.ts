/**
 * Properties of ABD tags. Atomicity itself is checked on the client history (linearizability). These properties are the
 * lemmas of its proof, so they fail earlier and closer to the cause.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { checkedOnChanges, checkedOnSteps, firstViolation, type Property, type ViolationMessage } from '../property.ts';
import {
  type AbdConfig,
  type AbdState,
  type Cell,
  compareTags,
  describeCell,
  type Registers,
  type Session,
} from './abd-register-state.ts';

const SOURCE = 'attiya1995';
const NONE: Registers = [];

export function abdProperties(config: AbdConfig): readonly Property<AbdState>[] {
  return [
    {
      kind: 'always',
      name: 'unique tags',
      statement: 'No two servers store different values with the same tag for a key.',
      source: SOURCE,
      holds: ({ states }) =>
        firstViolation(states, (state) => checkUniqueTags(state.self, NONE, registersOf(state), states, state.self)),
      monitor: () => ({
        changed: (node, before, after, { states }) =>
          after.role === 'server'
            ? checkUniqueTags(node, registersOf(before), after.registers, states, config.servers)
            : undefined,
      }),
    },
    {
      kind: 'always',
      name: 'tags never decrease',
      statement: "A running server's tag for a key never decreases.",
      source: SOURCE,
      ...checkedOnSteps((node, before, after) => checkMonotonicTags(node, registersOf(before), registersOf(after))),
    },
    {
      kind: 'always',
      name: 'stored by a quorum',
      statement: 'Every value returned to a client, or a value with a larger tag, is stored on a majority.',
      source: SOURCE,
      ...checkedOnChanges(
        () =>
          (_, before, after, { states }) =>
            checkStoredByQuorum(config, sessionsOf(after), sessionsOf(before), states),
      ),
    },
    {
      kind: 'sometimes',
      name: 'a value is read',
      statement: 'A read returns a written value.',
      reached: ({ states }) =>
        states.some((state) =>
          sessionsOf(state).some(({ phase, value, cell }) => phase === 'done' && value === null && cell !== null),
        ),
    },
    {
      kind: 'eventually',
      name: 'operations end',
      statement: 'No gateway is still waiting for a quorum.',
      holds: ({ states, up }) => checkNoPendingRequests(states, up),
    },
  ];
}

/** Compares the changed keys of `node` with the servers below index `end`. */
function checkUniqueTags(
  node: NodeIndex,
  before: Registers,
  after: Registers,
  states: readonly AbdState[],
  end: number,
): ViolationMessage {
  for (let key = 0; key < after.length; key++) {
    const cell = after[key] ?? null;
    if (cell === null || cell === before[key]) continue;
    for (let other = 0; other < end; other++) {
      const otherCell = registersOf(states[other])[key] ?? null;
      if (otherCell !== null && otherCell.value !== cell.value && compareTags(otherCell, cell) === 0)
        return `n${other + 1} and n${node + 1} store key ${key} as ${describeCell(otherCell)} and ${describeCell(cell)}, respectively`;
    }
  }
  return undefined;
}

function checkMonotonicTags(node: NodeIndex, before: Registers, after: Registers): ViolationMessage {
  for (let key = 0; key < before.length; key++) {
    const previous = before[key] ?? null;
    const current = after[key] ?? null;
    if (current !== previous && compareTags(current, previous) < 0)
      return `n${node + 1} held key ${key} as ${describeCell(previous)} and now holds it as ${describeCell(current)}`;
  }
  return undefined;
}

/** Checks the sessions that completed since `before`. Reads without write-back are exempt. */
function checkStoredByQuorum(
  config: AbdConfig,
  sessions: readonly Session[],
  before: readonly Session[],
  states: readonly AbdState[],
): ViolationMessage {
  for (const session of sessions) {
    if (session.phase !== 'done' || before.includes(session)) continue;
    if (session.value === null && !config.writesBack) continue;
    const holders = countHolders(config, session.key, session.cell, states);
    const majority = Math.floor(config.servers / 2) + 1;
    if (holders < majority)
      return `the request of client ${session.client} completed with key ${session.key} = ${describeCell(session.cell)}, but only ${holders} of ${config.servers} servers store that value`;
  }
  return undefined;
}

function countHolders(config: AbdConfig, key: number, cell: Cell | null, states: readonly AbdState[]): number {
  let count = 0;
  for (let node = 0; node < config.servers; node++)
    if (compareTags(registersOf(states[node])[key] ?? null, cell) >= 0) count += 1;
  return count;
}

function checkNoPendingRequests(states: readonly AbdState[], up: readonly boolean[]): ViolationMessage {
  for (const state of states) {
    const open = sessionsOf(state).find(({ phase }) => phase !== 'done');
    if (open !== undefined && up[state.self] === true)
      return `g${state.self - state.config.servers + 1} has not completed request ${open.number} of client ${open.client}: ${open.heard.length} of ${state.config.quorum} required replies received`;
  }
  return undefined;
}

function registersOf(state: AbdState | undefined): Registers {
  return state?.role === 'server' ? state.registers : NONE;
}

function sessionsOf(state: AbdState | undefined): readonly Session[] {
  return state?.role === 'gateway' ? state.sessions : [];
}
