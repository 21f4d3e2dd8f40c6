import { arg, text } from '../../../kernel/text.ts';
import type { LayoutRule } from '../layout.ts';

/** Cassandra's cloud snitches make an availability zone, such as `us-east-1a`, a rack. */
const RACK_NAME = /^(?:rack|az|zone)|^[a-z]+-[a-z-]+\d-?[a-f]$/i;

/** Sites are racks if their names say so. If no site could hold all the replicas, they may be racks or data centers. */
export const assumeRacks: LayoutRule = ({ settings, nodes }) => {
  const sites = [...Map.groupBy(nodes, ({ zone = '' }) => zone)];
  const factor = Number(settings.replication_factor ?? 0);
  const areRacks = sites.every(([name]) => RACK_NAME.test(name)) || sites.every(([, { length }]) => length < factor);
  const isStated =
    'sites' in settings || settings.class === 'SimpleStrategy' || String(settings.datacenters).includes(',');
  if (sites.length < 2 || !areRacks || isStated) return undefined;
  // A LOCAL level counts the replicas of one data center, so it matters if the caller calls the sites that.
  const isOpen =
    sites.every(([name]) => /^(?:dc|datacenter)/i.test(name)) &&
    [settings.read, settings.write].some((level) => String(level).startsWith('LOCAL_'));
  const assumption = 'the sites are racks of one data center';
  const asDataCenters = arg('settings.sites', 'datacenters');
  return {
    readings: [{ settings: { sites: 'racks' } }, ...(isOpen ? [{ settings: { sites: 'datacenters' } }] : [])],
    note: text`Assumed: ${assumption}. Otherwise, set ${asDataCenters}.`,
    question: {
      reason: 'The verdict depends on what the sites are.',
      assumption,
      remedy: text`Set ${arg('settings.sites', 'racks')} or ${asDataCenters}.`,
    },
  };
};
