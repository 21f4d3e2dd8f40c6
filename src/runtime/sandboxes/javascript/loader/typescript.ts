/** Compiles TypeScript to JavaScript with the same line numbers. */
import type { TsConfigJson } from 'get-tsconfig';
import { transform } from 'sucrase';

const NAMESPACE = /^([ \t]*)(?:export\s+)?(?:namespace|module)\s+([\w$.]+)\s*\{(.*\}[ \t]*$|[\s\S]*?^\1\})/gm;
const VALUE_EXPORT = /\bexport\s+(?:const|let|var|function|async|class|abstract|enum)\b/;
const TARGET_BEFORE_CLASS_FIELDS = /^es(?:[356]|201\d|202[01])$/i;

export function compileTypeScript(source: string, options: TsConfigJson.CompilerOptions = {}): string {
  // Sucrase removes every namespace, including those that contain code.
  for (const [, , name, body = ''] of source.matchAll(NAMESPACE)) {
    if (VALUE_EXPORT.test(body)) throw new SyntaxError(`the TypeScript namespace ${name} exports values`);
  }
  return transform(source, {
    transforms: ['typescript'],
    // Sucrase's ES transforms turn class fields into assignments in the constructor, as TypeScript does for old targets.
    disableESTransforms: options.useDefineForClassFields ?? !TARGET_BEFORE_CLASS_FIELDS.test(options.target ?? ''),
    keepUnusedImports: options.verbatimModuleSyntax === true,
  }).code;
}
