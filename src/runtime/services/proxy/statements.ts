/** Combines the statements of a pipeline or a transaction. */
import type { Meaning, Statement } from '../../../kernel/services/statement.ts';

/** Both lists are absent if the access is unknown. */
export type Access = Pick<Statement, 'reads' | 'writes'>;

export const NO_ACCESS: Access = { reads: [], writes: [] };

export function joinAccess(parts: readonly Access[]): Access {
  if (parts.some(({ writes }) => writes === undefined)) return {};
  return {
    reads: [...new Set(parts.flatMap(({ reads = [] }) => reads))],
    writes: [...new Set(parts.flatMap(({ writes = [] }) => writes))],
  };
}

export function joinMeanings(commands: readonly Meaning[]): Meaning {
  const parts = commands.flatMap(({ verb, clauses, parts: own }) => own ?? { verb, ...(clauses && { clauses }) });
  const [first, second] = parts;
  if (second === undefined) return first ?? { verb: 'unknown' };
  const verbs = new Set(parts.map(({ verb }) => verb));
  const decisive = (['commit', 'subscribe'] as const).find((verb) => verbs.has(verb));
  return { verb: decisive ?? (verbs.size === 1 ? second.verb : 'batch'), parts };
}

export function joinStatements(statements: readonly Statement[]): Statement {
  return {
    template: statements.map(({ template }) => template).join('; '),
    text: statements.map(({ text }) => text).join('; '),
    isRead: statements.every(({ isRead }) => isRead),
    canFail: false,
    ...joinAccess(statements),
    ...joinMeanings(statements),
  };
}

/** The end of a transaction publishes its writes and releases its locks. */
export function withWritesOf(transaction: readonly Access[], end: Statement): Statement {
  const { reads = [], writes: _, ...rest } = end;
  const { writes } = joinAccess([...transaction, end]);
  return writes === undefined ? rest : { ...rest, reads, writes };
}
