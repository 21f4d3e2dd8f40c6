/** The releases, their recorded files, and the deliberate changes in `accepted.yaml`. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

/** Oldest first. */
export const RELEASES = [
  '20e7b5d',
  'c8bd43fd',
  '215af5a5',
  'd08a1168',
  '8ace0ccf',
  '77d62f9c',
  'a7655a1c',
  'e0db70a4',
  'e3d15a8f',
  '21a2c735',
] as const;
export type Release = (typeof RELEASES)[number];

interface AcceptedChange {
  readonly change: string;
  readonly because: string;
}

export function read<Content>(name: string): Content {
  return parse(readFileSync(new URL(name, import.meta.url), 'utf8'));
}

/** Returns the changes that are not accepted, and the entries of this release that match no change although `isChecked`. */
export function compareWithAccepted(
  release: Release,
  changes: readonly string[],
  isChecked: (change: string) => boolean,
): { readonly unaccepted: string[]; readonly obsolete: AcceptedChange[] } {
  const accepted = read<Record<Release, AcceptedChange[]>>('accepted.yaml');
  // A change since a later release is also a change since this one.
  const applicable = RELEASES.slice(RELEASES.indexOf(release)).flatMap((each) => accepted[each]);
  const own = accepted[release].filter(({ change }) => isChecked(change));
  return {
    unaccepted: changes.filter((line) => !applicable.some(({ change }) => covers(change, line))),
    obsolete: own.filter(({ change }) => !changes.some((line) => covers(change, line))),
  };
}

/** `*` is a wildcard. */
export function covers(change: string, line: string): boolean {
  const parts = change.split('*').map((part) => part.replace(/[.?+^$()[\]{}|\\/]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`).test(line);
}

/** This tool runs processes on the real clock, so real-time tests replay its calls. */
export const REAL_TIME_TOOL = 'test_implementation';
