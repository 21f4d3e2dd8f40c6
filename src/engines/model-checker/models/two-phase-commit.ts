/**
 * Two-phase commit as specified by J. Gray and L. Lamport ("Consensus on Transaction Commit", TODS 2006, appendix;
 * module TwoPhase in tlaplus/Examples): a transaction manager (TM), resource managers (RMs), and a network that is the
 * set of all messages ever sent. Messages are never removed, so a redelivery changes nothing but counts as a step.
 *
 * A state consists of four bit sets of RMs:
 *
 * - voted: the RM has sent Prepared;
 * - counted: the TM has received the RM's Prepared;
 * - ended: the RM has committed or aborted;
 * - committed: the RM has committed.
 *
 * With up to 15 RMs, two sets share a word and a state takes two words; otherwise each set has its own word. The top
 * two bits of the first word hold the TM's state, and those of the last word hold the decisions sent. With bit sets,
 * the invariant is one comparison and the enabled RMs follow from a few mask operations.
 *
 * RMs are interchangeable. The representative of an orbit is computed by a counting sort: count the RMs in each of the
 * nine local states, then write runs of ones. This takes constant time for any number of RMs.
 */
import { choice, type DeclaredValues, integer } from '../../protocols/settings.ts';
import type { Successors } from '../successors.ts';
import type { ActionDescription, StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import { defineModel, symmetrySetting } from './model-definition.ts';
import { firstOf, has, sizeOf } from './server-sets.ts';

const SEEDED_BUGS = ['none', 'commit_on_majority', 'abort_after_prepared', 'decision_not_logged'] as const;
type SeededBug = (typeof SEEDED_BUGS)[number];

const SETTINGS = {
  rms: integer(
    'rms',
    3,
    [1, 30],
  )('is the number of resource managers; without symmetry, each one multiplies the state count by about 6'),
  symmetry: symmetrySetting('none', 'order of the resource managers'),
  mistake: choice(
    'mistake',
    SEEDED_BUGS,
    'none',
  )(
    'seeds a bug: the transaction manager commits on a majority of votes, a resource manager aborts after voting, or the transaction manager loses its decision on restart',
  ),
};

export const twoPhaseCommitModel = defineModel({
  name: 'two_phase_commit',
  title: 'Two-phase commit',
  description: 'Two-phase commit over a network that is a set of messages (Gray, Lamport 2006; TwoPhase.tla).',
  settings: SETTINGS,
  build,
});

const TM_COMMITS = 0;
const TM_ABORTS = 1;
const TM_RESTARTS = 2;
const TM_RECEIVES_PREPARED = 3;
const RM_PREPARES = 4;
const RM_CHOOSES_TO_ABORT = 5;
const RM_RECEIVES_COMMIT = 6;
const RM_RECEIVES_ABORT = 7;
/** The code of an action is its kind times this, plus the RM. */
const RMS_PER_KIND = 32;

const TM_INIT = 0;
const TM_COMMITTED = 1;
const TM_ABORTED = 2;
const PREPARED = 'Prepared';
const COMMIT = 'Commit';
const ABORT = 'Abort';
const TM_STATES = ['init', 'committed', 'aborted'] as const;
const COMMIT_SENT = 1;
const ABORT_SENT = 2;

/** The shift of the highest two bits of a word. */
const TOP = 30;
const BELOW_TOP = (1 << TOP) - 1;
const PACKED_RMS_MAX = 15;

/** The positions of the bit sets within a state. */
interface Layout {
  readonly rms: number;
  /** The bit set of all RMs. */
  readonly all: number;
  readonly width: number;
  /** The word and bit offset of `counted` relative to `voted`, and of `committed` relative to `ended`. */
  readonly secondWord: number;
  readonly secondShift: number;
  readonly endedWord: number;
  readonly lastWord: number;
}

function layoutOf(rms: number): Layout {
  const all = (1 << rms) - 1;
  return rms <= PACKED_RMS_MAX
    ? { rms, all, width: 2, secondWord: 0, secondShift: PACKED_RMS_MAX, endedWord: 1, lastWord: 1 }
    : { rms, all, width: 4, secondWord: 1, secondShift: 0, endedWord: 2, lastWord: 3 };
}

function votedIn({ all }: Layout, words: Int32Array, at: number): number {
  return (words[at] as number) & all;
}

function countedIn({ all, secondWord, secondShift }: Layout, words: Int32Array, at: number): number {
  return ((words[at + secondWord] as number) >>> secondShift) & all;
}

function endedIn({ all, endedWord }: Layout, words: Int32Array, at: number): number {
  return (words[at + endedWord] as number) & all;
}

function committedIn({ all, secondWord, secondShift, endedWord }: Layout, words: Int32Array, at: number): number {
  return ((words[at + endedWord + secondWord] as number) >>> secondShift) & all;
}

function tmStateIn(words: Int32Array, at: number): number {
  return (words[at] as number) >>> TOP;
}

/** The decisions that have been sent. */
function sentIn({ lastWord }: Layout, words: Int32Array, at: number): number {
  return (words[at + lastWord] as number) >>> TOP;
}

function build({ rms, mistake, symmetry }: DeclaredValues<typeof SETTINGS>): TransitionSystem {
  const layout = layoutOf(rms);
  const system: TransitionSystem = {
    width: layout.width,
    initial: (into) => into.keepState(new Int32Array(layout.width)),
    expand: (words, at, into) => {
      expandManager(layout, mistake, words, at, into);
      expandResourceManagers(layout, mistake, words, at, into);
    },
    properties: propertiesOf(layout),
    nodeOf: (_words, _at, action) => (isTmAction(action) ? layout.rms : action % RMS_PER_KIND),
    describeState: (words, at) => describeState(layout, words, at),
    describeAction: (_words, _at, action) => describeAction(action),
  };
  if (symmetry === 'none') return system;
  return { ...system, canonicalize: (words, at) => canonicalize(layout, words, at) };
}

function expandManager(layout: Layout, mistake: SeededBug, words: Int32Array, at: number, into: Successors): void {
  const { rms, all, secondWord, secondShift, lastWord } = layout;
  const state = tmStateIn(words, at);
  if (state === TM_INIT) {
    const counted = countedIn(layout, words, at);
    if (mistake === 'commit_on_majority' ? 2 * sizeOf(counted) > rms : counted === all) {
      const next = into.copy(words, at);
      setBits(into.words, next, TM_COMMITTED << TOP);
      setBits(into.words, next + lastWord, COMMIT_SENT << TOP);
      into.keep(TM_COMMITS * RMS_PER_KIND);
    }
    const next = into.copy(words, at);
    setBits(into.words, next, TM_ABORTED << TOP);
    setBits(into.words, next + lastWord, ABORT_SENT << TOP);
    into.keep(TM_ABORTS * RMS_PER_KIND);
    for (let rest = votedIn(layout, words, at); rest !== 0; rest &= rest - 1) {
      const rm = firstOf(rest);
      const next = into.copy(words, at);
      setBits(into.words, next + secondWord, 1 << (rm + secondShift));
      into.keep(TM_RECEIVES_PREPARED * RMS_PER_KIND + rm);
    }
  } else if (mistake === 'decision_not_logged' && state === TM_COMMITTED) {
    const next = into.copy(words, at);
    clearBits(into.words, next, ~BELOW_TOP);
    clearBits(into.words, next + secondWord, all << secondShift);
    into.keep(TM_RESTARTS * RMS_PER_KIND);
  }
}

function expandResourceManagers(
  layout: Layout,
  mistake: SeededBug,
  words: Int32Array,
  at: number,
  into: Successors,
): void {
  const { all, secondWord, secondShift, endedWord } = layout;
  const sent = sentIn(layout, words, at);
  const active = all & ~endedIn(layout, words, at);
  const working = active & ~votedIn(layout, words, at);
  for (let rest = working; rest !== 0; rest &= rest - 1) {
    const rm = firstOf(rest);
    into.keepWith(words, at, 0, (words[at] as number) | (1 << rm), RM_PREPARES * RMS_PER_KIND + rm);
  }
  for (let rest = mistake === 'abort_after_prepared' ? active : working; rest !== 0; rest &= rest - 1) {
    const rm = firstOf(rest);
    const ended = (words[at + endedWord] as number) | (1 << rm);
    into.keepWith(words, at, endedWord, ended, RM_CHOOSES_TO_ABORT * RMS_PER_KIND + rm);
  }
  for (let rest = (sent & COMMIT_SENT) === 0 ? 0 : all; rest !== 0; rest &= rest - 1) {
    const rm = firstOf(rest);
    const next = into.copy(words, at) + endedWord;
    setBits(into.words, next, 1 << rm);
    setBits(into.words, next + secondWord, 1 << (rm + secondShift));
    into.keep(RM_RECEIVES_COMMIT * RMS_PER_KIND + rm);
  }
  for (let rest = (sent & ABORT_SENT) === 0 ? 0 : all; rest !== 0; rest &= rest - 1) {
    const rm = firstOf(rest);
    const next = into.copy(words, at) + endedWord;
    setBits(into.words, next, 1 << rm);
    clearBits(into.words, next + secondWord, 1 << (rm + secondShift));
    into.keep(RM_RECEIVES_ABORT * RMS_PER_KIND + rm);
  }
}

/** Sorts the RMs by vote (not voted, vote in flight, vote counted), then by outcome (active, aborted, committed). */
function canonicalize(layout: Layout, words: Int32Array, at: number): void {
  const { all, width, secondWord, secondShift, endedWord } = layout;
  const voted = votedIn(layout, words, at);
  const counted = countedIn(layout, words, at);
  const ended = endedIn(layout, words, at);
  const committed = committedIn(layout, words, at);
  let sortedEnded = 0;
  let sortedCommitted = 0;
  let end = 0;
  for (let vote = 0; vote < 3; vote++) {
    const group = vote === 0 ? all & ~voted : vote === 1 ? voted & ~counted : counted;
    end += sizeOf(group);
    sortedEnded |= runOf(end - sizeOf(group & ended), end);
    sortedCommitted |= runOf(end - sizeOf(group & committed), end);
  }
  for (let word = at; word < at + width; word++) clearBits(words, word, BELOW_TOP);
  setBits(words, at, runOf(layout.rms - sizeOf(voted), layout.rms));
  setBits(words, at + secondWord, runOf(layout.rms - sizeOf(counted), layout.rms) << secondShift);
  setBits(words, at + endedWord, sortedEnded);
  setBits(words, at + endedWord + secondWord, sortedCommitted << secondShift);
}

function propertiesOf(layout: Layout): readonly SystemProperty[] {
  const { all } = layout;
  return [
    {
      kind: 'always',
      name: 'TCConsistent',
      statement: 'No resource manager has committed while another has aborted.',
      source: 'Gray, Lamport 2006; TCommit.tla',
      holds: (words, at) => {
        const committed = committedIn(layout, words, at);
        return committed === 0 || committed === endedIn(layout, words, at);
      },
      describeViolation: (words, at) => {
        const committed = committedIn(layout, words, at);
        const aborted = endedIn(layout, words, at) & ~committed;
        return `${nameOf(firstOf(committed))} has committed and ${nameOf(firstOf(aborted))} has aborted`;
      },
    },
    {
      kind: 'sometimes',
      name: 'abort agreement',
      statement: 'All resource managers abort.',
      reached: (words, at) => endedIn(layout, words, at) === all && committedIn(layout, words, at) === 0,
    },
    {
      kind: 'sometimes',
      name: 'commit agreement',
      statement: 'All resource managers commit.',
      reached: (words, at) => committedIn(layout, words, at) === all,
    },
  ];
}

/** Uses the variable names of TwoPhase.tla. */
function describeState(layout: Layout, words: Int32Array, at: number): StateDescription {
  const voted = votedIn(layout, words, at);
  const counted = countedIn(layout, words, at);
  const ended = endedIn(layout, words, at);
  const committed = committedIn(layout, words, at);
  const sent = sentIn(layout, words, at);
  const rms = Array.from({ length: layout.rms }, (_, rm) => rm);
  return {
    rmState: rms.map((rm) => {
      if (has(ended, rm)) return has(committed, rm) ? 'committed' : 'aborted';
      return has(voted, rm) ? 'prepared' : 'working';
    }),
    tmState: TM_STATES[tmStateIn(words, at)],
    tmPrepared: rms.filter((rm) => has(counted, rm)).map(nameOf),
    msgs: [
      ...rms.filter((rm) => has(voted, rm)).map((rm) => `Prepared ${nameOf(rm)}`),
      ...((sent & COMMIT_SENT) === 0 ? [] : ['Commit']),
      ...((sent & ABORT_SENT) === 0 ? [] : ['Abort']),
    ],
  };
}

function describeAction(action: number): ActionDescription {
  const rm = nameOf(action % RMS_PER_KIND);
  switch (Math.floor(action / RMS_PER_KIND)) {
    case TM_COMMITS:
      return { text: 'tm commits', process: 'tm' };
    case TM_ABORTS:
      return { text: 'tm aborts', process: 'tm' };
    case TM_RESTARTS:
      return { text: 'tm restarts and has forgotten its decision', process: 'tm', isFault: true };
    case TM_RECEIVES_PREPARED:
      return { text: `tm receives ${PREPARED} from ${rm}`, process: 'tm', from: rm, message: PREPARED };
    case RM_PREPARES:
      return { text: `${rm} prepares`, process: rm };
    case RM_CHOOSES_TO_ABORT:
      return { text: `${rm} chooses to abort`, process: rm };
    case RM_RECEIVES_COMMIT:
      return { text: `${rm} receives ${COMMIT}`, process: rm, from: 'tm', message: COMMIT };
    default:
      return { text: `${rm} receives ${ABORT}`, process: rm, from: 'tm', message: ABORT };
  }
}

function isTmAction(action: number): boolean {
  return action < RM_PREPARES * RMS_PER_KIND;
}

function nameOf(rm: number): string {
  return `rm ${rm + 1}`;
}

function setBits(words: Int32Array, index: number, bits: number): void {
  words[index] = (words[index] as number) | bits;
}

function clearBits(words: Int32Array, index: number, bits: number): void {
  words[index] = (words[index] as number) & ~bits;
}

/** A mask of the bits from `start` (inclusive) to `end` (exclusive). */
function runOf(start: number, end: number): number {
  return (1 << end) - (1 << start);
}
