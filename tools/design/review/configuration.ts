/** Checks the cluster and quorum sizes in a solution's configuration. */
import { consistencyOf } from '../solution/requirements.ts';
import type { Check, Refutation, ReviewContext } from './check.ts';
import type { ClaimedSetting } from './settings.ts';
import { refuteIndependentLoss, refuteQuorum, refuteReadWrite, refuteTolerance } from './sizes.ts';

export function checkConfiguration(context: ReviewContext): Check[] {
  const { problem, settings, nodes, faultModel, isIndependent, situation } = context;
  const { nodes: clusterSize, failures, quorum, writeQuorum, readQuorum } = settings;
  const checkOf = (claimed: ClaimedSetting | undefined, claim: string, refutation: Refutation | undefined): Check[] =>
    claimed === undefined ? [] : [{ path: claimed.path, claim, refutation }];
  const sizeMismatch = { computed: `the problem has ${problem.nodes} nodes`, evidence: 'problem.nodes' };
  const size =
    problem.nodes === undefined
      ? []
      : checkOf(
          clusterSize,
          `${clusterSize?.value} nodes`,
          clusterSize?.value === problem.nodes ? undefined : sizeMismatch,
        );
  if (nodes === undefined || nodes < 1) return size;
  const writes = writeQuorum ?? quorum;
  const isOfPrimary = situation?.isLed === true && situation.writeQuorum === quorum?.value;
  return [
    ...size,
    ...checkOf(
      failures,
      `${nodes} nodes tolerate ${failures?.value} failures`,
      isIndependent
        ? refuteIndependentLoss({ nodes, down: failures?.value ?? 0 }, writes?.value ?? 1)
        : refuteTolerance(nodes, failures?.value ?? 0, faultModel),
    ),
    ...[quorum, writeQuorum, readQuorum].flatMap((size) =>
      checkOf(size, `a quorum of ${size?.value} out of ${nodes}`, refuteSize(size, nodes)),
    ),
    ...checkOf(
      readQuorum === undefined && !isIndependent && !isOfPrimary ? quorum : undefined,
      `quorum of ${quorum?.value} out of ${nodes}`,
      refuteQuorum(nodes, quorum?.value ?? nodes, context),
    ),
    ...checkOf(failures, `survives ${failures?.value} failures`, refuteTooFew(failures, problem.failure_tolerance)),
    ...checkReadWriteOverlap(context, writes, nodes),
  ];
}

function refuteTooFew(failures: ClaimedSetting | undefined, required = 0): Refutation | undefined {
  if (failures === undefined || failures.value >= required) return undefined;
  return { computed: `the problem requires ${required}`, evidence: 'problem.failure_tolerance' };
}

function refuteSize(quorum: ClaimedSetting | undefined, nodes: number): Refutation | undefined {
  if (quorum === undefined || (quorum.value >= 1 && quorum.value <= nodes)) return undefined;
  return { computed: `a size between 1 and ${nodes}`, evidence: 'a quorum is a set of replicas' };
}

/** If clients must see the latest write, read quorums must intersect write quorums. */
function checkReadWriteOverlap(
  { settings: { readQuorum }, problem, faultModel }: ReviewContext,
  writes: ClaimedSetting | undefined,
  nodes: number,
): Check[] {
  if (readQuorum === undefined || writes === undefined || consistencyOf(problem) !== 'linearizable') return [];
  const sizes = { read: readQuorum.value, write: writes.value };
  const claim = `read quorum ${sizes.read} and write quorum ${sizes.write} of ${nodes}, with ${problem.consistency_requirement ?? 'strong'} consistency`;
  return [{ path: readQuorum.path, claim, refutation: refuteReadWrite(nodes, sizes, faultModel) }];
}
