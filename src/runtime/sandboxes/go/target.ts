/** The description of a Go program's source and build settings. */

import { realpathSync } from 'node:fs';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { isInside } from '../../files/is-inside.ts';
import type { Launch } from '../language.ts';
import type { GoInvocation } from './toolchain.ts';

export interface Target extends GoInvocation {
  /** One package, or the `.go` files of one. */
  readonly packages: readonly string[];
  readonly tags: readonly string[];
  readonly buildFlags: readonly string[];
  readonly argv: readonly string[];
  /** The user's executable, if the command names one. No source may be newer than it. */
  readonly binary?: string;
  readonly assumptions: readonly string[];
}

export function checkConfinement(launch: Launch, source: string): void {
  if (launch.isConfined && !isInside(realpathSync(launch.allowedDirectory ?? launch.directory), realpathSync(source))) {
    throw new NotSimulatable('its Go source is outside the directory in which programs may run');
  }
}

export function parseTags(value: string): string[] {
  return value.split(/[, ]/).filter((tag) => tag !== '');
}

/** Reduces a value of `-ldflags` to its `-X` flags. Others, such as `-s`, would remove the function names or fail on `wasip1`. */
export function linkerVariables(ldflags: string): string[] {
  const words = ldflags.match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
  const isX = (word: string | undefined): boolean => word === '-X' || word === '--X';
  const kept = words.filter((word, index) => isX(word) || isX(words[index - 1]) || /^['"]?--?X=/.test(word));
  return kept.length === 0 ? [] : [`-ldflags=${kept.join(' ')}`];
}
