/**
 * What each node knows while a script runs: every update counts one more of its node, and a merge takes over what the
 * other one knows. So of any two updates it is certain which one's maker knew the other, and it is this order, not that
 * of the lines, by which losses are judged.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { byNameAndNumber } from './happened-before.ts';
import type { NumberedStep } from './replica.ts';
import type { Step } from './steps.ts';

/** Every strategy plays them all, and most take time in proportion to what is there. */
const STEPS_MAX = 1_000;

export interface KnownUpdate extends NumberedStep {
  /** What its maker knew before. */
  readonly context: Clock;
}

/** Nodes go by their numbers. */
export type Move =
  | { readonly kind: 'update'; readonly update: KnownUpdate }
  | { readonly kind: 'merge'; readonly into: number; readonly from: number };

export interface Script {
  readonly nodes: readonly string[];
  readonly moves: readonly Move[];
  readonly updates: readonly KnownUpdate[];
}

export function knows(later: KnownUpdate, earlier: KnownUpdate): boolean {
  return (later.context[earlier.number] ?? 0) >= earlier.ordinal;
}

/** Without a timestamp a step is 1 ms after the one before it. */
export function knownUpdates(steps: readonly Step[]): Script {
  if (steps.length > STEPS_MAX) {
    return fail('input/too_large', {
      message: 'the script has too many updates to compare strategies',
      path: 'operations',
      received: `${steps.length} steps`,
      expected: `at most ${STEPS_MAX}`,
      nextStep: 'Send the part in which the conflict arises.',
    });
  }
  const nodes = [...new Set(steps.filter(({ action }) => action !== 'sync').map(({ node }) => node))].sort(
    byNameAndNumber,
  );
  const clocks: Clock[] = nodes.map(() => NO_CLOCK);
  const moves: Move[] = [];
  let stampMs = 0;
  for (const [index, step] of steps.entries()) {
    stampMs = step.timestampMs ?? stampMs + 1;
    const merges = mergesOf(step, index, nodes);
    for (const { into, from } of merges) clocks[into] = joinClocks(clocks[into] ?? NO_CLOCK, clocks[from] ?? NO_CLOCK);
    moves.push(...merges);
    if (step.action === 'sync' || step.action === 'merge') continue;
    const number = nodes.indexOf(step.node);
    const context = clocks[number] ?? NO_CLOCK;
    const ordinal = (context[number] ?? 0) + 1;
    clocks[number] = withEntry(context, number, ordinal);
    moves.push({ kind: 'update', update: { ...step, number, ordinal, stampMs, context } });
  }
  return { nodes, moves, updates: moves.flatMap((move) => (move.kind === 'update' ? [move.update] : [])) };
}

type Merge = Extract<Move, { kind: 'merge' }>;

/** When all merge, the first one gathers everything and the others take it from there. */
function mergesOf({ action, node, peer }: Step, index: number, nodes: readonly string[]): Merge[] {
  const others = nodes.map((_, number) => number).slice(1);
  if (action === 'sync') {
    const gathered = others.map((from): Merge => ({ kind: 'merge', into: 0, from }));
    return [...gathered, ...others.map((into): Merge => ({ kind: 'merge', into, from: 0 }))];
  }
  if (action !== 'merge') return [];
  const from = nodes.indexOf(peer ?? '');
  if (from !== -1) return [{ kind: 'merge', into: nodes.indexOf(node), from }];
  return fail('input/conflict', {
    message: 'the script merges the state of a node that does nothing',
    path: `operations[${index}]`,
    received: renderReceived(peer ?? null),
    expected: `one of ${nodes.join(', ')}`,
    nextStep: `Write it like "${node} merges ${nodes.find((each) => each !== node) ?? 'B'}".`,
  });
}
