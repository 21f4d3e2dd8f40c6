/**
 * Two wrapping 8-bit counters that search for a solution of ax + by = c modulo 256. Stateright uses this model to test
 * its checkers (src/checker/bfs.rs and dfs.rs). It has 256 x 256 states for any equation.
 */
import { type DeclaredValues, integer } from '../../protocols/settings.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { defineModel } from './model-definition.ts';

const MODULUS = 256;
const LARGEST = MODULUS - 1;

const SETTINGS = {
  a: integer('a', 2, [0, LARGEST])('is the coefficient of x'),
  b: integer('b', 4, [0, LARGEST])('is the coefficient of y'),
  c: integer('c', 7, [0, LARGEST])('is the target value of ax + by'),
};

export const linearEquationModel = defineModel({
  name: 'linear_equation',
  title: 'A linear equation modulo 256',
  description: 'Two counters that search for a solution of ax + by = c modulo 256 (Stateright, tests of its checkers).',
  settings: SETTINGS,
  build,
});

const INCREASE_X = 0;
const INCREASE_Y = 1;

function build({ a, b, c }: DeclaredValues<typeof SETTINGS>): TransitionSystem {
  return {
    width: 2,
    initial: (into) => into.keepState(new Int32Array(2)),
    expand: (words, at, into) => {
      for (let counter = INCREASE_X; counter <= INCREASE_Y; counter++)
        into.keepWith(words, at, counter, ((words[at + counter] as number) + 1) % MODULUS, counter);
    },
    properties: [
      {
        kind: 'sometimes',
        name: 'solvable',
        statement: `${a}x + ${b}y = ${c} modulo ${MODULUS} has a solution.`,
        source: 'Stateright, LinearEquation',
        reached: (words, at) => (a * (words[at] as number) + b * (words[at + 1] as number)) % MODULUS === c,
      },
    ],
    describeState: (words, at) => ({ x: words[at], y: words[at + 1] }),
    describeAction: (_words, _at, action) => ({ text: action === INCREASE_X ? 'increase x' : 'increase y' }),
  };
}
