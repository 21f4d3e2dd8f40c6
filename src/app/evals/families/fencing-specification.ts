/**
 * A TLA+ specification of a lock service that issues fencing tokens and a store that should reject stale tokens. Some
 * variants have a bug. The key comes from a breadth-first search of the same transitions, implemented below, so the
 * first violation found is at the end of a shortest path.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const fencingSpecification: Family = {
  name: 'fencing-specification',
  unit: 'writes',
  sizeMin: 2,
  sizeMax: 8,
  generate,
};

/**
 * The store rejects stale tokens (correct), loses its highest token on restart, accepts every token, or relies on the
 * client to compare before sending.
 */
const STORES = ['right', 'forgets', 'accepts all', 'client compares'] as const;

interface Setup {
  readonly store: (typeof STORES)[number];
  readonly clients: number;
  readonly maxToken: number;
  readonly maxWrites: number;
  readonly tolerated: number;
}

function generate(size: number, rng: Prng): Instance {
  const setup: Setup = {
    store: pick(STORES, rng),
    clients: 2 + rng.nextInt(2),
    maxToken: 2 + rng.nextInt(3),
    maxWrites: size,
    tolerated: rng.nextInt(Math.min(size, 3)),
  };
  const specification = render(setup);
  const constants = {
    Clients: `{${upTo(setup.clients)
      .map((index) => `c${index + 1}`)
      .join(', ')}}`,
    NoOne: 'NoOne',
  };
  const { states, pathLength } = explore(setup);
  const call = { specification, constants, check_deadlock: false };
  return {
    question:
      `A specification in TLA+. Clients is a set of ${setup.clients} model values, NoOne another. Is FewStale an invariant? Give verdict, holds or violated; steps, how many steps ` +
      'after the initial state a shortest path to a violation has, or 0 if there is none; and states, how many distinct states are reachable if one goes on after ' +
      `violations, without symmetry reduction.\n\n${specification}`,
    answer: { verdict: pathLength === 0 ? 'holds' : 'violated', steps: Math.max(0, pathLength - 1), states },
    grading: { verdict: 'verdict' },
    calls: [
      { tool: 'check_specification', input: call, finds: { states: 'states.distinct' } },
      {
        tool: 'check_specification',
        input: { ...call, invariants: ['FewStale'] },
        finds: { verdict: 'verdict', steps: 'summary | match /violated after (\\d+) step/ | or 0' },
      },
    ],
  };
}

function render({ store, maxToken, maxWrites, tolerated }: Setup): string {
  return String.raw`---- MODULE Fencing ----
EXTENDS Naturals
CONSTANTS Clients, NoOne
VARIABLES holder, token, held, sent, highest, newest, writes, stale
vars == <<holder, token, held, sent, highest, newest, writes, stale>>

Init ==
  /\ holder = NoOne /\ token = 0 /\ held = [c \in Clients |-> 0] /\ sent = {}
  /\ highest = 0 /\ newest = 0 /\ writes = 0 /\ stale = 0

Acquire(c) ==
  /\ holder = NoOne /\ token < ${maxToken}
  /\ holder' = c /\ token' = token + 1 /\ held' = [held EXCEPT ![c] = token + 1]
  /\ UNCHANGED <<sent, highest, newest, writes, stale>>

\* The client does not learn of it.
Expire ==
  /\ holder # NoOne /\ holder' = NoOne
  /\ UNCHANGED <<token, held, sent, highest, newest, writes, stale>>

Send(c) ==
  /\ held[c] > 0${store === 'client compares' ? ' /\\ held[c] >= highest' : ''}
  /\ sent' = sent \cup {held[c]}
  /\ UNCHANGED <<holder, token, held, highest, newest, writes, stale>>

Store(t) ==
  /\ writes < ${maxWrites}${store === 'right' || store === 'forgets' ? ' /\\ t >= highest' : ''}
  /\ sent' = sent \ {t} /\ writes' = writes + 1 /\ highest' = t
  /\ newest' = IF t > newest THEN t ELSE newest
  /\ stale' = IF t < newest THEN stale + 1 ELSE stale
  /\ UNCHANGED <<holder, token, held>>

Restart ==
  /\ sent' = {}${store === 'forgets' ? " /\\ highest' = 0" : " /\\ highest' = highest"}
  /\ UNCHANGED <<holder, token, held, newest, writes, stale>>

Next == Expire \/ Restart \/ (\E c \in Clients : Acquire(c) \/ Send(c)) \/ (\E t \in sent : Store(t))
Spec == Init /\ [][Next]_vars
FewStale == stale <= ${tolerated}
====`;
}

interface State {
  /** Index of a client, or -1. */
  readonly holder: number;
  readonly token: number;
  readonly held: readonly number[];
  readonly sent: readonly number[];
  readonly highest: number;
  readonly newest: number;
  readonly writes: number;
  readonly stale: number;
}

function explore(setup: Setup): { readonly states: number; readonly pathLength: number } {
  const held = upTo(setup.clients).map(() => 0);
  let level: State[] = [{ holder: -1, token: 0, held, sent: [], highest: 0, newest: 0, writes: 0, stale: 0 }];
  const seen = new Set(level.map(keyOf));
  let pathLength = 0;
  for (let length = 1; level.length > 0; length += 1) {
    if (pathLength === 0 && level.some(({ stale }) => stale > setup.tolerated)) pathLength = length;
    const next: State[] = [];
    for (const state of level.flatMap((each) => successors(each, setup))) {
      const key = keyOf(state);
      if (!seen.has(key)) next.push(state);
      seen.add(key);
    }
    level = next;
  }
  return { states: seen.size, pathLength };
}

function keyOf({ holder, token, held, sent, highest, newest, writes, stale }: State): string {
  return [holder, token, held.join(), sent.join(), highest, newest, writes, stale].join(' ');
}

function successors(state: State, { store, maxToken, maxWrites }: Setup): State[] {
  const { holder, token, held, sent, highest, newest, writes, stale } = state;
  const next: State[] = [{ ...state, sent: [], highest: store === 'forgets' ? 0 : highest }];
  if (holder !== -1) next.push({ ...state, holder: -1 });
  for (const [client, heldToken] of held.entries()) {
    if (holder === -1 && token < maxToken) {
      next.push({ ...state, holder: client, token: token + 1, held: held.with(client, token + 1) });
    }
    const maySend = heldToken > 0 && (store !== 'client compares' || heldToken >= highest);
    if (maySend && !sent.includes(heldToken)) next.push({ ...state, sent: [...sent, heldToken].sort((a, b) => a - b) });
  }
  const isChecked = store === 'right' || store === 'forgets';
  for (const t of sent.filter((each) => writes < maxWrites && (!isChecked || each >= highest))) {
    const isStale = t < newest;
    const after = { highest: t, newest: Math.max(t, newest), writes: writes + 1, stale: stale + Number(isStale) };
    next.push({ ...state, ...after, sent: sent.filter((each) => each !== t) });
  }
  return next;
}
