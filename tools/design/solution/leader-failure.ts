/** The failure of a calibrated product's leader, from the facts behind `run_simulation` and `tune_timeouts`. */
import { CALIBRATIONS } from '../../../src/catalog/products/calibration.ts';
import { resolveProduct, settingsOf } from '../../../src/catalog/products/catalog.ts';
import { leaderOutage, type OutageRange } from '../../../src/catalog/products/leader-outage.ts';
import { explainLoss } from '../../../src/catalog/products/outage-causes.ts';
import type { ProductFacet } from '../../../src/catalog/products/product.ts';
import { defaultSettings } from '../../../src/engines/elections/fitted-settings.ts';
import { type SettingValues, stringifySettings } from '../../../src/engines/protocols/settings.ts';
import { formatSeconds } from '../../../src/kernel/outage.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';

/** Empty unless the deployment is like the calibrated one. */
export function leaderFailure(
  product: ProductFacet<'replication'>,
  settings: SettingValues | undefined,
  nodes: number,
): DistributedSolution['failure_scenarios'] {
  const calibration = CALIBRATIONS[product.id];
  const model = product.simulation?.(settingsOf(product, settings), nodes);
  if (calibration === undefined || model?.mechanisms === undefined || model.isUncalibrated) return [];
  const detector = resolveProduct(calibration.detector ?? product.id, 'elections');
  const { killed, silent } = leaderOutage(detector, defaultSettings(detector));
  const afterKill = killed === undefined ? 'one election' : formatRange(killed);
  const length =
    killed === silent ? afterKill : `${afterKill} after a crash, and for ${formatRange(silent)} if the host is silent`;
  const outage = `With the default timeouts, writes stop for ${length} (calibrated on ${calibration.release}).`;
  const loss = explainLoss(product.id, stringifySettings(model.settings));
  return [
    {
      scenario: 'The leader fails',
      behavior: loss === undefined ? outage : `${outage} Acknowledged writes can be lost: ${loss.cause}.`,
      recovery: loss?.remedy ?? 'Failover is automatic; let clients retry for longer than the outage.',
    },
  ];
}

function formatRange({ minMs, maxMs }: OutageRange): string {
  return `about ${[...new Set([minMs, maxMs].map((ms) => formatSeconds(ms / 1000)))].join(' to ')}`;
}
