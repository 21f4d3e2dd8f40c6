/** A Ceph pool. A placement group (PG) serves neither reads nor writes with fewer than min_size copies or chunks. */

import { choice, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { coordinationService } from '../coordination.ts';
import { describePlacement, placedGroup, REPLICAS_MAX } from '../placement.ts';
import type { Product } from '../product.ts';
import type { Member, ProductRules } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { dataHolders, majorityGroup, STOPS } from '../voting.ts';

const MONITORS = coordinationService('monitors', 'a monitor');

export const cephOsd: Product = {
  title: 'Ceph pool',
  aliases: ['ceph-pool'],
  replication: {
    witness: 'monitor',
    settings: [
      integer('size', 3, [1, REPLICAS_MAX])('is the number of copies in a replicated pool'),
      integer('min_size', 0, [0, REPLICAS_MAX])('is the number of copies that I/O needs, or 0 for the default'),
      integer('k', 0, [0, REPLICAS_MAX])('is the number of data chunks in an erasure-coded pool'),
      integer('m', 2, [1, REPLICAS_MAX])('is the number of coding chunks'),
      choice('failure_domain', ['host', 'osd', 'rack', 'zone', 'room', 'datacenter', 'region'])(
        'is the bucket type of the CRUSH rule',
      ),
      MONITORS.setting,
    ],
    alternatives: [MONITORS.alternative, { settings: { failure_domain: 'zone' }, isPlacement: true }],
    spellings: {
      replication_factor: sameAs('size'),
      'replicated.size': sameAs('size'),
      pool_size: sameAs('size'),
      osd_pool_default_size: sameAs('size'),
      osd_pool_default_min_size: sameAs('min_size'),
      'crush-failure-domain': sameAs('failure_domain'),
      dataChunks: sameAs('k'),
      codingChunks: sameAs('m'),
      'erasureCoded.dataChunks': sameAs('k'),
      'erasureCoded.codingChunks': sameAs('m'),
    },
    roles: { osd: {}, mon: { holdsData: false }, monitor: { holdsData: false } },
    unmodeledEffects: ['m'],
    rules,
    facts: [
      fact(
        'https://docs.ceph.com/en/latest/rados/operations/pools/',
        'A pool stores size copies or chunks of each object, and serves I/O only while min_size of them are available.',
      ),
    ],
  },
  qualifiers: { all: 'replicas replication rook' },
};

export interface Pool {
  readonly size: number;
  readonly minSize: number;
  /** The copies or chunks from which the data can be rebuilt. */
  readonly dataChunks: number;
}

export function poolOf(settings: SettingValues): Pool {
  const [k, m] = [Number(settings.k), Number(settings.m)];
  const size = k === 0 ? Number(settings.size) : k + m;
  const minSizeDefault = k === 0 ? size - Math.floor(size / 2) : k + Math.min(1, m - 1);
  return { size, minSize: Number(settings.min_size) || minSizeDefault, dataChunks: Math.max(1, k) };
}

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const { size, minSize, dataChunks } = poolOf(settings);
  const hosts = dataHolders(members);
  const monitors = MONITORS.listedVoters(members, settings).map((member) => ({ ...member, holdsData: true }));
  const isZoneAware = settings.failure_domain !== 'host' && settings.failure_domain !== 'osd';
  const spread = { kind: 'PG', members: hosts, replicas: Math.min(size, hosts.length), isZoneAware };
  const layout = `size ${size}, min_size ${minSize}`;
  return {
    groups: [
      placedGroup({ ...spread, name: 'any' }, [
        { effects: STOPS, needed: minSize },
        { effects: ['loses_data'], needed: dataChunks },
      ]),
      ...(monitors.length === 0 ? MONITORS.groups(hosts, settings) : [majorityGroup('', 'monitor quorum', monitors)]),
    ],
    isLed: true,
    isWorstCase: size < hosts.length,
    formula: settings.failure_domain === 'osd' ? `${layout}, each node counted as one OSD` : layout,
    layout,
    scope: [
      `each node is one ${settings.failure_domain === 'osd' ? 'OSD' : 'OSD host'}`,
      monitors.length === 0 && settings.monitors === 'external' ? 'a majority of the monitors stays up' : '',
      describePlacement(spread),
    ],
    remarks: [
      ...(size > hosts.length ? [`size ${size} exceeds the number of nodes, so PGs stay undersized.`] : []),
      ...(minSize <= dataChunks
        ? [`With min_size ${minSize}, Ceph accepts writes without redundancy, and one more failure loses them.`]
        : []),
    ],
  };
}
