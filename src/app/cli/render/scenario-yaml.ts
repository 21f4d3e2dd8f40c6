/** Formats a scenario as YAML. This module is loaded lazily, since most calls do not need the library. */
import { Document, isCollection, isSeq } from 'yaml';

const COMMENT_LENGTH_MAX = 300;

/** One line per step, with the step's outcome in the failing run as a comment. */
export function formatScenario(content: object, violation: string, descriptions: readonly string[]): string {
  const document = new Document(content, { aliasDuplicateObjects: false });
  const comment = (text: string): string => ` ${text.replaceAll(/[\s\p{Cc}]+/gu, ' ').slice(0, COMMENT_LENGTH_MAX)}`;
  document.commentBefore = comment(violation);
  const steps = document.get('steps');
  for (const [index, node] of [...(isSeq(steps) ? steps.items : []), document.get('program')].entries()) {
    if (!isCollection(node)) continue;
    node.flow = true;
    const description = descriptions[index];
    if (!isSeq(node) && description !== undefined) node.comment = comment(description);
  }
  return document.toString({ lineWidth: 0 });
}
