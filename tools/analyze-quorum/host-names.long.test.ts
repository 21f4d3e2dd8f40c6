/** Compares the answer for host names with those for every choice of nodes, for each product. */
import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { outcomeOf } = toolCaller<QuorumReport>('analyze_quorum');

const NODES = 6;
const IDS = Array.from({ length: NODES }, (_, at) => `n${at + 1}`);
const CHOICES = [IDS.map((id) => [id]), IDS.flatMap((id, at) => IDS.slice(at + 1).map((other) => [id, other]))];
const HOSTS = ['ip-10-0-1-23', 'store101.example.com:7000'];

/** Undefined for a refusal. */
async function answerFor(system: string, down: readonly string[]): Promise<string | undefined> {
  const outcome = await outcomeOf({ system, node_count: NODES, down, response_format: 'brief' });
  if (!outcome.ok) return undefined;
  const { verdict, now } = outcome.value as QuorumReport;
  return JSON.stringify([verdict, { ...now, down: undefined }]);
}

test.for(productsWith('replication').map(({ id }) => id))('%s answers only if all choices agree', async (system) => {
  for (const [index, choices] of CHOICES.entries()) {
    const answers = new Set(await Promise.all(choices.map((down) => answerFor(system, down))));
    expect(await answerFor(system, HOSTS.slice(0, index + 1))).toBe(answers.size === 1 ? [...answers][0] : undefined);
  }
});
