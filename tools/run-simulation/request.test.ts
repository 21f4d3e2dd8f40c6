import { expect, test } from 'vitest';
import { simulationRequestFrom } from './request.ts';
import { simulationRequestSchema } from './schema.ts';

test('an empty network and workload are those that nobody described', () => {
  const asked = { protocol: 'raft', nodes: 3 };
  const described = simulationRequestSchema.parse({ ...asked, network: {}, workload: {} });
  expect(simulationRequestFrom(described)).toEqual(simulationRequestFrom(simulationRequestSchema.parse(asked)));
});
