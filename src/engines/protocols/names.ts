/** Short lists of protocol, variant and setting names, returned for arguments such as `"variant":"list"`. */
import { PROTOCOLS } from './catalog.ts';
import type { AnyDefinition } from './definition.ts';
import type { Setting } from './settings.ts';

/** The placeholder that a caller passes instead of a name to list all valid names. */
export const LIST = 'list';

export const protocolNames = (): string[] => PROTOCOLS.map(({ name }) => name);

export const variantNames = ({ variants }: AnyDefinition): string[] => variants.map(({ name }) => name);

/** Setting names with their defaults, e.g. `heartbeat_ms=50` or `reads=log (or read_index, lease, local)`. */
export const settingNames = ({ settings }: Pick<AnyDefinition, 'settings'>): string[] => settings.map(settingName);

function settingName(setting: Setting): string {
  if (setting.kind !== 'choice') return `${setting.name}=${setting.default}`;
  const others = setting.options.filter((option) => option !== setting.default);
  return `${setting.name}=${setting.default} (or ${others.join(', ')})`;
}
