/** Tells a test file of Maelstrom nodes from one of servers. */

/** A file of servers has a `server` or a `client`, at the top or in a role. */
export function describesNodes(document: unknown): boolean {
  const fieldsOf = (value: unknown): object => (typeof value === 'object' && value !== null ? value : {});
  const top = fieldsOf(document);
  const parts = [top, ...Object.values(fieldsOf('roles' in top ? top.roles : undefined)).map(fieldsOf)];
  const has = (field: string): boolean => parts.some((part) => field in part);
  return !has('server') && (has('program') || ('roles' in top && !has('client')));
}
