/** The default of a setting as the product has it. The model starts from the usual choice, or from a placeholder. */

import { DEFAULT_ORIGIN, USUAL_ORIGIN } from '../../src/catalog/products/likely-values.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { omittedValues } from '../../src/deployment/deciding-settings.ts';
import { unconfigured } from '../../src/deployment/deployment.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import { survivalRequest } from '../../src/deployment/survival/request.ts';
import type { Setting } from '../../src/engines/protocols/settings.ts';

/** Enough for the usual value of every product. */
const NODES = 6;

export function describeDefault(system: ProductFacet<'replication'>, setting: Setting): string {
  const product = unconfigured(system);
  const model = modelOf(survivalRequest({ product, node_count: NODES }, {})).product;
  const omitted = model && omittedValues(product, {}, model);
  const likely = [...(omitted?.guesses ?? []), ...(omitted?.openWith({}) ?? [])]
    .flat()
    .filter(({ settings }) => setting.name in settings);
  const defaults = likely.filter(({ origin }) => origin?.startsWith(DEFAULT_ORIGIN));
  const usual = likely.filter(({ origin }) => origin === USUAL_ORIGIN);
  if (defaults.length > 0)
    return [
      ...defaults.map(
        ({ settings, origin = '' }) =>
          `default${origin === DEFAULT_ORIGIN ? '' : `${origin.slice(DEFAULT_ORIGIN.length)}:`} ${settings[setting.name]}`,
      ),
      ...usual.map(({ settings }) => `usually ${settings[setting.name]}`),
    ].join('; ');
  const placeholder = /(?:, or|;) ((?:0|-1) .*)/.exec(setting.description)?.[1];
  if (placeholder?.startsWith(`${setting.default} `)) return `optional; ${placeholder}`;
  return setting.default === '' ? 'optional' : `default ${setting.default}`;
}
