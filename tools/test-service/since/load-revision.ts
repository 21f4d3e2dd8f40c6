/** Finds the base revision of a scan with `since`. */
import { canonicalJson } from '../../../src/kernel/canonical-json.ts';
import type { BaseRevision, ChangeRequest } from '../../../src/kernel/services/code-change.ts';
import type { ServiceCommand, TestbedServices, TestbedSpec } from '../../../src/kernel/services/testbed.ts';
import { fileOf, type ResolvedFile } from '../file/load-environment.ts';
import type { ServiceFile } from '../file/service-file-schema.ts';
import type { Destination } from '../scan/save-finding.ts';
import { environmentAndSetup } from '../scan/scan-input.ts';
import type { ServiceRequest } from '../schema.ts';

export interface Revision extends Omit<ChangeRequest, 'old'> {
  /** The value of `since`. */
  readonly name: string;
  readonly base: BaseRevision;
  readonly install: ServiceCommand | undefined;
  readonly allowsUntested: boolean;
  readonly services: TestbedServices;
  /** The settings on which its results depend. */
  readonly settings: unknown;
}

/** The revision runs in the current environment, so it is no baseline for a change of that environment. */
export async function findBase(
  since: string | undefined,
  source: ResolvedFile,
  spec: TestbedSpec,
  services: TestbedServices,
): Promise<{ readonly base?: BaseRevision; readonly notes: readonly string[] }> {
  if (since === undefined) return { notes: [] };
  const base = await services.findBase(spec, since);
  const environmentOf = (document: unknown): string =>
    canonicalJson({ ...Object(environmentAndSetup({ ...source, document: document ?? {} }).document), upgrade: null });
  for (const path of testFilesOf(source)) {
    const [before, after] = (await base.versionsOf(path)) ?? [];
    if (environmentOf(before) !== environmentOf(after))
      return { notes: [`The test file has changed since ${since}, so all cases and findings count.`] };
  }
  return { base, notes: [] };
}

interface ScanSettings extends Pick<Destination, 'source' | 'origin'> {
  readonly request: ServiceRequest;
  readonly file: ServiceFile;
  readonly faults: readonly string[];
}

export function revisionOf(
  base: BaseRevision,
  { request, file, source, origin, faults }: ScanSettings,
  services: TestbedServices,
  outputs: readonly string[],
): Revision {
  const recordings = [origin?.recording, file.scan?.recording].filter((each) => typeof each === 'string');
  return {
    name: request.since ?? base.commit,
    base,
    services,
    install: file.upgrade?.install,
    unrelated: file.scan?.unrelated ?? [],
    allowsUntested: file.scan?.untested === 'report',
    ownFiles: [...testFilesOf(source), ...recordings, ...outputs],
    settings: [source.document, faults, request.strict ?? file.strict, request.reference],
  };
}

function testFilesOf({ environment, own }: ResolvedFile): string[] {
  return [environment, fileOf(own)];
}
