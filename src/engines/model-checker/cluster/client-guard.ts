/**
 * A vacuity guard for every protocol: some reachable state has an acknowledged client operation.
 */
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { ActorProperty } from '../actors/actor-model.ts';
import { type ClusterEnvironment, completedRequestsOf } from './cluster-environment.ts';
import type { ClusterRequest } from './cluster-request.ts';
import type { NodeCell } from './node-step.ts';

export const CLIENT_GUARD = 'a client operation is acknowledged';

/** Empty without operations. If the clients write, only an acknowledged write counts. */
export function clientGuard(
  { workload }: AnyDefinition,
  { operations }: ClusterRequest,
): ActorProperty<NodeCell, unknown, ClusterEnvironment>[] {
  const commands = operations.flat();
  if (commands.length === 0) return [];
  const isReadOnly = !commands.some((command) => workload.isWrite(command));
  return [
    {
      kind: 'sometimes',
      name: CLIENT_GUARD,
      statement: 'A client receives a successful response.',
      reached: ({ environment }) =>
        completedRequestsOf(environment, operations).some(
          ({ request, response }) => response.status === 'ok' && (isReadOnly || workload.isWrite(request.command)),
        ),
    },
  ];
}
