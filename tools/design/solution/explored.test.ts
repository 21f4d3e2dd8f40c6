import { expect, test } from 'vitest';
import { PROTOCOLS } from '../../../src/engines/protocols/catalogue.ts';
import { EXPLORATIONS } from './explorations.generated.ts';
import { explore } from './explored.ts';

const SMALL = PROTOCOLS.flatMap(({ card = '', smallCluster, ...rest }) =>
  smallCluster === undefined ? [] : [{ ...rest, card, smallCluster }],
);

test('every small cluster was explored', () => {
  expect(Object.keys(EXPLORATIONS).sort()).toEqual(SMALL.map(({ card }) => card).sort());
});

test.each(SMALL)('what answers say of $name is what exploring it gives', (definition) => {
  const again = explore(definition, definition.smallCluster);
  expect(EXPLORATIONS[definition.card]).toEqual(again);
  expect(again).toMatchObject({ isExhaustive: true, broken: [] });
});
