import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject } from '../../../sweeps/testdata/project.ts';
import { findChanged, inputsAsOf } from '../../inputs/traced-files.ts';
import { UsedFiles } from './used-files.ts';

test('a process that examines its working directory does not depend on the files in it', () => {
  const project = createProject();
  const used = new UsedFiles(createProject({ used: `${project}/.\0` }), () => false);
  const inputs = inputsAsOf(used.list(), Infinity);
  writeFileSync(join(project, 'result.json'), '');
  expect(findChanged(inputs)).toBeUndefined();
});
