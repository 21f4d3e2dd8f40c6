import { expect, test } from 'vitest';
import { serviceFileSchema } from './service-file-schema.ts';
import { storeSpecsOf } from './store-specs.ts';

test.each([
  ['file', { file: 'file/' }],
  ['./file', { file: './file/' }],
  ['absent', { command: 'absent' }],
  ['../test-implementation', { command: '../test-implementation' }],
])('the schema %s is a folder only if the project has it', (postgres, schema) => {
  const file = serviceFileSchema.parse({ postgres, actions: [{ run: 'true' }] });
  expect(storeSpecsOf(file, `${import.meta.dirname}/..`, false).postgres?.schema).toEqual(schema);
});
