/** Questions about a statement, answered from the facts of its codec. */
import type { Clauses, Meaning, Statement, Verb } from '../../../kernel/services/statement.ts';

export function commandsOf(statement: Meaning): readonly Meaning[] {
  return statement.parts ?? [statement];
}

export function clausesOf(statement: Meaning): Clauses[] {
  return commandsOf(statement).flatMap(({ clauses }) => clauses ?? []);
}

/** An unknown command may have any verb. */
export function mayHaveVerb(statement: Meaning, wanted: Verb): boolean {
  return commandsOf(statement).some(({ verb }) => verb === wanted || verb === 'unknown');
}

/** Whether the statement or one of its subqueries reads data. */
export function isQuery(statement: Statement): boolean {
  const isSql = ({ verb, clauses }: Meaning): boolean => verb === 'query' && clauses !== undefined;
  return statement.isRead || commandsOf(statement).some(isSql) || hasSubquery(statement);
}

export function hasSubquery(statement: Meaning): boolean {
  return clausesOf(statement).some(({ subquery }) => subquery !== undefined);
}

export function modifiesRows({ verb }: Meaning): boolean {
  return verb === 'insert' || verb === 'update' || verb === 'delete';
}

/** An insert whose result depends on no existing row, apart from a duplicate key. */
export function insertsConstants(statement: Meaning): boolean {
  const usesRows = ({ conflict, subquery }: Clauses): boolean =>
    subquery !== undefined || conflict === 'update' || conflict === 'replace';
  return statement.verb === 'insert' && !clausesOf(statement).some(usesRows);
}

/** Present for a query whose only effect is to lock rows. */
export function lockingClauseOf({ verb, clauses, routines }: Statement): string | undefined {
  return verb === 'query' && clauses?.lock?.kind === 'row' && !routines?.length ? clauses.lock.clause : undefined;
}

export function isLockingRead(statement: Statement): boolean {
  return lockingClauseOf(statement) !== undefined;
}

/** Such a statement lists the writes of its whole transaction, and makes none itself. */
export function onlyEndsTransaction({ verb, parts }: Meaning): boolean {
  return (verb === 'commit' || verb === 'rollback') && parts === undefined;
}

/** Whether the SQL names the table or column. */
export function mentions(statement: Meaning, name: string): boolean {
  return clausesOf(statement).some(({ words }) => words?.includes(name.toLowerCase()));
}
