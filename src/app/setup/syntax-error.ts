/** Reports a syntax error in a settings file, which the host could not parse either. */
import { fail } from '../../kernel/failure.ts';

export function failOnSyntaxError(file: string, language: string, text: string, offset: number, reason: string): never {
  const before = text.slice(0, offset).split('\n');
  return fail('file/unreadable', {
    message: `the file is not valid ${language}`,
    path: `${file}, line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`,
    received: reason,
    nextStep: 'Fix the file and run the command again; nothing was changed.',
  });
}
