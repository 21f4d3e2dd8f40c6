/** Gives each merged finding of a sharded scan one saved test, with the cases of all shards. */
import { relative } from 'node:path';
import { movesOf } from '../../../../tools/test-service/scan/complete-test.ts';
import { mergeFindings } from '../../../../tools/test-service/scan/merge-shards.ts';
import type { ScanDetails, ScanFinding } from '../../../../tools/test-service/scan/schema.ts';
import type { FileChanges, SavedFiles } from '../../../runtime/files/saved-findings.ts';

/** `outputs` has the files of each shard. The outcomes of earlier versions have none, so their tests stay as they are. */
export function mergeTests(
  shards: readonly ScanDetails[],
  outputs: readonly (SavedFiles | undefined)[],
): { readonly findings: ScanFinding[]; readonly files: FileChanges } {
  const removed: Record<string, null> = {};
  const written: Record<string, string> = {};
  const findings = mergeFindings(shards).map(({ finding, origin, members }) => {
    const isRecorded = members.every((member) => member.recorded !== undefined);
    const recorded = isRecorded ? members.flatMap((member) => member.recorded ?? []) : undefined;
    const merged = { ...finding };
    for (const { field, from, to, edit } of movesOf(finding, finding.id, { names: finding.requests, recorded })) {
      const content = outputs[origin]?.[relative('.', from)];
      if (content === undefined) continue;
      for (const member of members) removed[relative('.', member.finding[field] ?? from)] = null;
      written[relative('.', to)] = Buffer.from(edit(Buffer.from(content, 'base64').toString())).toString('base64');
      merged[field] = to;
    }
    return merged;
  });
  return { findings, files: { ...removed, ...written } };
}
