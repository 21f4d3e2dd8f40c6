import { expect, test } from 'vitest';
import { PROTOCOLS } from '../../../src/engines/protocols/catalog.ts';
import { EXPLORATIONS } from './explorations.generated.ts';
import { explore } from './explore.ts';

const WITH_SMALL_CLUSTER = PROTOCOLS.flatMap(({ card = '', smallCluster, ...rest }) =>
  smallCluster === undefined ? [] : [{ ...rest, card, smallCluster }],
);

test('every protocol with a small cluster has a generated result', () => {
  expect(Object.keys(EXPLORATIONS).sort()).toEqual(WITH_SMALL_CLUSTER.map(({ card }) => card).sort());
});

test.each(WITH_SMALL_CLUSTER)('the generated result for $name matches a fresh model check', (definition) => {
  const fresh = explore(definition, definition.smallCluster);
  expect(EXPLORATIONS[definition.card]).toEqual(fresh);
  expect(fresh).toMatchObject({ isExhaustive: true, broken: [] });
});
