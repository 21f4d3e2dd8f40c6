/** Renders a failure for a person at a shell: with the flag that caused it, a spelling suggestion and shell advice. */

import { closestName } from '../../../kernel/closest-name.ts';
import { defined } from '../../../kernel/defined.ts';
import { type Failure, renderFailure } from '../../../kernel/failure.ts';
import { VALID_CALL } from '../../../kernel/suggested-call.ts';
import { examplesOf } from '../help.ts';
import { withoutControls, withoutMarks } from '../render/wrap.ts';
import { bindingOf, optionFor } from '../tool-binding.ts';
import { leadingJson } from './json-fragment.ts';
import { renderCall, type Shell, shellAdvice } from './shell-advice.ts';
import { shellCommand } from './shell-command.ts';

export function renderShellFailure(failure: Failure, shell: Shell): string {
  const advice = adviceOf(failure, shell);
  const suggestion = suggestionFor(failure);
  const nextStep = suggestion === undefined ? advice : `Did you mean ${suggestion}? ${advice}`;
  const path = failure.path === undefined ? undefined : argumentName(failure.path, shell);
  return withoutMarks(withoutControls(renderFailure({ ...failure, ...defined({ path }), nextStep })));
}

/** The example of a tool passes its data inline, so a command with examples of its own shows one of those. */
function adviceOf({ nextStep, nextCall }: Failure, shell: Shell): string {
  if (nextCall === undefined) return shellAdvice(nextStep, shell);
  if (nextCall.purpose !== VALID_CALL) return renderCall(nextCall, shell);
  const [example] = bindingOf(shell.command) === undefined ? [] : examplesOf(shell.command);
  return `For example: ${example?.[0] ?? shellCommand(shell.command, nextCall.tool, nextCall.arguments)}`;
}

/** The name that the user typed for an input field. */
function argumentName(path: string, { command }: Shell): string {
  const operand = bindingOf(command)?.argument === path ? command.registeredArguments[0] : undefined;
  return operand === undefined
    ? (optionFor(command, path.replace(/\[\d+\]$/, ''))?.long ?? path)
    : `<${operand.name()}>`;
}

/** Every failure for an unknown name reports that name as a JSON string, and expects "one of" a list. */
function suggestionFor({ received = '', expected = '', message, nextStep }: Failure): string | undefined {
  const name = leadingJson(received)?.value;
  const [, list] = /\bone of (?:the \w+:? )?([^;]*)/.exec(expected) ?? [];
  if (typeof name !== 'string' || list === undefined) return undefined;
  if (/did you mean/i.test(message + expected + nextStep)) return undefined;
  const suggestion = closestName(name, list.replaceAll('"', '').split(/,? or |, /));
  return suggestion === name ? undefined : suggestion;
}
