/** Describes the values of a setting for a table cell, more briefly than an error message does. */
import { expectedOf, type Setting } from '../../src/engines/protocols/settings.ts';

export function valuesOf(setting: Setting): string {
  if (setting.kind === 'integer') return `${setting.min}..${setting.max}`;
  if (setting.kind === 'choice') return setting.options.map((option) => `\`${option}\``).join(', ');
  return expectedOf(setting);
}
