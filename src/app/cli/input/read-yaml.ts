/**
 * YAML with its faults. The library is loaded with this module, which most calls do without.
 */
import { isCollection, parseDocument } from 'yaml';

export interface YamlText {
  /** Whether it is a list or a mapping: any line of text is YAML too. */
  readonly isCollection: boolean;
  readonly fault: { readonly message: string; readonly offset: number } | undefined;
  /** Only without a fault. */
  readonly value: () => unknown;
}

export function readYaml(text: string): YamlText {
  const document = parseDocument(text, { prettyErrors: false });
  const [fault] = [...document.errors, ...document.warnings];
  return {
    isCollection: isCollection(document.contents),
    fault: fault && { message: fault.message, offset: fault.pos[0] },
    value: () => document.toJS() as unknown,
  };
}
