/** Messages of KafkaRoller, the part of the Strimzi Cluster Operator that restarts Kafka pods. */
import type { Explanation } from '../../../engines/logs/model/event.ts';
import type { FormatRow } from '../../../engines/logs/model/log-format.ts';

const ROLL_DEFERRED: Explanation = {
  mode: 'replication_lag',
  isFinding: true,
  cause:
    'postponed the restart of a Kafka pod, because the restart could take a partition below min.insync.replicas or break the controller quorum',
  isAmbiguous: true,
  safetyCheck: 'whether replicas or controllers are down or behind, because deleting the pod bypasses this check',
};

const ADMIN_REQUEST_FAILED: Explanation = {
  mode: 'symptom',
  isFinding: true,
  cause: 'could not read the configuration of a broker through the Admin API, which delays the rolling update',
  isAmbiguous: true,
};

const POD_NOT_READY: Explanation = {
  mode: 'symptom',
  isFinding: true,
  cause: 'stopped a rolling update, because a Kafka pod did not become ready',
  isAmbiguous: true,
};

const CONTROLLER_LAST: Explanation = {
  mode: 'symptom',
  isFinding: 'in_excerpt',
  cause:
    'postponed the active controller until the other Kafka pods are done, which is the normal order of a rolling update',
  isAmbiguous: true,
};

export const STRIMZI_ROWS: readonly FormatRow[] = [
  ['request_failed', 'UnforceableProblem: Pod … is currently not rollable', { explanation: ROLL_DEFERRED }],
  ['request_failed', 'UnforceableProblem: Pod … cannot be updated right now', { explanation: ROLL_DEFERRED }],
  ['request_failed', 'min.insync.replicas=…) if broker … is restarted.', { explanation: ROLL_DEFERRED }],
  ['request_failed', 'ForceableProblem: Error getting broker config', { explanation: ADMIN_REQUEST_FAILED }],
  ['request_failed', 'FatalProblem: Error while waiting for … to become ready', { explanation: POD_NOT_READY }],
  ['request_failed', 'FatalProblem: Pod is unschedulable', { explanation: POD_NOT_READY }],
  ['request_failed', 'ForceableProblem: Pod …controller and there are other pods', { explanation: CONTROLLER_LAST }],
];
