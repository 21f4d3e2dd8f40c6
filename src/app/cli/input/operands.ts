/** Tells the operands of a command apart: input fields, plain words, and words that were meant as a subcommand. */
import { fail } from '../../../kernel/failure.ts';

/** Other programs put such a word between the command and its arguments. */
const SUBCOMMAND =
  /^(?:analy[sz]e|calc(?:ulate)?|check|compute|config|create|gen(?:erate)?|list|policy|run|show|size)$/;

/** Whether an operand sets input fields, as `key=value` or as a JSON object. `GET /a?b=c` does not. */
export function isAssignment(operand: string): boolean {
  return /^(?:\{|[a-z_][\w.\\[\]-]*=)/i.test(operand);
}

export function isSubcommand(operand: string): boolean {
  return SUBCOMMAND.test(operand);
}

/** The operands that are free text. A subcommand is refused, because it would pass as a product or an operation. */
export function plainOperands(operands: readonly string[]): string[] {
  const subcommand = operands.find(isSubcommand);
  if (subcommand === undefined) return operands.filter((word) => !isAssignment(word));
  return fail('input/invalid', {
    message: 'this command has no subcommands',
    received: JSON.stringify(subcommand),
    nextStep: `Omit ${subcommand}.`,
  });
}
