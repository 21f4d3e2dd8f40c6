/** Every shipped recipe is a valid test file. */

import { expect, test } from 'vitest';
import { SERVERS } from '../../../../src/engines/harness/drivers/servers/driver.ts';
import { WORKLOADS } from '../../../../src/engines/harness/workloads/catalog.ts';
import { recipeNames } from '../../../../src/runtime/processes/servers/test-files.ts';
import { createPrograms } from '../../../../src/runtime/programs/programs.ts';
import { testRequestSchema } from '../../../testing/schema.ts';
import { planOf } from '../../plan.ts';
import { loadTestFile } from './load-test-file.ts';

const programs = createPrograms({ directory: '.', isConfined: false, path: '' });
const load = (store: string) => loadTestFile(testRequestSchema.parse({ store }), { programs });

test.each(recipeNames())('%s', async (store) => {
  expect(planOf(await load(store), WORKLOADS['lin-kv'], SERVERS, 0).command).toHaveProperty(
    'directory',
    expect.stringContaining(store),
  );
});

test('the released name etcd-serializable-reads selects a setting of the etcd recipe', async () => {
  expect((await load('etcd-serializable-reads')).servers?.settings).toMatchObject({ reads: 'serializable' });
});
