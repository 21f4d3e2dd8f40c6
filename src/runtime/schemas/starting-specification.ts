/** A design in TLA+, produced by `solve_problem` and `prepare_handoff` as input for `check_specification`. */
import * as z from 'zod';

export const startingSpecificationSchema = z
  .strictObject({
    specification: z.string().describe('The TLA+ module.'),
    invariants: z.array(z.string()).describe('Invariants that hold in every state.'),
    properties: z.array(z.string()).describe('Temporal properties that hold for every behavior.'),
    check_deadlock: z.boolean().describe('False if behaviors may terminate.'),
  })
  .describe('The core of the design in TLA+, as arguments for check_specification.');
export type StartingSpecification = z.output<typeof startingSpecificationSchema>;
