/**
 * A design in TLA+, which goes from `solve_problem` and `prepare_handoff` to `check_specification`.
 */
import * as z from 'zod';

export const startingSpecificationSchema = z
  .strictObject({
    specification: z.string().describe('The TLA+ module.'),
    invariants: z.array(z.string()).describe('What holds in every state.'),
    properties: z.array(z.string()).describe('What holds of every behaviour.'),
    check_deadlock: z.boolean().describe('False: behaviours may end.'),
  })
  .describe('The heart of the design in TLA+, as arguments of check_specification.');
export type StartingSpecification = z.output<typeof startingSpecificationSchema>;
