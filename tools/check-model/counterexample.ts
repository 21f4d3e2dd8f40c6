/** Formats a counterexample: each step with its state changes, the key steps, and a sequence diagram. */

import type { Check } from '../../src/engines/model-checker/check.ts';
import type { Finding } from '../../src/engines/model-checker/explore/explorer.ts';
import { describeSteps, pathOf } from '../../src/engines/model-checker/explore/path.ts';
import { isRecord } from '../../src/engines/model-checker/expressions/values.ts';
import type { ActionDescription, StateDescription } from '../../src/engines/model-checker/transition-system.ts';
import { renderSequenceDiagram, type SequenceStep } from '../../src/render/diagrams/sequence-diagram.ts';
import { replayedPath } from './replayed-path.ts';
import type { ModelCheckReport } from './schema.ts';

type Fields = NonNullable<ModelCheckReport['counterexample']>;

export interface DescribedStep extends ActionDescription {
  readonly changes: readonly string[];
}

export function counterexampleFields(check: Check, finding: Finding): Fields {
  const { system } = check.subject;
  const path = pathOf(system, [...finding.actions, ...(finding.loop ?? [])], false);
  const states = path.map(({ words }) => system.describeState(words, 0));
  const steps = describeSteps(system, path).map((described, index): DescribedStep => {
    return { ...described, changes: stateChanges(states[index] ?? {}, states[index + 1] ?? {}) };
  });
  const stem = steps.slice(0, finding.actions.length - 1);
  const replayed = replayedPath(check, finding);
  return {
    property: finding.property,
    values: replayed?.values ?? finding.message,
    shortest: finding.isShortest,
    length: stem.length,
    steps: stem.map(({ text, changes }) => ({ text, changes: [...changes] })),
    ...(finding.loop === undefined ? {} : { loop: steps.slice(stem.length).map(({ text }) => text) }),
    decisive: [...(replayed?.decisive ?? decisiveSteps(stem))],
    diagram: replayed?.diagram ?? diagramOf(steps),
    // Protocol states are long, and the replay shows them.
    ...(replayed === undefined ? { state: JSON.stringify(states[stem.length]) } : { replay: replayed.token }),
  };
}

const DECISIVE_MAX = 8;
/** State fields whose changes make a step significant. */
const SIGNIFICANT_FIELDS = /\b(role|leads|committed|commitIndex|commit_index|decided|chosen|votedFor|up|isr|leader)\b/;

/** Picks the key steps. In priority order: the last step, faults, changes to significant fields, other changes. */
function decisiveSteps(steps: readonly DescribedStep[]): readonly string[] {
  const weights = steps.map(({ isFault, changes }, index) => {
    if (index === steps.length - 1) return 4;
    if (isFault === true) return 3;
    return changes.some((change) => SIGNIFICANT_FIELDS.test(change.split(':')[0] ?? ''))
      ? 2
      : changes.length > 0
        ? 1
        : 0;
  });
  const kept = weights
    .map((weight, index) => ({ weight, index }))
    .toSorted((a, b) => b.weight - a.weight || b.index - a.index)
    .slice(0, DECISIVE_MAX)
    .map(({ index }) => index)
    .toSorted((a, b) => a - b);
  return kept.map((index) => `${index + 1}. ${steps[index]?.text}`);
}

function diagramOf(steps: readonly DescribedStep[]): string {
  const participants = [
    ...new Set(steps.flatMap(({ from, process }) => [from, process].flatMap((each) => each ?? []))),
  ];
  const sequence = steps.map(({ text, process, from, message, isFault }): SequenceStep => {
    if (from !== undefined && message !== undefined && process !== undefined)
      return { kind: 'message', from, to: process, label: message };
    const over = process === undefined ? participants.slice(0, 1) : [process];
    return { kind: 'note', over, text: isFault === true ? `fault: ${text}` : text };
  });
  return renderSequenceDiagram({
    participants: participants.length === 0 ? ['system'] : participants,
    steps: sequence,
  });
}

const VALUE_LENGTH_MAX = 60;
const CHANGES_MAX = 12;

/**
 * The differences between two states: `n2.term: 0 → 1`. Named records in lists are identified by name. In-flight
 * messages are skipped, because the steps show them.
 */
function stateChanges(before: StateDescription, after: StateDescription): readonly string[] {
  const changes = changesOf('', { ...before, messages: undefined }, { ...after, messages: undefined });
  const more = changes.length - CHANGES_MAX;
  return more > 0 ? [...changes.slice(0, CHANGES_MAX), `and ${more} more`] : changes;
}

function changesOf(path: string, before: unknown, after: unknown): readonly string[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return after.flatMap((item: unknown, index) => {
      const name = isRecord(item) && typeof item.name === 'string' ? item.name : `${path}[${index}]`;
      return changesOf(name, before[index], item);
    });
  if (isRecord(before) && isRecord(after)) {
    const names = [...new Set([...Object.keys(before), ...Object.keys(after)])];
    return names.flatMap((name) => changesOf(path === '' ? name : `${path}.${name}`, before[name], after[name]));
  }
  return [`${path}: ${formatValue(before)} → ${formatValue(after)}`];
}

function formatValue(value: unknown): string {
  if (value === undefined) return 'absent';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}
