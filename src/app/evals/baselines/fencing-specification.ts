/**
 * Runs many random walks through the specification, recording the visited states and the shortest path to a violation.
 * An exhaustive search would be just as short, so this family is weaker evidence for the tools than the others.
 */
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

const WALKS = 300;
const STEPS = 60;

export const fencingSpecificationBaseline: Baseline = ({ question }) => {
  const numberIn = (pattern: RegExp): number => Number(pattern.exec(question)?.[1]);
  const clients = numberIn(/set of (\d+) model values/);
  const maxToken = numberIn(/token < (\d+)/);
  const maxWrites = numberIn(/writes < (\d+)/);
  const tolerated = numberIn(/stale <= (\d+)/);
  const storeCompares = question.includes('t >= highest');
  const clientCompares = question.includes('held[c] >= highest');
  const losesHighestOnRestart = question.includes("highest' = 0\n");
  const rng = createPrng(1);
  const seen = new Set<string>();
  let pathLength = 0;
  for (let walk = 0; walk < WALKS; walk += 1) {
    const held = Array.from({ length: clients }, () => 0);
    const sent = new Set<number>();
    let holder = -1;
    let token = 0;
    let highest = 0;
    let newest = 0;
    let writes = 0;
    let stale = 0;
    for (let length = 1; length <= STEPS; length += 1) {
      seen.add(JSON.stringify([holder, token, held, [...sent].sort((a, b) => a - b), highest, newest, writes, stale]));
      if (stale > tolerated && (pathLength === 0 || length < pathLength)) pathLength = length;
      const client = rng.nextInt(clients);
      const heldToken = held[client] ?? 0;
      const stored = [...sent][rng.nextInt(Math.max(1, sent.size))];
      const action = rng.nextInt(5);
      if (action === 0 && holder === -1 && token < maxToken) {
        token += 1;
        holder = client;
        held[client] = token;
      } else if (action === 1) holder = -1;
      else if (action === 2 && heldToken > 0 && (!clientCompares || heldToken >= highest)) sent.add(heldToken);
      else if (action === 3 && stored !== undefined && writes < maxWrites && (!storeCompares || stored >= highest)) {
        sent.delete(stored);
        writes += 1;
        stale += stored < newest ? 1 : 0;
        highest = stored;
        newest = Math.max(stored, newest);
      } else if (action === 4) {
        sent.clear();
        if (losesHighestOnRestart) highest = 0;
      }
    }
  }
  return { verdict: pathLength === 0 ? 'holds' : 'violated', steps: Math.max(0, pathLength - 1), states: seen.size };
};
