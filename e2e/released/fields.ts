/**
 * The fields that a release returned for each call in `calls.jsonl`, in each response format. A schema cannot tell
 * whether a call still returns an optional field, so the fields are recorded from the release's own build.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

export interface Call {
  /** A hash of the call's line, so that an edited call is not compared with the record of the original. */
  readonly id: string;
  readonly call: string;
  /** `run_id: previous` names the last run that a call stored. */
  readonly with: Readonly<Record<string, unknown>>;
}

/** The record of one tool. A call that the release rejected has no entry. */
export interface ToolFields {
  /** Every path that any call returned. */
  readonly paths: readonly string[];
  /** By call id, one base64 bitmap over `paths` for each of `FORMATS`, separated by spaces. */
  readonly calls: Readonly<Record<string, string>>;
}

export const FORMATS = ['brief', 'concise', 'detailed'] as const;

export function readCalls(): Call[] {
  const lines = readFileSync(new URL('calls.jsonl', import.meta.url), 'utf8').match(/.+/g) ?? [];
  return lines.map((line) => ({
    id: createHash('sha256').update(line).digest('hex').slice(0, 8),
    ...JSON.parse(line),
  }));
}

/** Lists every field at any depth, such as `.steps[].verify`. A list has a field if any of its items does. */
export function pathsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => pathsOf(item, `${path}[]`)))];
  return Object.entries(value).flatMap(([name, field]) =>
    field === undefined ? [] : [`${path}.${name}`, ...pathsOf(field, `${path}.${name}`)],
  );
}

/** Returns the recorded paths that `current` lacks, without those inside another missing field. */
export function missingPaths(recorded: readonly string[], current: readonly string[]): string[] {
  const present = new Set(current);
  const missing = recorded.filter((path) => !present.has(path));
  return missing.filter(
    (path) => !missing.some((outer) => path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`)),
  );
}

export function encodePaths(paths: readonly string[], all: readonly string[]): string {
  const bytes = Buffer.alloc(Math.ceil(all.length / 8));
  for (const index of paths.map((path) => all.indexOf(path)))
    bytes.writeUInt8(bytes.readUInt8(index >> 3) | (1 << (index & 7)), index >> 3);
  return bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1).toString('base64url');
}

export function decodePaths(bitmap: string, all: readonly string[]): string[] {
  const bytes = Buffer.from(bitmap, 'base64url');
  return all.filter((_, index) => ((bytes[index >> 3] ?? 0) >> (index & 7)) & 1);
}
