/** Groups the templates of the line index into messages. A line that only reports a request is counted elsewhere. */

import { withVariableWords } from '../decode/template.ts';
import type { EventType } from '../model/event.ts';
import { type Level, levelIn } from '../syntax/level.ts';
import type { IndexedTemplate } from './line-index.ts';
import { type LineTable, OVERFLOW_TEMPLATES, type Templates } from './line-index.ts';
import type { Incident } from './timeline/incident.ts';

export interface Message {
  /** The constant words: the level, the template, and the error that other fields state. */
  readonly text: string;
  readonly level: Level;
  /** The event types that formats recognized in these lines. */
  readonly types: Set<EventType | 'identity'>;
  readonly nodes: Set<number>;
  count: number;
}

/** By the number of the template. */
export interface TemplateTexts {
  readonly templates: readonly string[];
  /** See `Message.text`. */
  readonly messages: readonly string[];
  readonly errors: readonly string[];
}

export function textsOf({ entries }: Templates): TemplateTexts {
  const texts = withVariableWords(entries.flatMap(({ text, error }) => [text, error]));
  const templates = entries.map((_, number) => texts[2 * number] as string);
  const messages = entries.map(({ levelName, failure }, number) => {
    const template = templates[number] as string;
    const level = levelName === undefined || levelIn(template)?.name === levelName ? '' : levelName.toUpperCase();
    return [level, template, texts[2 * number + 1], failure && `(status ${failure})`].filter(Boolean).join(' ');
  });
  return { templates, messages, errors: entries.map((_, number) => texts[2 * number + 1] as string) };
}

/** All that the index knows about the lines of a template. */
export interface LineTemplate extends IndexedTemplate {
  /** Undefined for a stack frame, and for a line that only reports a request. */
  readonly message: Message | undefined;
  /** See `Message.text`. */
  readonly fullText: string;
  /** False for a blank record, and for those beyond the limit on templates. */
  readonly hasWords: boolean;
  /** It collects the lines beyond that limit. */
  readonly isOverflow: boolean;
}

/** The lines beyond the limit on templates have nothing in common, so they are no message. */
export function templatesByTable({ logs }: Incident): ReadonlyMap<LineTable, readonly LineTemplate[]> {
  const messages = new Map<string, Message>();
  const messageOf = (text: string, template: number, { levels, types }: Templates): Message => {
    const level = levels[template] as Level;
    const key = `${level} ${text}`;
    const message = messages.get(key) ?? { text, level, types: new Set(), nodes: new Set(), count: 0 };
    messages.set(key, message);
    for (const type of types.get(template) ?? []) message.types.add(type);
    return message;
  };
  const templatesOf = ({ templates }: LineTable): readonly LineTemplate[] => {
    const texts = textsOf(templates);
    return templates.entries.map((entry, number) => {
      const { role, levelName, failure, cause, change } = entry;
      const [text = '', fullText = '', error = ''] = [texts.templates, texts.messages, texts.errors].map(
        (all) => all[number],
      );
      const isMessage =
        number >= OVERFLOW_TEMPLATES && (role === 'message' || (role === 'request' && templates.types.has(number)));
      const message = isMessage ? messageOf(fullText, number, templates) : undefined;
      const hasWords = /\p{L}/u.test(`${text}${error}`.replace(/\b(?:FATAL|ERROR|WARN) --/, ''));
      return {
        role,
        levelName,
        failure,
        cause,
        change,
        text,
        error,
        fullText,
        hasWords,
        message,
        isOverflow: number < OVERFLOW_TEMPLATES,
      };
    });
  };
  return new Map([...new Set(logs.map(({ rows }) => rows.table))].map((table) => [table, templatesOf(table)]));
}
