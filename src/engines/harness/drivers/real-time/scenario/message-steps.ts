/** The steps that act on individual messages, for a driver whose messages the harness routes. */

import { invariant } from '../../../../../kernel/invariant.ts';
import { describeMessages } from '../../../describe-messages.ts';
import { CLIENT, type Step } from '../../../scenario.ts';
import { faultKindOf } from '../../simulated/fault-kinds.ts';
import type { MessageRule } from '../../simulated/faulty-network.ts';
import { ImpossibleStep } from '../../simulated/node-names.ts';
import { type MessagePattern, matches, type Packet, TO_CLIENT } from '../../simulated/packet.ts';
import type { MessageControl } from '../real-time-driver.ts';
import type { LiveScenario, LiveStepRecord } from './live-scenario.ts';

const EFFECTS: Readonly<Record<MessageRule['action'], string>> = {
  hold: 'held',
  'hold-copy': 'delivered and held',
  drop: 'dropped',
  duplicate: 'duplicated',
  delay: 'delayed',
};

export async function addRule(
  action: MessageRule['action'],
  scenario: LiveScenario,
  record: LiveStepRecord,
): Promise<void> {
  const { step } = record;
  const { count = Infinity, probability = 1, skip = 0, ms = action === 'delay' ? scenario.electionMs : 0 } = step;
  const pattern = await patternOf(scenario, step);
  const rule = { action, pattern, count, probability, skip, delayUs: 1_000 * ms, affected: 0 };
  const kind = faultKindOf(step);
  invariant(kind !== undefined, 'a rule is a fault');
  const description = `${describeMessages(step)} ${EFFECTS[action]}`;
  const target = { targetNode: (pattern.from ?? pattern.to)?.[0] ?? 0, links: [], processes: [], description };
  record.effect = rule;
  record.fault = scenario.faults.start(kind, target, () => {
    messagesOf(scenario).rules.addRule(rule);
    return { affected: () => rule.affected, end: () => Promise.resolve() };
  });
}

export async function release(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { rules } = messagesOf(scenario);
  const pattern = await patternOf(scenario, record.step);
  // The message may still be on its way to the hold.
  const isHeld = (): boolean => rules.heldPackets.some((packet) => matches(pattern, packet));
  await scenario.clock.until(isHeld, scenario.requests.responseMs);
  record.effect = { affected: rules.release(pattern, record.step.count) };
}

export async function waitForMessage(scenario: LiveScenario, record: LiveStepRecord): Promise<void> {
  const { count = 1, ms = scenario.stage.timeouts.failoverMs } = record.step;
  const { observers } = messagesOf(scenario);
  const pattern = await patternOf(scenario, record.step);
  const effect = { affected: 0 };
  record.effect = effect;
  let onSent = (): void => {};
  const sent = new Promise<void>((resolve) => {
    onSent = resolve;
  });
  const observer = (packet: Packet): void => {
    if (effect.affected < count && matches(pattern, packet) && ++effect.affected === count) onSent();
  };
  observers.add(observer);
  try {
    const isSent = await scenario.clock.until(() => effect.affected >= count, ms, sent);
    if (!isSent && effect.affected > 0) throw new ImpossibleStep(`only ${effect.affected} such messages were sent`);
  } finally {
    observers.delete(observer);
  }
}

/** Calls `crash` for the first of the nodes that sends a matching message. */
export async function armCrash(
  scenario: LiveScenario,
  record: LiveStepRecord,
  nodes: readonly number[],
  crash: (node: number) => void,
): Promise<void> {
  const { observers } = messagesOf(scenario);
  const pattern = await patternOf(scenario, record.step);
  const effect = { affected: 0 };
  record.effect = effect;
  const disarm = (): void => {
    observers.delete(observer);
    scenario.armedCrashes.delete(disarm);
  };
  const observer = (packet: Packet): void => {
    if (!nodes.includes(packet.from) || !matches(pattern, packet)) return;
    disarm();
    effect.affected = 1;
    crash(packet.from);
  };
  observers.add(observer);
  scenario.armedCrashes.add(disarm);
}

export async function patternOf({ names }: LiveScenario, { from, to, type, where }: Step): Promise<MessagePattern> {
  return {
    from: from === undefined ? undefined : await names.resolveAll([from]),
    to: to === undefined ? undefined : to === CLIENT ? [TO_CLIENT] : await names.resolveAll([to]),
    type,
    where,
  };
}

function messagesOf({ stage: { messages } }: LiveScenario): MessageControl {
  invariant(messages !== undefined, 'a driver that performs steps on messages routes them');
  return messages;
}
