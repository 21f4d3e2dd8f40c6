/** Renders a failure for a person at a shell: with the flag that caused it, a spelling suggestion and shell advice. */

import type { Command } from 'commander';
import { closestName } from '../../../kernel/closest-name.ts';
import { defined } from '../../../kernel/defined.ts';
import { type Failure, renderFailure } from '../../../kernel/failure.ts';
import { VALID_CALL } from '../../../kernel/suggested-call.ts';
import { type Text, text } from '../../../kernel/text.ts';
import { examplesOf } from '../help.ts';
import { withoutControls, withoutMarks } from '../render/wrap.ts';
import { bindingOf, optionFor } from '../tool-binding.ts';
import { shellCommand } from './shell-command.ts';
import { shellSpelling } from './shell-spelling.ts';

export interface Misspelling {
  readonly given: string;
  readonly intended: string;
}

/** `corrected` suggests a working command, and replaces the advice of the failure. */
export function renderShellFailure(failure: Failure, running: Command, corrected?: string): string {
  const nextStep = corrected ?? adviceWithSuggestion(failure, running);
  const path = failure.path === undefined ? undefined : argumentName(failure.path, running);
  const shown = { ...failure, ...defined({ path }), nextStep };
  return withoutMarks(withoutControls(renderFailure(shown, shellSpelling(running))));
}

function adviceWithSuggestion(failure: Failure, running: Command): Text {
  const advice = adviceOf(failure, running);
  const isStated = failure.suggestion !== undefined || /did you mean/i.test(failure.message + (failure.expected ?? ''));
  const suggestion = isStated ? undefined : misspellingOf(failure)?.intended;
  return suggestion === undefined ? advice : text`Did you mean ${suggestion}? ${advice}`;
}

/** The example of a tool passes its data inline, so a command with examples of its own shows one of those. */
function adviceOf({ nextStep, nextCall, path = '' }: Failure, running: Command): Text {
  if (nextCall?.purpose !== VALID_CALL) return nextStep;
  const examples = bindingOf(running) === undefined ? [] : examplesOf(running);
  const example = examples.find(([line]) => line.includes(` ${argumentName(path, running)} `)) ?? examples[0];
  return `For example: ${example?.[0] ?? shellCommand(running, nextCall.tool, nextCall.arguments)}`;
}

/** The name that the user typed for an input field. */
function argumentName(path: string, command: Command): string {
  const operand = bindingOf(command)?.argument === path ? command.registeredArguments[0] : undefined;
  return operand === undefined
    ? (optionFor(command, path.replace(/\[\d+\]$/, ''))?.long ?? path)
    : `<${operand.name()}>`;
}

/** Every failure for an unknown name reports that name as a JSON string, and expects "one of" a list. */
export function misspellingOf({ received = '', expected = '', suggestion }: Failure): Misspelling | undefined {
  const [, given] = /^"([^"\\]*)"/.exec(received) ?? [];
  const [, list = ''] = /\bone of (?:the \w+:? )?([^;]*)/.exec(expected) ?? [];
  if (given === undefined) return undefined;
  const intended =
    suggestion ?? (list === '' ? undefined : closestName(given, list.replaceAll('"', '').split(/,? or |, /)));
  return intended === undefined || intended === given ? undefined : { given, intended };
}
