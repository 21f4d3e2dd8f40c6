/**
 * Fault parameters for explicit quorums: the number of Byzantine nodes and the quorum overlap that they require.
 * D. Malkhi, M. Reiter, "Byzantine Quorum Systems", Distributed Computing 11(4), 1998, 10.1007/s004460050050.
 */

import { fail } from '../../kernel/failure.ts';
import { suggestCall } from '../../kernel/suggested-call.ts';
import { arg, type Text, text } from '../../kernel/text.ts';
import type { SurvivalRequest } from './request.ts';

export interface FaultParameters {
  readonly byzantineFaults: number;
  /** Required overlap of two quorums, in nodes. */
  readonly requiredIntersection: number;
  /** Maximum number of failures tolerated with the given overlap. */
  readonly toleranceOf: (sharedNodes: number) => number;
  readonly assumptions: readonly Text[];
}

const UNLIMITED = (): number => Number.POSITIVE_INFINITY;

const CRASH: FaultParameters = { byzantineFaults: 0, requiredIntersection: 1, toleranceOf: UNLIMITED, assumptions: [] };

export function faultsOf(request: SurvivalRequest): FaultParameters {
  const { fault_model: model, byzantine_quorums: kind } = request;
  if (model === 'crash') return CRASH;
  if (kind === 'opaque') return failOnOpaque();
  const argument = model === 'byzantine' ? 'failure_tolerance' : 'byzantine_failures';
  const requested = request[argument];
  const byzantineFaults = requested ?? 1;
  const overlapPerFault = kind === 'masking' ? 2 : 1;
  return {
    byzantineFaults,
    requiredIntersection: overlapPerFault * byzantineFaults + 1,
    // In the hybrid model the overlap limits only the Byzantine failures, not the total.
    toleranceOf: model === 'hybrid' ? UNLIMITED : (shared) => Math.max(0, Math.floor((shared - 1) / overlapPerFault)),
    assumptions:
      requested === undefined ? [text`${arg(argument)} was not given, so one Byzantine node is assumed.`] : [],
  };
}

function failOnOpaque(): never {
  return fail('input/conflict', {
    message: 'opaque quorums can be sized from a node count, but explicit opaque quorums cannot be checked',
    path: 'byzantine_quorums',
    received: '"opaque"',
    expected: '"dissemination" or "masking"',
    ...suggestCall('For example', 'analyze_quorum', {
      node_count: 6,
      fault_model: 'byzantine',
      byzantine_quorums: 'opaque',
    }),
  });
}
