/** Causes of specific messages of MongoDB. */
import type { Explanation } from '../../../engines/logs/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const NOT_IN_CONFIG: Explanation = {
  mode: 'membership_mistake',
  isFinding: true,
  cause: 'did not find itself in its replica set configuration',
  isAmbiguous: true,
  resolvedBy: 'became_secondary',
};

export const SET_IDS: Explanation = {
  mode: 'membership_mistake',
  cause: 'reached a member of a replica set that was initiated separately',
};

export const FLOW_CONTROL: Explanation = {
  mode: 'replication_lag',
  cause: 'throttled writes, because the majority commit point stopped advancing',
  isAmbiguous: true,
};

export const SET_NAMES: Explanation = {
  mode: 'membership_mistake',
  cause: 'found two different replica set names',
};

export const CORRUPT_METADATA: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'disk_error',
  cause: 'could not start, because its WiredTiger metadata is corrupt',
};

export const OTHER_VERSION: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'could not start, because it does not support the featureCompatibilityVersion of its data',
};

export const STORAGE_ENGINE: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'node_crash',
  cause: 'could not open its WiredTiger data files',
  isAmbiguous: true,
};
