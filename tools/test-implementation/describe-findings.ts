/** The part of an answer that states the findings of a run, whether it was real or simulated. */

import type { Finding } from '../../src/engines/harness/checks/finding.ts';
import type { Answer } from '../../src/kernel/answer.ts';
import { capitalize, plural } from '../../src/kernel/format.ts';
import { text } from '../../src/kernel/text.ts';

/** An answer states this many findings, and counts the rest. */
export const STATED_FINDINGS_MAX = 2;

interface Context {
  /** A clause that continues the first finding, with its leading comma. */
  readonly doubt?: string;
  /** Sentences about the faults behind the first finding. */
  readonly circumstances?: readonly string[];
}

export function describeFindings(
  first: Finding,
  [second, ...others]: readonly Finding[],
  nodes: readonly string[],
  { doubt = '', circumstances = [] }: Context = {},
): Answer {
  const {
    outcome,
    facts = [],
    conditions = [],
  } = first.answer ?? { outcome: `${capitalizeUnlessName(first.text, nodes)}${doubt}.` };
  return {
    outcome,
    facts: [
      ...circumstances,
      // The second finding often explains the first, e.g. a stale read and the node that served it locally.
      second && text`Also: ${second.answer?.outcome ?? `${second.text}.`}`,
      others.length === 0 ? undefined : `${plural(others.length, 'more finding')}.`,
      ...facts,
    ],
    conditions: [...conditions, first.waiver, second?.waiver],
  };
}

/** The name of a node keeps its case. */
function capitalizeUnlessName(clause: string, names: readonly string[]): string {
  const [word = ''] = clause.split(/[ :,]/, 1);
  return names.includes(word) ? clause : capitalize(clause);
}
