/** A codec without a server. */
import { MongoProtocol } from '../protocol.ts';

export function createMongoCodec(onUnsupported: (feature: string) => void = () => {}): MongoProtocol {
  return new MongoProtocol({ transactions: new Map(), wallMs: () => 0, onUnsupported, onSent: () => {}, onAnswered: () => {} }, 'proxy:1');
}
