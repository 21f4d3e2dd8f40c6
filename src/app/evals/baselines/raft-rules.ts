/**
 * Runs random walks on a hand translation of the question's rules. Any translation has the same transitions, so the
 * family's are reused.
 */
import { initialRaftStates, RAFT_PROPERTIES, type RaftSetup, raftSteps, violatesRaft } from '../families/raft-rules.ts';
import type { Baseline } from './baseline.ts';
import { randomWalks } from './random-walks.ts';

export const raftRulesBaseline: Baseline = ({ question }) => {
  const numberIn = (pattern: RegExp): number => Number(pattern.exec(question)?.[1]);
  const properties = Object.keys(RAFT_PROPERTIES) as RaftSetup['property'][];
  const setup: RaftSetup = {
    servers: numberIn(/^(\d+) servers/),
    maxTerm: numberIn(/a term above (\d+)/),
    maxLog: numberIn(/more than (\d+) entr/),
    missing: missingIn(question),
    property: properties.find((each) => question.includes(`always true: ${RAFT_PROPERTIES[each]}?`)) ?? 'LogMatching',
  };
  const { steps } = randomWalks(
    initialRaftStates(setup),
    (state) => raftSteps(state, setup),
    (state) => violatesRaft(state, setup.property),
  );
  return { verdict: steps === undefined ? 'holds' : 'violated', steps: steps ?? 0 };
};

function missingIn(question: string): RaftSetup['missing'] {
  if (question.includes('its term is 0 again')) return 'vote_not_durable';
  if (question.includes('its log is empty again')) return 'log_not_durable';
  if (!question.includes('better log than i')) return 'vote_without_log_check';
  if (!question.includes('both have the same term in entry n')) return 'copy_without_log_check';
  return question.includes('if that is of its own term') ? 'none' : 'commit_earlier_terms';
}
