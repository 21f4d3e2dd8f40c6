/** Generates the tables of server limits, products, faults and reason codes in `docs`. */

import { SERVER_LIMITS } from '../../src/app/bin/server-limits.ts';
import { productsWith, releaseOf, settingsOf } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { NODE_FAULTS } from '../../src/engines/harness/drivers/nodes/fault-actions.ts';
import { SERVER_FAULTS } from '../../src/engines/harness/drivers/servers/fault-actions.ts';
import { SIMULATED_FAULTS } from '../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { type FaultTable, whyUnsupported } from '../../src/engines/harness/faults/fault-table.ts';
import { chooseTarget, describeFault, FAULT_KINDS, FAULTS } from '../../src/engines/harness/faults/kinds.ts';
import { SERVICE_FAULTS } from '../../src/engines/services/model/deviations.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { TROUBLESHOOTING_PAGE } from '../../src/kernel/services/coded-verdict.ts';
import { REASON_CODES } from '../../src/kernel/services/reason-codes.ts';
import type { GeneratedFile, ReadSource } from './generated-file.ts';
import { table } from './markdown.ts';
import { replaceBetweenMarkers } from './markers.ts';
import { describeDefault } from './product-defaults.ts';
import { valuesOf } from './setting-values.ts';

export function generateLimitsTable(read: ReadSource): GeneratedFile {
  const rows = Object.entries(SERVER_LIMITS).map(([name, { description, defaultValue }]) => [
    `\`${name}\``,
    description,
    // The default thread count depends on the machine.
    name === 'threads' ? '' : String(defaultValue),
  ]);
  const path = 'docs/reference/serving.md';
  return {
    path,
    content: replaceBetweenMarkers(read(path), 'limits', table(['limit', 'description', 'default'], rows)),
  };
}

export function generateReasonsTable(read: ReadSource): GeneratedFile {
  const rows = Object.entries(REASON_CODES).map(([code, { cause, fix }]) => [`\`${code}\``, cause, fix]);
  const path = TROUBLESHOOTING_PAGE;
  return { path, content: replaceBetweenMarkers(read(path), 'reasons', table(['code', 'cause', 'fix'], rows)) };
}

const NODES = 3;

export function generateSystemsTable(read: ReadSource): GeneratedFile {
  const rows = productsWith('replication').map((system) => [
    `\`${system.id}\``,
    `[${releaseOf(system)}](${system.facts[0]?.url})`,
    system.settings
      .map((setting) => `\`${setting.name}\`: ${valuesOf(setting)}; ${describeDefault(system, setting)}`)
      .join('<br>'),
    simulatedAs(system),
  ]);
  const path = 'docs/reference/products.md';
  const head = ['`system`', 'documented version', 'settings', 'simulated as'];
  return { path, content: replaceBetweenMarkers(read(path), 'systems', table(head, rows)) };
}

function simulatedAs(system: ProductFacet<'replication'>): string {
  const simulated = system.simulation?.(settingsOf(system), NODES);
  if (simulated === undefined) return '';
  const settings = Object.entries(simulated.settings).map(([name, value]) => `${name}=${String(value)}`);
  return `\`${[simulated.protocol, ...settings].join(' ')}\`${simulated.differs === undefined ? '' : `; ${simulated.differs}`}`;
}

const MODES: Readonly<Record<string, FaultTable<object>>> = {
  simulation: SIMULATED_FAULTS,
  'real nodes': NODE_FAULTS,
  servers: SERVER_FAULTS,
  services: SERVICE_FAULTS,
};

export function generateFaultsTable(read: ReadSource): GeneratedFile {
  const rows = FAULT_KINDS.map((kind) => {
    const target = chooseTarget(kind, { nodes: NODES, at: 0, before: 1, rng: createPrng(0) });
    return [
      FAULTS[kind].names.map((name) => `\`${name}\``).join(', '),
      FAULTS[kind].affects,
      describeFault(kind, { ...target, command: 'NAME' }, ['n1', 'n2', 'n3']),
      ...Object.values(MODES).map((faults) => (whyUnsupported(faults, kind) === undefined ? 'yes' : '')),
    ];
  });
  const path = 'docs/test/faults.md';
  const head = ['fault', 'affects', 'example', ...Object.keys(MODES)];
  return { path, content: replaceBetweenMarkers(read(path), 'faults', table(head, rows)) };
}
