/**
 * The sizes that a solution's settings state.
 */
import { consistencyOf } from '../solution/requirements.ts';
import type { Check, Refutation, ReviewSetting } from './check.ts';
import type { ClaimedSetting } from './settings.ts';
import { refuteIndependentLoss, refuteQuorum, refuteReadWrite, refuteTolerance } from './sizes.ts';

export function checkConfiguration(setting: ReviewSetting): Check[] {
  const { problem, settings, nodes, faultModel, isIndependent } = setting;
  const { nodes: all, failures, quorum, writeQuorum, readQuorum } = settings;
  const about = (claimed: ClaimedSetting | undefined, claim: string, refutation: Refutation | undefined): Check[] =>
    claimed === undefined ? [] : [{ path: claimed.path, claim, refutation }];
  const differs = { computed: `the problem has ${problem.nodes} nodes`, evidence: 'problem.nodes' };
  const size =
    problem.nodes === undefined
      ? []
      : about(all, `${all?.value} nodes`, all?.value === problem.nodes ? undefined : differs);
  if (nodes === undefined || nodes < 1) return size;
  const writes = writeQuorum ?? quorum;
  return [
    ...size,
    ...about(
      failures,
      `${nodes} nodes tolerate ${failures?.value} failures`,
      isIndependent
        ? refuteIndependentLoss({ nodes, down: failures?.value ?? 0 }, writes?.value ?? 1)
        : refuteTolerance(nodes, failures?.value ?? 0, faultModel),
    ),
    ...[quorum, writeQuorum, readQuorum].flatMap((size) =>
      about(size, `a quorum of ${size?.value} out of ${nodes}`, refuteSize(size, nodes)),
    ),
    ...about(
      readQuorum === undefined && !isIndependent ? quorum : undefined,
      `quorum of ${quorum?.value} out of ${nodes}`,
      refuteQuorum(nodes, quorum?.value ?? nodes, setting),
    ),
    ...about(failures, `survives ${failures?.value} failures`, refuteTooFew(failures, problem.failure_tolerance)),
    ...readsMeetWrites(setting, writes, nodes),
  ];
}

function refuteTooFew(failures: ClaimedSetting | undefined, asked = 0): Refutation | undefined {
  if (failures === undefined || failures.value >= asked) return undefined;
  return { computed: `the problem requires ${asked}`, evidence: 'problem.failure_tolerance' };
}

function refuteSize(quorum: ClaimedSetting | undefined, nodes: number): Refutation | undefined {
  if (quorum === undefined || (quorum.value >= 1 && quorum.value <= nodes)) return undefined;
  return { computed: `a size between 1 and ${nodes}`, evidence: 'a quorum is a set of replicas' };
}

/** If clients must see the latest write, read quorums must intersect write quorums. */
function readsMeetWrites(
  { settings: { readQuorum }, problem, faultModel }: ReviewSetting,
  writes: ClaimedSetting | undefined,
  nodes: number,
): Check[] {
  if (readQuorum === undefined || writes === undefined || consistencyOf(problem) !== 'linearizable') return [];
  const sizes = { read: readQuorum.value, write: writes.value };
  const claim = `reads ask ${sizes.read} and writes ${sizes.write} of ${nodes}, with ${problem.consistency_requirement ?? 'strong'} consistency`;
  return [{ path: readQuorum.path, claim, refutation: refuteReadWrite(nodes, sizes, faultModel) }];
}
