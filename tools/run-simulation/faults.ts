/**
 * Faults as a user gives them, a flat object with a kind, to the simulator's faults.
 */

import type { Fault, NodeSelector } from '../../src/engines/protocols/kit/fault.ts';
import { camelCased } from '../../src/kernel/camel-cased.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { SimulationToolRequest } from './schema.ts';

type GivenFault = NonNullable<SimulationToolRequest['faults']>[number];

const ROLES = ['leader', 'follower', 'minority', 'other-minority'] as const;

/** `names` are the cluster's nodes, in order of their index. */
export function faultFrom(given: GivenFault, path: string, names: readonly string[]): Fault {
  const { atMs, untilMs, ...fault } = camelCased(given);
  const span = { atMs, ...defined({ untilMs }) };
  const { delayMs, lossProbability, duplicationProbability, reorderingProbability } = fault;
  if (given.kind === 'link') {
    return { kind: 'link', ...span, lossProbability, duplicationProbability, reorderingProbability, delayMs };
  }
  const nodes = selectorsFrom(given.nodes ?? failNoNodes(given.kind, path), `${path}.nodes`, names);
  switch (given.kind) {
    case 'partition': {
      const { direction, flapPeriodMs } = fault;
      const from = given.from && selectorsFrom(given.from, `${path}.from`, names);
      return { kind: 'partition', ...span, nodes, direction, ...defined({ from, flapPeriodMs }) };
    }
    case 'crash':
      return { kind: 'crash', ...span, nodes, losesDisk: fault.losesDisk, tornWrite: fault.tornWrite };
    case 'pause':
      return { kind: 'pause', ...span, nodes };
    case 'slow':
    case 'slow-disk':
      return { kind: given.kind, ...span, nodes, delayMs };
    case 'clock':
      return { kind: 'clock', ...span, nodes, rate: fault.clockRate, jumpMs: fault.jumpMs };
    case 'command':
      return { kind: 'command', ...span, nodes, command: commandFrom(given, path, names) };
  }
}

function commandFrom(given: GivenFault, path: string, names: readonly string[]) {
  const kind = given.command ?? failNoCommand(path);
  const nodes = given.command_nodes?.map((name, index) => indexOf(name, `${path}.command_nodes[${index}]`, names));
  return { kind, ...(nodes === undefined ? {} : { nodes }) };
}

function selectorsFrom(given: readonly string[], path: string, names: readonly string[]): NodeSelector[] {
  return given.map((name, index) => ROLES.find((role) => role === name) ?? indexOf(name, `${path}[${index}]`, names));
}

function indexOf(name: string, path: string, names: readonly string[]): number {
  const index = names.indexOf(name);
  if (index !== -1) return index;
  return fail('input/invalid', {
    message: 'the cluster has no such node',
    path,
    received: renderReceived(name),
    expected: `one of ${[...names, ...ROLES].join(', ')}`,
    nextStep: `Give e.g. "nodes":["${names[0]}"].`,
  });
}

function failNoNodes(kind: string, path: string): never {
  return fail('input/missing', {
    message: `a fault of kind ${kind} must name the nodes it affects`,
    path: `${path}.nodes`,
    expected: 'names of nodes or roles',
    nextStep: `Give e.g. {"kind":"${kind}","at_ms":1000,"until_ms":3000,"nodes":["leader"]}.`,
  });
}

function failNoCommand(path: string): never {
  return fail('input/missing', {
    message: 'a fault of kind command must name the command',
    path: `${path}.command`,
    expected: 'an administrative command of the protocol',
    nextStep:
      'Give e.g. {"kind":"command","at_ms":1000,"nodes":["leader"],"command":"transfer","command_nodes":["n2"]}.',
  });
}
