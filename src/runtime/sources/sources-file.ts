/** Reads the operator's list of stores. An error quotes no value, because a secret may have been pasted into the file. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fail } from '../../kernel/failure.ts';
import { decodeText } from '../files/text-decoder.ts';
import { resolveUserPath } from '../files/user-path.ts';
import { readYaml } from '../read-yaml.ts';
import { type SourceConfig, type SourcesConfig, sourcesFileSchema } from './sources-schema.ts';

const ISSUES_MAX = 5;

/** The paths in the result are absolute. */
export function readSourcesFile(file: string): SourcesConfig {
  const path = resolveUserPath('.', file);
  const text = readText(path);
  const { error, value } = readYaml(text);
  if (error !== undefined) failOnFile(path, `line ${text.slice(0, error.offset).split('\n').length} is not valid YAML`);
  const parsed = sourcesFileSchema.safeParse(value() ?? {});
  if (!parsed.success) {
    const issues = parsed.error.issues.map(
      ({ path: place, message }) => `${place.join('.') || 'top level'}: ${message.replace(/^Invalid input: /, '')}`,
    );
    return failOnFile(path, issues.slice(0, ISSUES_MAX).join('; '));
  }
  for (const source of Object.values(parsed.data.sources)) resolvePaths(source, dirname(path));
  return parsed.data;
}

function readText(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    return failOnFile(path, `it cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
}

function resolvePaths(source: SourceConfig, folder: string): void {
  const absolute = (path: string | undefined): string | undefined => path && resolveUserPath(folder, path);
  if (source.kind === 'kubernetes') source.kubeconfig = absolute(source.kubeconfig);
  else {
    for (const key of ['ca', 'cert', 'key'] as const) source[key] = absolute(source[key]);
    if (source.credential !== undefined) source.credential.file = absolute(source.credential.file);
  }
}

function failOnFile(path: string, reason: string): never {
  return fail('source/invalid_file', {
    message: `the sources file cannot be used: ${reason}`,
    received: path,
    expected: 'YAML such as {sources: {metrics: {kind: prometheus, url: "http://localhost:9090"}}}',
    nextStep: 'The operator must correct the file. docs/operate/sources.md has an example of each store.',
  });
}
