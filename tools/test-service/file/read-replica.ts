/** Decides whether a test file has a read replica. */
import type { ServiceFile } from './service-file-schema.ts';

const REFERENCE = /\$\{?REPLICA_(?:(?:JDBC_)?DATABASE_URL|PGPORT)\b/;

/** Only a reference creates the replica, so a service that reads such a variable by itself keeps its value. */
export function usesReadReplica({ postgres, env, service, workers, services }: ServiceFile): boolean {
  const hasPostgres = Boolean(postgres) || Object.values(services).some((each) => each.postgres);
  return hasPostgres && REFERENCE.test(JSON.stringify([env, service, workers, services]).replaceAll('$$', ''));
}
