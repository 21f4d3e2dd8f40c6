/**
 * Properties of FaB Paxos (TDSC 2006, section 1), stated over the correct nodes. A value is chosen in a view once
 * enough correct acceptors have accepted it, or hold a commit proof for it, that every later progress certificate
 * reflects it. It need not have been learned.
 */
import { countBits } from '../paxos/phase-quorums.ts';
import { checkedOnChanges, type Monitor, type Property, type ViolationMessage } from '../property.ts';
import { type FabConfig, type FabState, reportsForView } from './fab-paxos-state.ts';
import { verdictOf } from './vouching.ts';

const SOURCE = 'martin2006';

export function fabProperties(config: FabConfig): readonly Property<FabState>[] {
  return [
    {
      kind: 'always',
      name: 'at most one value chosen',
      statement:
        'At most one value is chosen, i.e. accepted in one view by ⌈(n + f + 1)/2⌉ correct nodes, or backed by commit proofs at ⌈(n - f + 1)/2⌉ (CS2).',
      source: SOURCE,
      ...checkedOnChanges(() => createChosenCheck(config)),
    },
    {
      kind: 'always',
      name: 'agreement',
      statement: 'No two correct nodes learn different values (CS3).',
      source: SOURCE,
      holds: ({ states }) => checkAgreement(config, states),
    },
    {
      kind: 'always',
      name: 'validity',
      statement: 'Correct nodes accept and learn only values that a client proposed (CS1).',
      source: SOURCE,
      monitor: () => validityMonitor(config),
    },
    {
      kind: 'sometimes',
      name: 'a value is learned',
      statement: 'Some correct node has learned the outcome.',
      reached: ({ states }) => states.some((state) => isCorrect(config, state) && state.learned !== null),
    },
    {
      kind: 'sometimes',
      name: 'a certificate vouches for one value',
      statement: 'A progress certificate forces a later leader to propose a specific value.',
      reached: ({ states }) => states.some((state) => isCorrect(config, state) && isProposalForced(state)),
    },
    {
      kind: 'eventually',
      name: 'eventual decision',
      statement: 'Once a client has proposed a value, every correct node learns one (CL1 and CL2).',
      source: SOURCE,
      holds: ({ states, up }) => checkDecided(config, states, up),
    },
  ];
}

function isCorrect({ byzantine }: FabConfig, { self }: FabState): boolean {
  return self >= byzantine;
}

/** Bitmasks of the correct nodes that accepted the value in the view, and of those that hold a commit proof for it. */
interface Tally {
  readonly view: number;
  readonly value: number;
  accepted: number;
  proven: number;
}

/** When a node restarts, removes the votes that it lost because they were not yet durable. */
function createChosenCheck(config: FabConfig): NonNullable<Monitor<FabState>['changed']> {
  const tallies: Tally[] = [];
  return (node, before, after) => {
    if (!isCorrect(config, after)) return undefined;
    const { acceptedView, proof } = after;
    if (before !== undefined && before.acceptedView === acceptedView && before.proof === proof) return undefined;
    if (before === undefined) removeLostVotes(tallies, 1 << node, acceptedView, proof?.view ?? -1);
    recordVotes(tallies, after);
    return checkSingleChosen(tallies, config);
  };
}

function recordVotes(tallies: Tally[], { self, acceptedView, accepted, proof }: FabState): void {
  if (accepted !== null) tallyOf(tallies, acceptedView, accepted).accepted |= 1 << self;
  if (proof !== null) tallyOf(tallies, proof.view, proof.value).proven |= 1 << self;
}

function tallyOf(tallies: Tally[], view: number, value: number): Tally {
  const existing = tallies.find((each) => each.view === view && each.value === value);
  if (existing !== undefined) return existing;
  const tally = { view, value, accepted: 0, proven: 0 };
  tallies.push(tally);
  return tally;
}

function removeLostVotes(tallies: readonly Tally[], bit: number, acceptedView: number, provenView: number): void {
  for (const tally of tallies) {
    if (tally.view > acceptedView) tally.accepted &= ~bit;
    if (tally.view > provenView) tally.proven &= ~bit;
  }
}

function isChosen({ accepted, proven }: Tally, { commitQuorum, vouchingReports }: FabConfig): boolean {
  return countBits(accepted) >= commitQuorum || countBits(proven) >= vouchingReports;
}

function checkSingleChosen(tallies: readonly Tally[], config: FabConfig): ViolationMessage {
  const chosen = tallies.filter((each) => isChosen(each, config)).sort((a, b) => a.view - b.view);
  const [first] = chosen;
  const other = chosen.find(({ value }) => value !== first?.value);
  if (first === undefined || other === undefined) return undefined;
  return `${first.value} is chosen in view ${first.view} and ${other.value} in view ${other.view}`;
}

function checkAgreement(config: FabConfig, states: readonly FabState[]): ViolationMessage {
  const learners = states.filter((state) => isCorrect(config, state) && state.learned !== null);
  const [first] = learners;
  const other = learners.find(({ learned }) => learned !== first?.learned);
  return first === undefined || other === undefined
    ? undefined
    : `n${first.self + 1} has learned ${first.learned} but n${other.self + 1} has learned ${other.learned}`;
}

/** Skips a node's initial state, because its values were checked before they were persisted. */
function validityMonitor(config: FabConfig): Monitor<FabState> {
  const proposed: number[] = [];
  const record = (value: number | null): void => {
    if (value !== null && !proposed.includes(value)) proposed.push(value);
  };
  return {
    changed: (node, before, after) => {
      record(after.wanted);
      for (const decoy of after.decoys) record(decoy);
      if (!isCorrect(config, after) || before === undefined) return undefined;
      const { accepted, learned } = after;
      if (accepted !== null && !proposed.includes(accepted))
        return `n${node + 1} has accepted ${accepted}, which no client proposed`;
      return learned === null || proposed.includes(learned)
        ? undefined
        : `n${node + 1} has learned ${learned}, which no client proposed`;
    },
  };
}

function isProposalForced(state: FabState): boolean {
  const { config, view, proposal } = state;
  const reports = reportsForView(state).slice(0, config.certificateSize);
  return view > 0 && proposal?.view === view && verdictOf(reports, config).kind === 'only';
}

function checkDecided(config: FabConfig, states: readonly FabState[], up: readonly boolean[]): ViolationMessage {
  const correct = states.filter((state) => isCorrect(config, state));
  const isProposed = correct.some(({ wanted, accepted, learned }) => (wanted ?? accepted ?? learned) !== null);
  const undecidedNode = correct.find(({ self, learned }) => up[self] === true && learned === null);
  if (!isProposed || undecidedNode === undefined) return undefined;
  const stuck = correct.find((state) => isStuck(state));
  const reason =
    stuck === undefined ? '' : `: the certificate of n${stuck.self + 1} in view ${stuck.view} vouches for no value`;
  return `n${undecidedNode.self + 1} has not learned a value${reason}`;
}

function isStuck(state: FabState): boolean {
  const { config, self, view } = state;
  const reports = reportsForView(state).slice(0, config.certificateSize);
  const isLeading = view > 0 && view % config.nodes === self && reports.length === config.certificateSize;
  return isLeading && verdictOf(reports, config).kind === 'none';
}
