/**
 * Builds a protocol config from user input. Settings are given as strings, and omitted settings take their defaults.
 */
import type { Setup } from './definition.ts';
import { readSettings, type Setting } from './settings.ts';

interface Configurable<Config> {
  readonly name: string;
  readonly settings: readonly Setting[];
  configure(setup: Setup): Config;
}

export interface SetupInput {
  readonly nodes: number;
  readonly settings?: Readonly<Record<string, string>>;
  readonly variant?: string | undefined;
}

/** Fails if a setting is unknown, is out of range or conflicts with another setting. */
export function configFrom<Config>(
  definition: Configurable<Config>,
  { nodes, settings = {}, variant }: SetupInput,
): Config {
  const values = readSettings(definition.name, definition.settings, settings);
  return definition.configure({ nodes, settings: values, ...(variant === undefined ? {} : { variant }) });
}
