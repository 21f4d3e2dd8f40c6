/**
 * What a caller can name, in one short answer: `"variant":"list"` asks for it.
 */
import { PROTOCOLS } from './catalogue.ts';
import type { AnyDefinition } from './definition.ts';
import type { Setting } from './settings.ts';

/** Takes the place of a name, and asks for all of them. */
export const LIST = 'list';

export const protocolNames = (): string[] => PROTOCOLS.map(({ name }) => name);

export const variantNames = ({ variants }: AnyDefinition): string[] => variants.map(({ name }) => name);

/** With their defaults, e.g. `heartbeat_ms=50` or `reads=log (or read_index, lease, local)`. */
export const settingNames = ({ settings }: Pick<AnyDefinition, 'settings'>): string[] => settings.map(settingName);

function settingName(setting: Setting): string {
  const { name, standard } = setting;
  if (setting.kind !== 'choice') return `${name}=${standard}`;
  const others = setting.options.filter((option) => option !== standard);
  return `${name}=${standard} (or ${others.join(', ')})`;
}
