/** Follows the plans that quorate returns on real clusters under a write load, and runs those that it rejects. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { type Check, expectThat } from './check.ts';
import { moveEtcd } from './maintenance/etcd.ts';
import { drainKafka } from './maintenance/kafka.ts';
import { findProgram } from './recovery/program-folders.ts';

const CASES = [
  ['a move of etcd', ['etcd', 'etcdctl'], moveEtcd],
  ['a drain of Kafka', ['java', 'mvn'], drainKafka],
] as const;

export function maintenanceChecks(scratch: string): readonly Check[] {
  return CASES.map(([name, programs, run]) => ({
    name: `maintenance: ${name}`,
    run: async () => {
      const missing = programs.filter((program) => findProgram(program) === undefined);
      expectThat(missing.length === 0, `${missing.join(', ')} not found; e2e/recovery.ts lists the packages`);
      return (await run(mkdtempSync(join(scratch, 'plan-')))).join('\n      ');
    },
  }));
}
