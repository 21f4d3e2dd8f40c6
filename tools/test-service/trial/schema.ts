/** The field `trial` of the result of `test_service`. */
import * as z from 'zod';

export const trialSchema = z.object({
  ready: z.boolean().describe('Whether the service can be scanned.'),
  corrections: z.array(z.string()).describe('The changes to the test file, with their reasons.'),
  output: z.string().optional().describe("The service's own error."),
  file: z.string().describe('The text of the test file.'),
});

export type TrialDetails = z.output<typeof trialSchema>;
