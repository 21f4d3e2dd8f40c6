/** Finds the log lines that were meant as steps of a specification, but are not in the log format. */
import type { Conformance } from '../../../../src/engines/harness/drivers/simulated/logged-steps.ts';
import type { TraceValidator } from '../../../../src/engines/tla/trace/trace-validator.ts';
import { isMisspelling } from '../../../../src/kernel/closest-name.ts';

/** A key and the first word of its value, in JSON, escaped JSON, logfmt, or the object syntax of Python or JavaScript. */
const FIELD = /\b(\w+)\\?["']?\s*[:=]\s*(?=(\{\s*)?\\?["']?(\w+))/g;
const HAS_ARGS = /\bargs\\?["']?\s*[:=]/;

/**
 * A line looks like a step if its `action`, or any field beside `args`, names an action of the specification, or if its
 * `state` begins with a variable. Other output, such as a dump of a message, may use the same keys with other values.
 */
export function unreadSteps(
  validator: TraceValidator,
  lines: readonly string[],
): NonNullable<Conformance['unreadLines']> {
  if (lines.length === 0) return [];
  const actions = new Set(validator.actionsOutside(new Set()).map(({ name }) => name));
  const variables = new Set(validator.model.specification.variables.map(({ name }) => name));
  const firstLines = new Map<string, string>();
  for (const text of lines) {
    const field = [...text.matchAll(FIELD)].find(([, key = '', brace, word = '']) =>
      brace === undefined
        ? actions.has(word) && (isMisspelling(key, ['action']) || HAS_ARGS.test(text))
        : variables.has(word) && isMisspelling(key, ['state']),
    );
    const name = field?.[3];
    if (name !== undefined && !firstLines.has(name)) firstLines.set(name, text);
  }
  return [...firstLines].map(([name, text]) => ({ name, text }));
}
