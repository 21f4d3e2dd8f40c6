/** Chooses the recipient of a handoff that names none, by the topic of its reason. */
import type { Additions } from '../../src/kernel/answer.ts';
import { findName } from '../../src/kernel/names.ts';
import { arg, listText, text } from '../../src/kernel/text.ts';
import type { HandoffRequest } from '../../src/runtime/schemas/handoff.ts';
import { EXPERTISE } from '../design/handoff.ts';

const TOPICS: Readonly<Record<string, RegExp>> = {
  '01-system-design-fundamentals': /\b(?:architectur|fundamental|high.level|system.design|scalability|capacity)/i,
  '03-database-design': /\b(?:database|db\b|schema|sql\b|index|data.model)/i,
  '06-message-queues': /\b(?:queu|messag|broker|events?\b|pub.?sub)/i,
};

/** Any design has an architecture, so another topic has priority over this agent's. */
const GENERALIST = '01-system-design-fundamentals';

/** Addresses an agent only if it alone fits and the caller can reach it. Otherwise the remedy offers the candidates. */
export function route({ to, reason, agents, visited }: HandoffRequest): { readonly to: string } & Additions {
  const matches = Object.keys(TOPICS).filter((name) => TOPICS[name]?.test(reason));
  const fitting = matches.length > 1 ? matches.filter((name) => name !== GENERALIST) : matches;
  const isNew = (name: string): boolean => findName(name, visited) === undefined;
  const reachable = agents.filter(isNew);
  const chosen = fitting.length === 1 ? reachable.find((name) => findName(name, fitting) !== undefined) : undefined;
  if (chosen !== undefined)
    return {
      to: chosen,
      conditions: [text`The reason selected this recipient. The argument ${arg('to')} overrides it.`],
    };
  const candidates = (agents.length > 0 ? reachable : fitting.filter(isNew)).map((name) =>
    EXPERTISE.has(name) ? text`${arg('to', name)} (${EXPERTISE.get(name) ?? ''})` : arg('to', name),
  );
  const remedy = text`To address an agent that you can reach, set ${listText(candidates, 'or')}.`;
  return { to, remedy: candidates.length === 0 ? undefined : remedy };
}
