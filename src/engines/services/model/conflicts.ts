/** Decides from the tables and keys of two statements whether their order can matter. */
import type { Statement } from '../../../kernel/services/statement.ts';
import type { Exchange } from './schedule.ts';

/** The data of a statement that may access anything. */
export const ANY_DATA = '*';

type Access = Pick<Statement, 'reads' | 'writes'>;

export function isOpaque({ reads, writes }: Access): boolean {
  return reads === undefined && writes === undefined;
}

export function resourcesOf({ reads = [], writes = [] }: Access): string[] {
  return [...reads, ...writes];
}

/** A statement names a table without its schema or service. */
export function mayAccess(statement: Access, table: string): boolean {
  return isOpaque(statement) || resourcesOf(statement).map(unqualified).includes(unqualified(table));
}

export function unqualified(name: string): string {
  return name.replaceAll(/^.*\.|["`]/g, '').toLowerCase();
}

/** Whether the exchange made a change visible to other connections. */
export function isDurable({ role, hasEffect, isInTransaction }: Exchange): boolean {
  return role === 'round-trip' && hasEffect === true && !isInTransaction;
}

/** Whether the exchange may change the result of the statement. A trigger or a view can hide such a dependency. */
export function affects(exchange: Exchange, statement: Access & { readonly target: string }): boolean {
  if (exchange.target !== statement.target || exchange.isRead) return false;
  return (
    isOpaque(exchange) || isOpaque(statement) || resourcesOf(statement).some((name) => exchange.writes?.includes(name))
  );
}
