/** Compiles TypeScript to JavaScript with the same line numbers. */
import type { TsConfigJson } from 'get-tsconfig';
import { transform } from 'sucrase';

const NAMESPACE = /^([ \t]*)(?:export\s+)?(?:namespace|module)\s+([\w$.]+)\s*\{(.*\}[ \t]*$|[\s\S]*?^\1\})/gm;
const VALUE_EXPORT = /\bexport\s+(?:const|let|var|function|async|class|abstract|enum)\b/;
const PARAMETER_PROPERTY = /\bconstructor\s*\([^)]*\b(?:private|protected|public|readonly)\s/;
const TARGET_BEFORE_CLASS_FIELDS = /^es(?:[356]|201\d|202[01])$/i;

export function compileTypeScript(source: string, options: TsConfigJson.CompilerOptions = {}): string {
  // Sucrase removes every namespace, including those that contain code.
  for (const [, , name, body = ''] of source.matchAll(NAMESPACE)) {
    if (VALUE_EXPORT.test(body)) throw new SyntaxError(`the TypeScript namespace ${name} exports values`);
  }
  // Without a target, the runners differ. Only assignments let a field's initializer read a parameter property.
  const definesFields =
    options.target === undefined ? !PARAMETER_PROPERTY.test(source) : !TARGET_BEFORE_CLASS_FIELDS.test(options.target);
  return transform(source, {
    transforms: ['typescript'],
    // Sucrase's ES transforms turn class fields into assignments in the constructor, as TypeScript does for old targets.
    disableESTransforms: options.useDefineForClassFields ?? definesFields,
    keepUnusedImports: options.verbatimModuleSyntax === true,
  }).code;
}
