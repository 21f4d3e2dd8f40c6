/** Maelstrom nodes as real processes. */
import { CLUSTER_ARGUMENTS, type TestMode } from '../../../testing/test-mode.ts';

export const NODE_MODE: TestMode = {
  subject: 'real nodes',
  describes: describesNodes,
  arguments: [...CLUSTER_ARGUMENTS, 'program', 'skip_faults', 'majority_for'],
  whyUnused: 'the test has no Maelstrom nodes',
};

/** A file of servers has a `server` or a `client`, at the top or in a role. */
function describesNodes(top: object): boolean {
  const fieldsOf = (value: unknown): object => (typeof value === 'object' && value !== null ? value : {});
  const parts = [top, ...Object.values(fieldsOf('roles' in top ? top.roles : undefined)).map(fieldsOf)];
  const has = (field: string): boolean => parts.some((part) => field in part);
  return !has('server') && (has('program') || ('roles' in top && !has('client')));
}
