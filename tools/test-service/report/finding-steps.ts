/** Selects the few steps that a page draws for a finding, with their whole statements. */
import { type Exchange, senderOf } from '../../../src/engines/services/model/schedule.ts';
import { framesOf } from '../../../src/engines/services/model/source-lines.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import type { FindingStep } from '../../testing/finding-schema.ts';
import { actorOf, describeEvent, participantOf } from './describe-run.ts';
import type { Explanation } from './explain-run.ts';

const LENGTH_MAX = { statement: 20_000, reply: 2_000 };
const CALLERS_MAX = 6;

export function findingSteps({ all, key, conflict, parts, sourceOf }: Explanation): FindingStep[] {
  const isContext = (event: Exchange): boolean =>
    conflict === undefined ||
    event.role !== 'round-trip' ||
    Boolean(event.isError || event.verb === 'call' || event.fault);
  // The key steps of a long run may lack what the racing clients got.
  const responses = [...parts.keys()].map((part) =>
    all
      .slice(all.findIndex(({ event }) => event === part))
      .find(({ event }) => event.kind === 'exchange' && event.role === 'response' && event.actor === actorOf(part)),
  );
  const drawn = all.filter((step) => key.includes(step) || responses.includes(step));
  return drawn.flatMap(({ number: step, event }): FindingStep | [] => {
    const actor = participantOf(event) ?? '';
    if (event.kind === 'unheld-error')
      return { step, actor, target: event.target, text: event.text, reply: event.reply, part: parts.get(event) };
    // The order of the arrows already shows a preemption, but not that a transaction stays open.
    if (event.kind === 'deviation' && event.deviation.kind === 'switch' && event.message.verb !== 'commit') return [];
    if (event.kind !== 'exchange') return { step, actor, text: describeEvent(event) };
    if (!parts.has(event) && !isContext(event)) return [];
    const text = oneLine(event.text, LENGTH_MAX.statement);
    if (event.role !== 'round-trip')
      return { step, actor, text: event.role === 'response' ? `response ${text}` : text };
    const delay = event.wasBlocked ? 'blocks, later ' : '';
    const stack = framesOf(event).slice(0, CALLERS_MAX);
    return {
      step,
      actor: senderOf(event),
      target: event.target,
      text,
      reply: event.reply === undefined ? 'blocks' : delay + oneLine(event.reply, LENGTH_MAX.reply),
      part: parts.get(event),
      ...(sourceOf(event) !== '' && { source: sourceOf(event) }),
      ...(event.source && { stack: stack.map(({ file, line }) => `${file}:${line}`) }),
    };
  });
}
