/**
 * Parses an input document: JSON, or YAML, as people write settings. Either fails with line, column and what was wrong.
 */
import { fail } from '../../../kernel/failure.ts';
import { describePlace, parseJson } from './parse-json.ts';

/** What begins like JSON is meant to be JSON, unless its name says otherwise. */
const BEGINS_AS_JSON = /^\s*[[{"]/;
const YAML_NAME = /\.ya?ml$/i;

export async function parseDocument(text: string, source: string): Promise<unknown> {
  if (!YAML_NAME.test(source) && BEGINS_AS_JSON.test(text)) return parseJson(text, source);
  const { readYaml } = await import('./read-yaml.ts');
  const { isCollection, fault, value } = readYaml(text);
  if (!isCollection && !YAML_NAME.test(source)) return parseJson(text, source);
  if (fault === undefined) return value();
  return fail('input/unparsable', {
    ...describePlace(text, fault.offset, source, 'YAML'),
    expected: `YAML: ${fault.message}`,
  });
}
