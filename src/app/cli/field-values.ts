/** The values that an input field is known to take, for completion and for the correction of wrong commands. */
import { ALL_PRODUCTS } from '../../catalog/products/products.ts';
import { MODELS } from '../../engines/model-checker/models/catalog.ts';
import { PROTOCOLS } from '../../engines/protocols/catalog.ts';
import { RETRY_TARGETS } from '../../engines/retry/targets/catalog.ts';
import { SCENARIOS } from '../../engines/simulator/faults/scenarios.ts';
import type { SchemaRow } from '../../runtime/registry/schema-rows.ts';

/** The values of an enum or a boolean, or the names in the catalog that the field refers to. */
export function valuesOf(
  rows: readonly SchemaRow[],
  path: string | undefined,
  tool: string | undefined,
  operands: readonly string[],
): readonly string[] {
  const type = rows.find((row) => row.path === path)?.type;
  if (type === undefined) return [];
  if (type.startsWith('boolean')) return ['true', 'false'];
  const listed = type.replace(/, default .*/, '').match(/(?<=")[\w.-]+(?=")/g);
  if (listed !== null) return listed;
  if (path === 'system') return Object.keys(ALL_PRODUCTS);
  if (path === 'protocol') return PROTOCOLS.map(({ name }) => name);
  if (path === 'model' && tool === 'check_model') return MODELS.map(({ name }) => name);
  if (path === 'scenario' && tool === 'run_simulation') return SCENARIOS.map(({ name }) => name);
  if (path === 'targets' && tool === 'generate_retry_config') return RETRY_TARGETS.map(({ name }) => name);
  const protocol = PROTOCOLS.find(({ name }) => operands.includes(name) || operands.includes(`protocol=${name}`));
  return path === 'variant' ? (protocol?.variants ?? []).map(({ name }) => name) : [];
}
