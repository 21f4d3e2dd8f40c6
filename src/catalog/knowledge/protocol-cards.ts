/** The protocols that tools can recommend. */

import type { ProtocolCard } from './entries.ts';
import { PROTOCOL_CARDS, type ProtocolCards, type ProtocolId } from './knowledge.generated.ts';

/** Looks up a card; consensus protocols have the extended `ConsensusCard`. A misspelled id is a compile error. */
export function protocolCard<Id extends ProtocolId>(id: Id): ProtocolCards[Id] {
  return PROTOCOL_CARDS[id];
}

/** Returns all cards in file order. */
export function protocolCards(): readonly ProtocolCard[] {
  return Object.values(PROTOCOL_CARDS);
}
