/**
 * Asks for the Redis Cluster slot of each key, some of which have hash tags. The key computes CRC-16/XMODEM bit by bit
 * and extracts tags as the cluster specification describes.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const hashSlots: Family = { name: 'hash-slots', unit: 'keys', sizeMin: 1, sizeMax: 200, generate };

const SLOTS = 16_384;
const SHAPES = [
  (user: string, suffix: string) => `${user}:${suffix}`,
  (user: string, suffix: string) => `{${user}}:${suffix}`,
  (user: string, suffix: string) => `{}${user}:${suffix}`,
  (user: string, suffix: string) => `${suffix}{{${user}}}`,
  (user: string, suffix: string) => `${suffix}{${user}}{x}`,
] as const;

function generate(size: number, rng: Prng): Instance {
  const keys = [
    ...new Set(
      upTo(size).map((index) =>
        pick(SHAPES, rng)(`user${1000 + rng.nextInt(9000)}`, `${pick(['cart', 'orders', 'session'], rng)}${index}`),
      ),
    ),
  ];
  return {
    question: `Give slots, a map from each of these keys to its hash slot in Redis Cluster:\n${keys.map((key) => JSON.stringify(key)).join('\n')}`,
    answer: { slots: Object.fromEntries(keys.map((key) => [key, slotOf(key)])) },
    grading: { slots: { map: 'exact' } },
    calls: [
      {
        tool: 'plan_partitions',
        input: { algorithm: 'redis', keys },
        finds: { slots: Object.fromEntries(keys.map((key, index) => [key, `lookups[${index}].slot`])) },
      },
    ],
  };
}

function slotOf(key: string): number {
  const open = key.indexOf('{');
  const close = open === -1 ? -1 : key.indexOf('}', open + 1);
  const hashed = close > open + 1 ? key.slice(open + 1, close) : key;
  let crc = 0;
  for (const byte of new TextEncoder().encode(hashed)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = ((crc << 1) ^ ((crc & 0x8000) === 0 ? 0 : 0x1021)) & 0xffff;
  }
  return crc % SLOTS;
}
