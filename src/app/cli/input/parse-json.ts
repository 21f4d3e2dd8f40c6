/**
 * Parses JSON; fails with line, column and what was expected there.
 */
import { type Failure, fail } from '../../../kernel/failure.ts';
import { findJsonFault } from './json-fault.ts';

/** How much of the line to show on each side of the fault. */
const EXCERPT_RADIUS = 30;

/** Parses `text`, which messages call `source`; its first line is line `firstLine` there. */
export function parseJson(text: string, source: string, firstLine = 1): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return failOnFault(text, source, firstLine);
  }
}

function failOnFault(text: string, source: string, firstLine: number): never {
  const fault = findJsonFault(text) ?? { offset: text.length, expected: 'JSON' };
  return fail('input/unparsable', {
    ...describePlace(text, fault.offset, source, 'JSON', firstLine),
    expected: fault.expected,
  });
}

/** Where the text stops being what it should be. */
export function describePlace(
  text: string,
  offset: number,
  source: string,
  form: 'JSON' | 'YAML',
  firstLine = 1,
): Omit<Failure, 'code' | 'expected'> {
  const before = text.slice(0, offset);
  const lineStart = before.lastIndexOf('\n') + 1;
  const lineEnd = text.indexOf('\n', offset);
  const line = firstLine + before.split('\n').length - 1;
  const column = offset - lineStart + 1;
  return {
    message: `${source} is not ${form}: line ${line}, column ${column}`,
    received: offset >= text.trimEnd().length ? 'the end of the text' : excerpt(text, offset, lineStart, lineEnd),
    nextStep: 'Correct the text there. `quorate tools NAME` shows inputs that work.',
  };
}

/** The line around `offset`, with a mark before the fault. */
function excerpt(text: string, offset: number, lineStart: number, lineEnd: number): string {
  const end = lineEnd === -1 ? text.length : lineEnd;
  const before = text.slice(Math.max(lineStart, offset - EXCERPT_RADIUS), offset);
  const after = text.slice(offset, Math.min(end, offset + EXCERPT_RADIUS));
  return `${offset - EXCERPT_RADIUS > lineStart ? '…' : ''}${before} ⟶ ${after}${offset + EXCERPT_RADIUS < end ? '…' : ''}`;
}
