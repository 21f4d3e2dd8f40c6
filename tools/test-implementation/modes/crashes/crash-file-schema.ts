/** The schema of a test file with a plain command and a recovery check. */
import * as z from 'zod';
import { testFileSchema } from '../servers/test-file-schema.ts';

const command = testFileSchema.shape.client.unwrap();

export const crashFileSchema = z.strictObject({
  ...testFileSchema.pick({
    $schema: true,
    description: true,
    requires: true,
    path: true,
    settings: true,
    env: true,
    version: true,
    seconds: true,
    timeouts: true,
    disk_model: true,
    crash_states: true,
  }).shape,
  init: command.optional().describe('Prepares {folder}. Its files count as durable.'),
  command: command.describe('Changes the files in {folder}, and prints a line for each change that is durable.'),
  recover: command.describe(
    'Exits with 0 if {folder} is valid after a crash. Its input is the output up to the crash.',
  ),
});
