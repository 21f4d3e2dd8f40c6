/** Tells the test file of a service from those of nodes and servers. */

const FIELDS = ['service', 'actions', 'postgres', 'mysql', 'stubs', 'never', 'finally'];

export function describesService(document: unknown): boolean {
  return typeof document === 'object' && document !== null && FIELDS.some((field) => field in document);
}
