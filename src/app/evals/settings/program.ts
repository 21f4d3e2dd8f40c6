/**
 * A program whose settings can be tried: it reads them, or refuses them, and runs with them before servers that fail as
 * told.
 */
import { createRequire } from 'node:module';
import type { SeenCall, Situation } from './wish.ts';

export interface Program {
  /** With the version that questions speak of. */
  readonly title: string;
  /** The settings in an answer, which may be a part of the file or all of it. */
  readonly read: (text: string) => ReadSettings | Objection;
  /** Whether the program itself takes them. */
  readonly check: (settings: string) => Promise<Objection | undefined>;
  /** The calls of each run: one, or as many as it takes to give chance its extremes. */
  readonly observe: (settings: string, situation: Situation) => Promise<readonly (readonly SeenCall[])[]>;
}

export interface ReadSettings {
  readonly settings: string;
  /** What stands in the answer and is not for the program to read, e.g. the address of a server. */
  readonly ignored: readonly string[];
}

/** `missing`: nobody could say whether the settings are right. */
export type Objection = { readonly refusal: string } | { readonly missing: string };

/** A call that takes longer is given up: nothing else may end it. */
export const PATIENCE_MS = 6_000;

/** A module that only some installations have. */
export function installedModule(path: string): unknown {
  try {
    return createRequire(import.meta.url)(path) as unknown;
  } catch {
    return undefined;
  }
}

/** Without the fences in which models like to put a file. */
export function withoutFences(text: string): string {
  return text.replace(/^\s*```[\w.-]*\n|\n```\s*$/g, '');
}
