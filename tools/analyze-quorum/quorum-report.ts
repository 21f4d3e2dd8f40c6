/**
 * The answer of `analyze_quorum`: from a request to everything that is computed about the quorum system it means.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { QUORUMS_LISTED } from '../../src/kernel/assumed.ts';
import { type Budget, type Progress, shareOf, stepBudget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import { modelOf } from './build-model.ts';
import { availabilityOf, describeAvailability, describeDurability } from './describe-availability.ts';
import { describeStrategy, goalAssumptions, strategyOf } from './describe-strategy.ts';
import { describeStructure } from './describe-structure.ts';
import type { QuorumFindings } from './findings.ts';
import { withIgnoredArguments } from './ignored.ts';
import { nextSteps } from './next-steps.ts';
import { presentState } from './present-state.ts';
import { gatherQuorumEvidence } from './quorum-evidence.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';
import { modelOfSearch } from './searched-model.ts';
import { verdictOf } from './verdict.ts';

type QuorumAnswer = WithVerdict<Omit<QuorumReport, 'reproduce'>>;

const AVAILABILITY_STEPS = 25_000_000;
const STEPS_AFTER_SEARCH = 2_000_000;

export function reportOnQuorums(request: QuorumRequest, budget: Budget, progress: Progress): QuorumAnswer {
  const searched = request.search ? modelOfSearch(request, budget, searchPart(progress)) : undefined;
  const model = searched?.model ?? modelOf(request);
  // A search may spend all of the budget; what it found is small enough to be analysed all the same.
  const rest = searched === undefined ? budget : stepBudget(STEPS_AFTER_SEARCH);
  progress(60, 100, 'quorums');
  const structure = describeStructure(model, request.list_limit ?? QUORUMS_LISTED, rest);
  progress(70, 100, 'strategy');
  const strategy = searched?.strategy ?? strategyOf(model.system, request, rest);
  progress(90, 100, 'availability');
  const findings: QuorumFindings = {
    model,
    structure,
    strategy,
    availability: availabilityOf(model.system, shareOf(rest, AVAILABILITY_STEPS)),
    durability: request.durability === undefined ? undefined : describeDurability(request.durability),
    search: searched?.search,
    now: presentState(model, request, rest),
  };
  return withIgnoredArguments(assemble(request, findings), request, model);
}

/** A search is the longest part where there is one. */
function searchPart(progress: Progress): Progress {
  return (done, total, message) => progress(Math.floor((60 * done) / total), 100, message);
}

function assemble(request: QuorumRequest, findings: QuorumFindings): QuorumAnswer {
  const { model, structure, strategy, availability, durability, search, now } = findings;
  const { membership } = model;
  return {
    ...verdictOf(request, findings),
    ...describeStrategy(model.system, strategy, request),
    node_count: model.system.nodes.length,
    formula: model.formula,
    ...structure,
    ...defined({ now, membership, search, durability }),
    ...defined({ availability: availability && describeAvailability(availability) }),
    evidence: gatherQuorumEvidence(findings),
    assumptions: assumptionsOf(request, findings),
    references: [...new Set(model.references)].map((id) => reference(id)),
    next_steps: nextSteps(request, findings),
  };
}

function assumptionsOf(request: QuorumRequest, { model, availability }: QuorumFindings): string[] {
  const { system } = model;
  const assumptions = [...(model.remarks ?? []), ...model.assumptions, ...goalAssumptions(request)];
  if (availability !== undefined) {
    assumptions.push(
      system.zones.length > 0
        ? 'Failures are independent, except that a failed zone takes down everything in it.'
        : 'Nodes fail independently of each other.',
    );
    const silent = system.nodes.filter((node) => node.availability === undefined).length;
    if (silent > 0) assumptions.push(`${plural(silent, 'node')} without an availability: counted as always up.`);
  }
  return assumptions;
}
