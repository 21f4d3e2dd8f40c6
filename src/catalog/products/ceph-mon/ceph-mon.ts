/** Ceph monitors: the monitor log, the cluster log, and errors of clients that look for a monitor. */
import type { Explanation } from '../../../engines/logs/model/event.ts';
import type { Product } from '../product.ts';
import { replication } from './replication.ts';

const FULL_OSD: Explanation = {
  mode: 'disk_full_quota',
  cause: 'reported an OSD that reached its full ratio, which blocks writes',
};

export const cephMon: Product = {
  title: 'Ceph monitors',
  aliases: ['ceph'],
  replication: { ...replication, mayMean: ['ceph-osd'] },
  log: {
    rows: [
      ['election_started', '{about} calling monitor election'],
      ['election_started', '{about} calling new monitor election'],
      ['leader_elected', '{about} is new leader, mons {have:items} in quorum'],
      ['leader_elected', '{about} won leader election with quorum {have:items}'],
      ['leader_lost', 'lease_timeout -- calling new election', { kind: 'timeout' }],
      ['confirmed_down', '{about} (rank … is down (out of quorum)', { kind: 'monitor' }],
      ['member_recovered', 'Health check cleared: MON_DOWN'],
      ['confirmed_down', 'Health check … mons down, quorum', { kind: 'monitor' }],

      // The text after the error number gives the cause; the word "authentication" appears for every error.
      ['member_unreachable', 'authenticate timed out after {durationMs:s}', { kind: 'timeout' }],
      ['request_failed', 'authentication error (…) {error}'],
      ['request_failed', 'error connecting to the cluster'],

      ['clock_skew', '] {about} clock skew {offsetMs:s}s > max', { setting: 'mon_clock_drift_allowed' }],
      ['clock_skew', '] {about} … clock skew {offsetMs:s}s > max', { setting: 'mon_clock_drift_allowed' }],
      ['clock_skew', 'clock skew detected on {about}'],
      ['heartbeat_late', 'seconds in the past; mons are probably laggy', { kind: 'lease' }],
      ['clock_skew', 'message from {about} was stamped {offsetMs} in the future'],

      ['suspected_down', '{about} reported failed by {peer}'],
      ['suspected_down', '{about} reported immediately failed by {peer}'],
      ['confirmed_down', '{about} failed (root='],
      ['shutdown_requested', '{about} marked itself down'],
      ['member_unreachable', 'heartbeat_check: no reply from … {about} since'],
      ['member_unreachable', 'wrongly marked me down', { kind: 'wrongly_down' }],
      ['confirmed_down', 'Health check failed: … osds down', { kind: 'osd' }],
      ['slow_apply', 'oldest blocked for > {durationMs:s} secs', { kind: 'request_stuck' }],
      ['slow_apply', 'oldest one blocked for {durationMs:s} sec', { kind: 'request_stuck' }],
      ['alarm_raised', 'low on available space', { kind: 'disk', setting: 'mon_data_avail_warn' }],
      [
        'alarm_raised',
        'reached concerning levels of available space',
        { kind: 'disk', setting: 'mon_data_avail_warn' },
      ],
      ['alarm_raised', 'Health check failed: … full osd(s)', { kind: 'disk_full', explanation: FULL_OSD }],
    ],
  },
  qualifiers: { all: 'mon mons monitor monitors quorum storage rook corosync' },
};
