/**
 * Checkpoints of other versions. `testdata/checkpoints-0.1.0.json` holds two that version 0.1.0 wrote, in base64, each
 * with the call that gave it and what 0.1.0 came to when it went on from there.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../src/kernel/budget.ts';
import { createMemoryCheckpointStore } from '../../src/runtime/runs/checkpoint-store.ts';
import { answerCheck } from './handler.ts';
import { type ModelCheckReport, modelCheckRequestSchema } from './schema.ts';

interface StoredCheckpoint {
  readonly call: object;
  readonly continued: object;
  readonly bytes: string;
}

const STORED = JSON.parse(
  readFileSync(new URL('testdata/checkpoints-0.1.0.json', import.meta.url), 'utf8'),
) as readonly StoredCheckpoint[];

const checkpoints = createMemoryCheckpointStore();

function check(input: object): Promise<ModelCheckReport> {
  return answerCheck(
    modelCheckRequestSchema.parse(input),
    {
      budget: stepBudget(1e9),
      progress: () => {},
      elapsedMs: () => 0,
      checkpoints,
      inParts: () => Promise.reject(new Error('one part only')),
    },
    (value) => modelCheckRequestSchema.safeParse(value).data,
  );
}

/** The checkpoint with another text of the same length in its header. */
async function changed({ bytes }: StoredCheckpoint, before: string, after: string): Promise<string> {
  const text = Buffer.from(bytes, 'base64').toString('latin1');
  expect(text).toContain(before);
  return checkpoints.save(Buffer.from(text.replace(before, after), 'latin1'));
}

const STARTED_AGAIN = /stored states differently: the exploration started again/;

describe('a checkpoint of 0.1.0', () => {
  test.each(STORED)('is gone on with: $call', async ({ bytes, continued }) => {
    const id = await checkpoints.save(Buffer.from(bytes, 'base64'));
    const report = await check({ continue: id, max_states: 200_000 });
    expect(report).toMatchObject(continued);
    expect(report.next_steps.join()).not.toMatch(STARTED_AGAIN);
  });

  test('begins anew, and says so, where states have got another form', async () => {
    // Five resource managers take other words than the four whose states are stored.
    const id = await changed(STORED[0]!, '"rms":4', '"rms":5');
    const report = await check({ continue: id, max_states: 200_000 });
    expect(report).toMatchObject({ verdict: 'holds', states: { unique: 8832 } });
    expect(report.next_steps[0]).toMatch(STARTED_AGAIN);
  });
});

test('a checkpoint of a newer format is refused', async () => {
  const id = await changed(STORED[0]!, '"check 1"', '"check 2"');
  await expect(check({ continue: id })).rejects.toMatchObject({
    failure: {
      code: 'model/foreign_checkpoint',
      message: 'the checkpoint was made by a newer version of quorate',
      received: 'format 2',
    },
  });
});
