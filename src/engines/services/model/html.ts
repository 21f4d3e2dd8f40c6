/** Reads the form fields and the visible text of an HTML response. */
import { DomUtils, Parser, parseDocument } from 'htmlparser2';
import type { HttpResponse } from '../../../kernel/services/testbed.ts';

const FIELD_TAGS = ['input', 'textarea', 'select', 'button', 'meta'];
const HIDDEN_TAGS = ['script', 'style'];

/** The value that a browser would submit for the field, or the content of the `meta` element with this name. */
export function formValue(html: string, name: string): string | undefined {
  const fields = DomUtils.findAll(
    (each) => FIELD_TAGS.includes(each.name) && each.attribs.name === name,
    parseDocument(html),
  );
  const field = fields.find(({ attribs }) => 'checked' in attribs) ?? fields[0];
  if (field === undefined) return undefined;
  const options = DomUtils.getElementsByTagName('option', field);
  const element = options.find(({ attribs }) => 'selected' in attribs) ?? options[0] ?? field;
  return element.attribs.value ?? element.attribs.content ?? DomUtils.textContent(element).replace(/^\r?\n/, '');
}

/** An error page often begins with more CSS than a report shows. */
export function readableBody({ body, headers }: HttpResponse): string {
  return headers?.['content-type']?.includes('html') ? visibleText(body) : body;
}

export function visibleText(body: string): string {
  if (!body.trimStart().startsWith('<')) return body;
  let text = '';
  let isHidden = false;
  const onTag = (hides: boolean): void => {
    isHidden = hides;
    text += ' ';
  };
  new Parser({
    onopentag: (name) => onTag(HIDDEN_TAGS.includes(name)),
    onclosetag: () => onTag(false),
    ontext: (part) => {
      if (!isHidden) text += part;
    },
  }).end(body);
  return text.replaceAll(/\s+/g, ' ').trim();
}
