/** An MCP prompt: a template with placeholders for arguments. The templates are the Markdown files in `prompts/`. */

export interface PromptArgument {
  readonly name: string;
  readonly description: string;
  readonly required: boolean;
  /** Suggested values for completion. Other values are accepted too, since a model interprets them. */
  readonly values?: readonly string[];
}

export interface PromptDefinition {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly arguments: readonly PromptArgument[];
  /** The text, with `{{argument}}` where an argument goes. */
  readonly template: string;
  /** Set if the prompt needs a tool that `--tools` leaves out. A client can still request the prompt by name. */
  readonly isUnlisted?: true;
}

/** Replaces an optional argument that was not given. */
const NOT_STATED = '(not stated)';

/** The text with its arguments filled in, in one pass, so that an argument may itself contain `{{name}}`. */
export function fillPrompt(prompt: PromptDefinition, values: ReadonlyMap<string, string>): string {
  return prompt.template.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => values.get(name) ?? NOT_STATED);
}
