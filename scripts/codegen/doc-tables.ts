/** Generates the tables of server limits and of products in `docs`. */

import { SERVER_LIMITS } from '../../src/app/bin/server-limits.ts';
import { productsWith, releaseOf, settingsOf } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { expectedOf } from '../../src/engines/protocols/settings.ts';
import type { GeneratedFile, ReadSource } from './generated-file.ts';
import { table } from './markdown.ts';
import { replaceBetweenMarkers } from './markers.ts';

export function generateLimitsTable(read: ReadSource): GeneratedFile {
  const rows = Object.entries(SERVER_LIMITS).map(([name, { description, defaultValue }]) => [
    `\`${name}\``,
    description,
    // The default thread count depends on the machine.
    name === 'threads' ? '' : String(defaultValue),
  ]);
  const path = 'docs/serving.md';
  return {
    path,
    content: replaceBetweenMarkers(read(path), 'limits', table(['limit', 'description', 'default'], rows)),
  };
}

const NODES = 3;

export function generateSystemsTable(read: ReadSource): GeneratedFile {
  const rows = productsWith('replication').map((system) => [
    `\`${system.id}\``,
    `[${releaseOf(system)}](${system.facts[0]?.url})`,
    system.settings
      .map((setting) => `\`${setting.name}\` ${expectedOf(setting)}; default ${String(setting.default)}`)
      .join('<br>'),
    simulatedAs(system),
  ]);
  const path = 'docs/products.md';
  const head = ['`system`', 'documented version', 'settings', 'simulated as'];
  return { path, content: replaceBetweenMarkers(read(path), 'systems', table(head, rows)) };
}

function simulatedAs(system: ProductFacet<'replication'>): string {
  const simulated = system.simulation?.(settingsOf(system), NODES);
  if (simulated === undefined) return '';
  const settings = Object.entries(simulated.settings).map(([name, value]) => `${name}=${String(value)}`);
  return `\`${[simulated.protocol, ...settings].join(' ')}\`${simulated.differs === undefined ? '' : `; ${simulated.differs}`}`;
}
