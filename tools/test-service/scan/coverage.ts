/** Says what a recording covers: its writes, and the tables and documented operations that it leaves out. */
import { parse } from 'yaml';
import {
  changedTargets,
  missingOperations,
  unwrittenTables,
} from '../../../src/engines/services/recording/coverage.ts';
import { type Operation, writingOperations } from '../../../src/engines/services/recording/openapi.ts';
import type { Player } from '../../../src/engines/services/recording/replay.ts';
import { isGet, isWriting, type Step } from '../../../src/engines/services/recording/step.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { TestbedServices } from '../../../src/kernel/services/testbed.ts';
import { type ServiceFile, serverNames } from '../file/service-file-schema.ts';
import type { ScanCoverage } from './schema.ts';

const NAMES_SHOWN_MAX = 30;

/** Returns the writing operations of `scan.openapi`. The service must be running if it serves the document. */
export type OperationSource = (player: Player) => Promise<readonly Operation[]>;

/** A file is read at once, so that a mistake in it does not wait for the replay. */
export async function loadOpenApi(
  file: ServiceFile,
  directory: string,
  services: TestbedServices,
): Promise<OperationSource | undefined> {
  const source = file.scan?.openapi;
  if (source === undefined) return undefined;
  if (typeof source === 'string') {
    const text = new TextDecoder().decode(await services.readFile(directory, source, 'scan.openapi'));
    const operations = writingOperations(parseDocument(text, source), source);
    return () => Promise.resolve(operations);
  }
  return async (player) => {
    const request = { method: 'GET', path: source.get, headers: {}, service: serverNames(file)[0], save: {} };
    const { response, problem } = await player.send(0, request);
    if (response?.status !== 200) failOnDocument(`GET ${source.get} ${problem ?? `got ${response?.status}`}`);
    const text = response.bytes === undefined ? response.body : new TextDecoder().decode(response.bytes);
    return writingOperations(parseDocument(text, source.get), source.get);
  };
}

export function coverageOf(
  steps: readonly Step[],
  nameOf: (step: Step) => string,
  tables: readonly string[],
  operations: readonly Operation[] | undefined,
): ScanCoverage {
  return {
    writes: steps.filter(isListed).map((step) => writeOf(step, nameOf(step))),
    unwritten_tables: unwrittenTables(tables, steps),
    ...(operations && { missing_operations: missingOperations(operations, steps) }),
  };
}

/** A link in a mail often writes with GET. */
export function isListed(step: Step): boolean {
  return !isGet(step) || isWriting(step);
}

export function writeOf(step: Step, operation: string): ScanCoverage['writes'][number] {
  return { number: step.number, operation, status: step.status ?? null, changed: changedTargets(step) };
}

export function describeWrite({ number, operation, status, changed }: ScanCoverage['writes'][number]): string {
  return `${number}. ${operation}: ${status ?? 'done'}, changed ${formatList(changed) || 'nothing'}.`;
}

export function describeGaps({ unwritten_tables: tables, missing_operations: operations }: ScanCoverage): string[] {
  const list = (names: readonly string[]): string =>
    names.slice(0, NAMES_SHOWN_MAX).join(', ') +
    (names.length > NAMES_SHOWN_MAX ? ` and ${names.length - NAMES_SHOWN_MAX} more` : '');
  return [
    tables.length > 0 && `No request wrote ${plural(tables.length, 'table')}: ${list(tables)}.`,
    operations?.length === 0 && 'The recording has every writing operation of the OpenAPI document.',
    operations?.length &&
      `The recording lacks ${plural(operations.length, 'writing operation')} of the OpenAPI document: ${list(operations)}.`,
  ].flatMap((line) => line || []);
}

function parseDocument(text: string, name: string): unknown {
  try {
    return /^\s*\{\s*"/.test(text)
      ? JSON.parse(text)
      : parse(text, { merge: true, uniqueKeys: false, logLevel: 'error' });
  } catch (error) {
    return failOnDocument(`${name}: ${(error as Error).message.split('\n')[0]?.slice(0, 200)}`);
  }
}

function failOnDocument(received: string): never {
  return fail('input/unparsable', {
    message: 'the OpenAPI document cannot be read',
    path: 'field scan.openapi',
    received,
    expected: 'an OpenAPI or Swagger document as JSON or YAML',
    nextStep: 'For example: scan: { openapi: openapi.yaml }, or scan: { openapi: { get: /openapi.json } }',
  });
}
