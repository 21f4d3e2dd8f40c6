import { expect, test } from 'vitest';
import { simulationRequestFrom } from './request.ts';
import { simulationRequestSchema } from './schema.ts';

test('an empty network and workload equal the defaults', () => {
  const input = { protocol: 'raft', nodes: 3 };
  const explicit = simulationRequestSchema.parse({ ...input, network: {}, workload: {} });
  expect(simulationRequestFrom(explicit)).toEqual(simulationRequestFrom(simulationRequestSchema.parse(input)));
});
