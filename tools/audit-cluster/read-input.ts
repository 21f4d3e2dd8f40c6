/** Reads the files and the text of a request into a cluster. */

import { newcomersOf, parseSteps } from '../../src/deployment/plan/read-steps.ts';
import { type ClusterStatus, readClusterStatus } from '../../src/deployment/read-status.ts';
import { createSource, type Source } from '../../src/engines/audit/status/source.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { failOnInvalidUtf8, inputText } from '../../src/kernel/input-text.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import type { AuditRequest } from './schema.ts';
import { failOnUnreadable } from './unreadable-input.ts';

/** About 700,000 Kafka partitions. */
const CHARACTERS_MAX = 64_000_000;

export function readInput(
  { paths = [], text, settings = {}, zones = {}, plan, drain }: AuditRequest,
  files: TextFiles,
): ClusterStatus {
  if (paths.length === 0 && text === undefined) {
    fail('input/missing', {
      message: 'no status output was given',
      path: 'paths',
      expected: 'file names in paths, or the output in text',
      ...suggestCall('For example', 'audit_cluster', { paths: ['topics.txt', 'racks.csv'], survive: ['zone'] }),
    });
  }
  const sources = [
    ...readFiles(paths, files),
    ...(text === undefined ? [] : [createSource('text', inputText(text, true, 'the text'))]),
  ];
  const locations = Object.entries(zones).map(([name, zone]) => ({ name, zone }));
  const status = readClusterStatus(
    sources,
    settings,
    locations,
    (plan ?? drain) === undefined ? undefined : { newNames: newcomersOf(parseSteps(plan ?? [])) },
  );
  return status ?? failOnUnreadable(sources, text === undefined ? 'paths' : 'text');
}

function readFiles(paths: readonly string[], files: TextFiles): Source[] {
  let characters = 0;
  return [...new Set(paths.flatMap((path) => files.list(path)))].map((path) => {
    const chunks: string[] = [];
    files.read(path, (file) => {
      for (const chunk of file.chunks) {
        characters += chunk.length;
        if (characters > CHARACTERS_MAX) failOnSize(path);
        // Names that differ only in such characters would count as one.
        if (chunk.includes('\ufffd')) failOnInvalidUtf8(path);
        chunks.push(chunk);
      }
    });
    return createSource(path, chunks.join(''));
  });
}

function failOnSize(path: string): never {
  return fail('input/too_large', {
    message: 'the files are too large',
    path: 'paths',
    received: renderReceived(path),
    expected: `at most ${CHARACTERS_MAX / 1e6} MB in total`,
    nextStep: 'Pass only the status output, without logs.',
  });
}
