/** Adds the catalog's knowledge of a product to a participant, because the engine classifies only by words. */
import { ALL_PRODUCTS } from '../../src/catalog/products/products.ts';
import { type Participant, participantOf } from '../../src/engines/transactions/participant.ts';
import { slugify } from '../../src/kernel/slugify.ts';

const SQL_COMPATIBLE_NAMES = Object.entries(ALL_PRODUCTS).flatMap(([id, { isSqlCompatible, aliases = [] }]) =>
  isSqlCompatible ? [id, ...aliases] : [],
);

export function resolveParticipant(name: string, fields?: Parameters<typeof participantOf>[1]): Participant {
  const participant = participantOf(name, fields);
  const { system = '' } = participant;
  const isCompatible = SQL_COMPATIBLE_NAMES.some((each) => `-${slugify(system)}-`.includes(`-${each}-`));
  return isCompatible ? participantOf(name, { ...fields, system: `${system} sql compatible` }) : participant;
}
