/**
 * Text for people, with typed parts for everything that a front end spells in its own way. An agent reads
 * `max_states=100` and `check_model {"nodes":3}`, and a shell user reads `--max-states 100` and `quorate check-model`.
 *
 *     text`Set ${arg('idempotent', true)}, or call ${call('plan_transaction')}.`
 *
 * A text is plain data, so it can cross threads. A string is a text without typed parts, and is never rewritten.
 */

import { capitalize } from './format.ts';

export type Text = string | readonly TextPart[];

export type TextPart = string | TypedPart;

type Arguments = Readonly<Record<string, unknown>>;

export type TypedPart =
  | { readonly kind: 'name'; readonly path: string }
  | { readonly kind: 'arguments'; readonly values: Arguments }
  | { readonly kind: 'call'; readonly tool: string; readonly arguments?: Arguments }
  | { readonly kind: 'command'; readonly command: string }
  | { readonly kind: 'quote'; readonly quoted: string };

/** Returns the spelling of a part. `isLast` is true if nothing follows it, not even a period. */
export type Spelling = (part: TypedPart, isLast: boolean) => string;

/** The template tag. It returns a string if no value has a typed part. */
export function text(literals: TemplateStringsArray, ...values: readonly (Text | number)[]): Text {
  return joinText(
    literals.flatMap((literal, index) => [literal, textOf(values[index] ?? '')]),
    '',
  );
}

/** An argument of the tool that answers, by its dotted path: only its name, or with the value to give it. */
export function arg(path: string, value?: unknown): Text {
  return [value === undefined ? { kind: 'name', path } : { kind: 'arguments', values: { [path]: value } }];
}

/** Several arguments that must be given together. */
export function args(values: Arguments): Text {
  return [{ kind: 'arguments', values }];
}

/** A tool, or a whole call of it. A sentence that ends with a whole call has no period, which would be pasted too. */
export function call(tool: string, input?: Arguments): Text {
  return [{ kind: 'call', tool, ...(input && { arguments: input }) }];
}

/** A shell command, which reads the same in every front end and is never wrapped. */
export function command(words: string): Text {
  return [{ kind: 'command', command: words }];
}

/** Evidence or other text of the user, such as a log line. It is shown between quotation marks, and never changed. */
export function quote(quoted: string): Text {
  return [{ kind: 'quote', quoted }];
}

/** Joins the texts that are not empty. */
export function joinText(texts: readonly (Text | undefined)[], separator = ' '): Text {
  const present = texts.filter((each): each is Text => each !== undefined && each.length > 0);
  if (present.every((each) => typeof each === 'string')) return present.join(separator);
  return present.flatMap((each, index) => (index === 0 || separator === '' ? each : [separator, each].flat()));
}

/** `a`, `a and b`, `a, b and c`. */
export function listText(items: readonly Text[], conjunction: 'and' | 'or' = 'and'): Text {
  return joinText([joinText(items.slice(0, -1), ', '), items.at(-1)], ` ${conjunction} `);
}

/** Makes a sentence of a clause that begins with a word of quorate or a typed part. An empty clause stays empty. */
export function sentenceText(clause: Text): Text {
  const [first = '', ...rest] = typeof clause === 'string' ? [clause] : clause;
  return first === '' ? '' : text`${typeof first === 'string' ? capitalize(first) : [first]}${rest}.`;
}

export function typedParts(value: Text): TypedPart[] {
  return typeof value === 'string' ? [] : value.filter((part) => typeof part !== 'string');
}

export function spellText(value: Text, spelling: Spelling = spellForAgents): string {
  if (typeof value === 'string') return value;
  return value
    .map((part, index) => (typeof part === 'string' ? part : spelling(part, index === value.length - 1)))
    .join('');
}

/** The spelling of MCP, the library and `--json`. */
export function spellForAgents(part: TypedPart, isLast: boolean): string {
  switch (part.kind) {
    case 'name':
      return part.path;
    case 'arguments':
      return Object.entries(part.values)
        .map(([path, value]) => `${path}=${formatValue(value)}`)
        .join(' ');
    case 'call':
      return part.arguments === undefined ? part.tool : `${part.tool} ${JSON.stringify(part.arguments)}`;
    case 'command':
      return isLast ? part.command : `\`${part.command}\``;
    case 'quote':
      return `"${part.quoted}"`;
  }
}

function textOf(value: Text | number): Text {
  return typeof value === 'number' ? String(value) : value;
}

/** A single word needs no quotation marks. */
function formatValue(value: unknown): string {
  return typeof value === 'string' && /^[a-z](?:[\w./-]*\w)?$/i.test(value) ? value : JSON.stringify(value);
}
