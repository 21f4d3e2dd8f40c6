/**
 * A settings file that is not valid, so its own host cannot read it either.
 */
import { fail } from '../../kernel/failure.ts';

export function failOnFault(file: string, language: string, text: string, offset: number, reason: string): never {
  const before = text.slice(0, offset).split('\n');
  return fail('file/unreadable', {
    message: `the file is not valid ${language}`,
    path: `${file}, line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`,
    received: reason,
    nextStep: 'Fix it there and run the command again; nothing was changed.',
  });
}
