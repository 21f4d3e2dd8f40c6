import { expect, test } from 'vitest';
import { protocolCards } from '../../catalog/knowledge/protocol-cards.ts';
import { PROTOCOLS } from './catalog.ts';

test.each(PROTOCOLS.flatMap(({ name, card }) => (card === undefined ? [] : [[name, card] as const])))(
  '%s refers to an existing card in the knowledge base',
  (_, card) => {
    expect(protocolCards().map(({ id }) => id)).toContain(card);
  },
);

test('protocol names are unique', () => {
  expect(new Set(PROTOCOLS.map(({ name }) => name)).size).toBe(PROTOCOLS.length);
});
