/**
 * A program whose settings can be tested: it accepts or rejects them, and runs with them against servers with scripted
 * failures.
 */
import { createRequire } from 'node:module';
import type { ObservedCall, Scenario } from './requirement.ts';

export interface Program {
  /** The name used in messages. */
  readonly title: string;
  /** Extracts the settings from an answer, which may be a fragment or a complete file. */
  readonly read: (text: string) => ParsedSettings | SettingsError;
  /** Validates the settings with the program itself. */
  readonly check: (settings: string) => Promise<SettingsError | undefined>;
  /** The observed calls of each run. A program with randomized behavior runs once per extreme. */
  readonly observe: (settings: string, scenario: Scenario) => Promise<readonly (readonly ObservedCall[])[]>;
}

export interface ParsedSettings {
  readonly settings: string;
  /** Parts of the answer that are not passed to the program, such as server addresses. */
  readonly ignored: readonly string[];
}

/** `missing` means that the program is not installed, so the settings could not be checked. */
export type SettingsError = { readonly refusal: string } | { readonly missing: string };

/** Upper bound on a call, in case the settings under test set no timeout. */
export const CALL_TIMEOUT_MS = 6_000;

/** Loads an optional dependency; undefined if it is not installed. */
export function installedModule(path: string): unknown {
  try {
    return createRequire(import.meta.url)(path) as unknown;
  } catch {
    return undefined;
  }
}

/** Strips a surrounding Markdown code fence. */
export function withoutFences(text: string): string {
  return text.replace(/^\s*```[\w.-]*\n|\n```\s*$/g, '');
}
