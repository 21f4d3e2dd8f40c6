/** The keys that the roles of Maelstrom nodes and of servers have in common. */

import * as z from 'zod';
import { NODES_MAX } from '../../testing/schema.ts';

export const roleFields = {
  count: z.int().min(1).max(NODES_MAX).default(1).describe('The number of nodes, including spare ones.'),
  spare: z.int().min(0).max(NODES_MAX).default(0).describe('The last nodes, which wait for a start fault or step.'),
  clients: z.boolean().default(true).describe('false for no final read, and no request that names no receiver.'),
  faults: z.boolean().default(true).describe('false to spare the role from faults that name no target.'),
};

export type RoleFields = z.output<z.ZodObject<typeof roleFields>>;
