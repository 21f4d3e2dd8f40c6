/**
 * Finds libfaketime, a library of the system that lets programs see a faster clock, and says how to load it.
 */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fail } from '../../kernel/failure.ts';

const LIBRARY = join('faketime', 'libfaketime.so.1');

/** `path`: folders with the system's commands; the libraries are beside them. */
export function environmentOfFasterClock(clockSpeed: number, path: string): Readonly<Record<string, string>> {
  const places = ['/usr/lib', ...path.split(delimiter).map((folder) => join(folder, '..', 'lib'))];
  const folders = places.filter((place) => existsSync(place)).flatMap((place) => [place, ...platformsIn(place)]);
  const library = folders.map((folder) => join(folder, LIBRARY)).find((file) => existsSync(file));
  if (library !== undefined) return { LD_PRELOAD: library, FAKETIME: `+0 x${clockSpeed}` };
  return fail('program/not_started', {
    message: 'clocks cannot run faster here',
    path: 'clock_speed',
    received: `${clockSpeed}`,
    expected: 'libfaketime, on Linux',
    nextStep: 'Install it, on Debian with apt install libfaketime. Or leave clock_speed out.',
  });
}

/** Debian has a folder for each platform, such as x86_64-linux-gnu. */
function platformsIn(place: string): string[] {
  return readdirSync(place)
    .filter((name) => name.includes('-linux-'))
    .map((name) => join(place, name));
}
