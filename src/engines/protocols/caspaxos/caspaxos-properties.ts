/** Properties of CASPaxos. Linearizability is checked separately, on the client history. */
import { type ClusterView, checkedOnSteps, type Property } from '../property.ts';
import type { CasState } from './caspaxos-state.ts';

export const caspaxosProperties = (): readonly Property<CasState>[] => [
  {
    kind: 'always',
    name: 'one state a ballot',
    statement: 'Two nodes that accepted a key in the same ballot accepted the same state.',
    holds: ({ states }: ClusterView<CasState>) => {
      const acceptedStates = new Map<string, string>();
      for (const { registers, self } of states)
        for (const [key, register] of registers.entries()) {
          if (register === null || register.accepted === 0) continue;
          const label = `key ${key} in ballot ${register.accepted}`;
          const text = JSON.stringify(register.cell);
          if ((acceptedStates.get(label) ?? text) !== text)
            return `n${self + 1} accepted a conflicting state for ${label}`;
          acceptedStates.set(label, text);
        }
      return undefined;
    },
  },
  {
    kind: 'always',
    name: 'promises are kept',
    statement: "A running node's promised ballot for a key never decreases.",
    ...checkedOnSteps<CasState>((node, before, after) => {
      const key = before.registers.findIndex(
        (register, at) => (register?.promised ?? 0) > (after.registers[at]?.promised ?? 0),
      );
      return key === -1 ? undefined : `n${node + 1} lowered its promised ballot for key ${key}`;
    }),
  },
  {
    kind: 'sometimes',
    name: 'a state is accepted',
    statement: 'Some node accepts a state.',
    reached: ({ states }) =>
      states.some(({ registers }) => registers.some((register) => (register?.accepted ?? 0) > 0)),
  },
  {
    kind: 'eventually',
    name: 'changes end',
    statement: 'No running node has a change in progress.',
    holds: ({ states, up }) => {
      const busy = states.find(({ changes }, node) => up[node] === true && changes.length > 0);
      return busy === undefined
        ? undefined
        : `n${busy.self + 1} has not completed its change to key ${busy.changes[0]?.key}`;
    },
  },
];
