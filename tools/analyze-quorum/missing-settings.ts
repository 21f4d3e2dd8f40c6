/** Withholds `holds` if it rests on a value that the model assumes for an omitted setting, such as 3 replicas. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import type { AssumedDefault } from '../../src/catalog/products/replication.ts';
import { omittedDefaults } from '../../src/catalog/products/settings.ts';
import { hasOlderDefaults } from '../../src/catalog/products/settings-version.ts';
import { dataHolders } from '../../src/catalog/products/voting.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Requirement } from '../../src/kernel/verdict.ts';
import { outcomeOf } from './alternatives.ts';
import { modelOf } from './build-model.ts';
import { settingsWithFactor } from './product-model.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { QuorumRequest } from './schema.ts';

/** Keeps what an earlier pass recorded, because an adjusted request has lost its unused settings. */
export function recordSettingsOrigin(request: QuorumRequest): Adjustment<QuorumRequest> {
  const { system = '', settings = {} } = request;
  const product = findProduct(system, 'replication');
  const showsRelease = product !== undefined && hasOlderDefaults({ system, settings }, product) !== undefined;
  const change = {
    isTypical: request.isTypical !== false && Object.keys(settings).length === 0,
    isReleaseKnown: request.isReleaseKnown === true || showsRelease,
  };
  return { change };
}

/**
 * `no_write_loss` needs every assumed setting. Availability needs those for which another value fails the request,
 * unless the request is about a typical deployment.
 */
export function requireDecisiveSettings(request: QuorumRequest, { system, product }: QuorumModel): Requirement[] {
  if (product === undefined || (request.isTypical === true && !request.no_write_loss)) return [];
  const dataNodes = dataHolders(product.members).length;
  const missing = missingSettings(request);
  if (missing.length === 0 || dataNodes === 0 || !outcomeOf(system, product, request).passes) return [];
  if (request.no_write_loss) {
    const names = formatList(missing.map(({ name }) => name));
    return [
      {
        isMet: false,
        missing: text`${arg('no_write_loss')} cannot be confirmed without ${names}`,
        remedy: text`add ${names} to ${arg('settings')}`,
      },
    ];
  }
  return missing.flatMap(({ name, otherValues }) => {
    const failing = otherValues?.(dataNodes).find((value) =>
      fails({ ...request, settings: { ...request.settings, [name]: value } }),
    );
    if (failing === undefined) return [];
    return {
      isMet: false,
      missing: `${name} was not given, and the request is violated with ${name}=${failing}`,
      remedy: text`add ${name} to ${arg('settings')}`,
    };
  });
}

export function missingSettings(request: QuorumRequest): AssumedDefault[] {
  const product = findProduct(request.system ?? '', 'replication');
  if (product === undefined) return [];
  const omitted = omittedDefaults(product, settingsWithFactor(request, product));
  return omitted.filter(({ isSetByRelease }) => !(isSetByRelease && request.isReleaseKnown));
}

/** False for settings that the nodes cannot have, because the deployment then has other ones. */
function fails(request: QuorumRequest): boolean {
  const model = attempt(() => modelOf(request));
  if (!model.ok) return false;
  const { system, product } = model.value;
  return product !== undefined && !outcomeOf(system, product, request).passes;
}
