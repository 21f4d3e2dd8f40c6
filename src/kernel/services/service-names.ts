/** The names of replicas (`A.orders`) and stores (`orders.postgres`) in a test with several services. */

/** The actor that runs the migration of an upgrade. */
export const MIGRATION = 'migration';
/** The name of the command that creates the schema, in messages and refusals. */
export const MIGRATION_OWNER = 'The migration';

export function replicaName(actor: string, service: string | undefined): string {
  return service === undefined ? actor : `${actor}.${service}`;
}

export function parseReplicaName(name: string): { readonly actor: string; readonly service?: string } {
  const [actor = name, service] = name.split('.');
  return service === undefined ? { actor } : { actor, service };
}

export function storeName(service: string | undefined, kind: string): string {
  return service === undefined ? kind : `${service}.${kind}`;
}

/** `kind` is the key of the store in the test file. */
export function parseStoreName(name: string): { readonly service: string | undefined; readonly kind: string } {
  const [kind = name, service] = name.split('.').reverse();
  return { service, kind };
}

/** The name of a service in a check, where it needs no quotes. */
export function sqlName(service: string): string {
  return service.toLowerCase().replaceAll('-', '_');
}

/** The name of a view of a service's own store, within the schema `quorate`. */
export function viewName(service: string, view: string): string {
  return `${sqlName(service)}_${view}`;
}
