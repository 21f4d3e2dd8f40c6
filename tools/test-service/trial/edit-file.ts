/** Applies a correction to the text of a test file, and keeps its comments. */
import { isMap, parseDocument, stringify } from 'yaml';
import type { Correction } from '../../../src/engines/services/draft/corrections.ts';

export function applyCorrection(text: string, { edits, reason }: Correction): string {
  const document = parseDocument(text);
  for (const [path, value] of edits) {
    const parent = path.slice(0, -1);
    if (value !== undefined) {
      const node = document.createNode(value, { flow: true });
      document.setIn(path, Object.assign(node, { comment: ` ${reason.replaceAll(/\s/g, ' ')}` }));
    } else if (document.hasIn(path)) document.deleteIn(path);
    const collection = document.getIn(parent);
    if (parent.length > 0 && isMap(collection) && collection.items.length === 0) document.deleteIn(parent);
  }
  return document.toString({ lineWidth: 0 });
}

export function describeCorrection({ edits, reason }: Correction): string {
  const [path = [], value] = edits[0] ?? [];
  const text = stringify(value ?? null, { collectionStyle: 'flow', lineWidth: 0 }).trimEnd();
  return `${value === undefined ? `removed ${path.join('.')}` : `${path.join('.')}: ${text}`}, because ${reason}`;
}
