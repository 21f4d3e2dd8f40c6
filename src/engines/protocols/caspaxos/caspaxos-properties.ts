/**
 * What CASPaxos claims beside linearizability, which is judged on what clients saw.
 */
import { type ClusterView, judgedOnSteps, type Property } from '../property.ts';
import type { CasState } from './caspaxos-state.ts';

export const caspaxosProperties = (): readonly Property<CasState>[] => [
  {
    kind: 'always',
    name: 'one state a ballot',
    statement: 'Two nodes that accepted a key in the same ballot accepted the same state.',
    holds: ({ states }: ClusterView<CasState>) => {
      const known = new Map<string, string>();
      for (const { registers, self } of states)
        for (const [key, register] of registers.entries()) {
          if (register === null || register.accepted === 0) continue;
          const where = `key ${key} in ballot ${register.accepted}`;
          const text = JSON.stringify(register.cell);
          if ((known.get(where) ?? text) !== text) return `n${self + 1} accepted another state of ${where}`;
          known.set(where, text);
        }
      return undefined;
    },
  },
  {
    kind: 'always',
    name: 'promises are kept',
    statement: 'While a node runs, what it has promised for a key never becomes smaller.',
    ...judgedOnSteps<CasState>((node, before, after) => {
      const key = before.registers.findIndex(
        (register, at) => (register?.promised ?? 0) > (after.registers[at]?.promised ?? 0),
      );
      return key === -1 ? undefined : `n${node + 1} went back on its promise for key ${key}`;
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
    statement: 'No node that is up has a change under way.',
    holds: ({ states, up }) => {
      const busy = states.find(({ changes }, node) => up[node] === true && changes.length > 0);
      return busy === undefined ? undefined : `n${busy.self + 1} still changes key ${busy.changes[0]?.key}`;
    },
  },
];
