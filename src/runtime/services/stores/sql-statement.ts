/** Classifies the SQL of a round trip. SQL that no rule recognizes is held, which costs schedules but hides no bug. */
import { type Dialect, maskSql, POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import type { IsolationLevel, Meaning, Statement } from '../../../kernel/services/statement.ts';
import { TextCache } from '../../../kernel/services/text-cache.ts';
import type { Request } from '../proxy/protocol.ts';
import { type Access, joinAccess, joinMeanings, NO_ACCESS } from '../proxy/statements.ts';
import { meaningOf } from './sql-meaning.ts';

export interface Execution {
  readonly sql: string;
  readonly values: readonly string[];
  /** That of the session. The default is PostgreSQL's. */
  readonly dialect?: Dialect;
}

/** The result of a dialect's parser for one SQL text. */
export interface Analysis extends Access, Pick<Statement, 'routines'> {
  /** `counted` means that the SQL had no effect if its reply counts no rows. */
  readonly effect: 'none' | 'counted' | 'possible';
  /** False if the SQL only reads, locks or notifies. */
  readonly mayModifyRows: boolean;
}

export interface SqlRequest extends Request {
  readonly effect?: Analysis['effect'];
  readonly mayModifyRows?: boolean;
  /** The number of commands, present if all are queries or DML, which behave the same in a transaction block. */
  readonly dmlCommands?: number | undefined;
}

interface Classification extends Analysis {
  readonly commands: readonly string[];
  /** The commands that can affect other sessions. */
  readonly held: readonly string[];
  readonly meanings: readonly Meaning[];
  readonly text: string;
}

/** The number of rows in the summary of a reply. */
export const ROWS_SHOWN = 3;
export const UNKNOWN: Analysis = { effect: 'possible', mayModifyRows: true };
/** All advisory locks share one name, because their keys are often expressions. */
export const ADVISORY_LOCKS = 'advisory locks';

const NO_EFFECT: Analysis = { ...NO_ACCESS, effect: 'none', mayModifyRows: false };
/** Longer SQL is bulk data, which is not parsed. */
export const SQL_LENGTH_MAX = 50_000;
/** The parsers know no modes, so they get only the strings that every mode reads in the same way. */
const PLAIN_STRING = /^'[^'\\]*'$/;
/** A line break ends a comment, and joins two strings in PostgreSQL. */
const NEEDS_LINE_BREAKS = /--|#|'[ \t\f]*[\n\r]\s*'/;
const NUMBER = /^-?[\d.]+$/;
const SESSION_COMMAND =
  /^(?:begin|start transaction|set|reset|show|unlisten|savepoint|release|deallocate|close|use)\b|^discard (?!all)|^select @@/i;
const PING =
  /^select (?:[\d?+ ]+|(?:pg_catalog\.)?(?:version|database|current_schema|current_database|current_setting|set_config)\([^()]*\))(?: as \S+)?$/i;
const CATALOG_QUERY =
  /^(?:select|with)\b.*\b(?:from|join) (?:information_schema\.|(?:pg_catalog\.)?pg_(?:type|class|namespace|attribute|range|enum|settings)\b)/i;
const TRANSACTION_END = /^(?:commit|end|rollback|abort)\b/i;
export const DML = /^[( ]*(?:select|insert|update|delete|merge|replace|with)\b/i;

/** The connections of one store share a classifier, which memoizes by SQL text and parses once per template. */
export class SqlClassifier {
  private readonly analyze: (sql: string) => Analysis;
  private readonly unheld: readonly RegExp[];
  private readonly byText = new TextCache<Classification>();
  private readonly byTemplate = new TextCache<Analysis>();
  private readonly byCommand = new TextCache<Meaning>();

  /** `analyze` may throw on SQL that it cannot parse. `harmless` matches further commands that affect no other session. */
  constructor(analyze: (sql: string) => Analysis, ...harmless: readonly RegExp[]) {
    this.analyze = analyze;
    this.unheld = [SESSION_COMMAND, PING, CATALOG_QUERY, ...harmless];
  }

  /** SQL that only concerns its own session, such as what drivers send on a new connection, gets no statement. */
  request(
    bytes: Buffer,
    executions: readonly Execution[],
    expectsReply = true,
    isolation?: IsolationLevel,
  ): SqlRequest {
    const parts = executions.map((execution) => this.classificationOf(execution));
    const text = executions
      .map(
        ({ values }, index) =>
          `${parts[index]?.text}${values.length > 0 ? ` ${collapse(`[${values.join(', ')}]`)}` : ''}`,
      )
      .join('; ');
    const held = parts.flatMap((part) => part.held);
    if (held.length === 0) return { bytes, expectsReply, description: text };
    const commands = parts.flatMap((part) => part.commands);
    const endsTransaction = held.some((sql) => TRANSACTION_END.test(sql));
    const meaning = joinMeanings(parts.flatMap((part) => part.meanings));
    const routines = parts.flatMap((part) => part.routines ?? []);
    const access = joinAccess(parts);
    const statement: Statement = {
      template: held.join('; '),
      text,
      ...sqlFieldsOf(executions),
      isRead: access.writes?.length === 0 && meaning.verb !== 'commit',
      canFail: expectsReply && !endsTransaction && meaning.verb !== 'subscribe',
      ...access,
      ...(held.length > 1 && { isBatch: true }),
      ...(routines.length > 0 && { routines }),
      ...meaning,
      ...(isolation && { isolation }),
    };
    return {
      bytes,
      expectsReply,
      statement,
      endsTransaction,
      effect: (['possible', 'counted'] as const).find((each) => parts.some(({ effect }) => effect === each)) ?? 'none',
      mayModifyRows: parts.some(({ mayModifyRows }) => mayModifyRows),
      dmlCommands: commands.every((sql) => DML.test(sql)) ? commands.length : undefined,
    };
  }

  isHeld(execution: Execution): boolean {
    return this.classificationOf(execution).held.length > 0;
  }

  private classificationOf({ sql, dialect = POSTGRES }: Execution): Classification {
    const key = `${Number(dialect.hasEscapes)}${Number(dialect.hasDoubleQuotedStrings)}${sql}`;
    return this.byText.get(key, () => this.classify(sql, dialect));
  }

  private classify(sql: string, dialect: Dialect): Classification {
    const masked = maskSql(sql, dialect);
    const commands = masked.split(';').map(collapse).filter(Boolean);
    const held = commands.filter((each) => !this.unheld.some((pattern) => pattern.test(each)));
    const template = masked.replaceAll(/\b\d+\b/g, '?');
    const meanings = held.map((each) => this.byCommand.get(each, () => meaningOf(each, dialect)));
    const analysis = meanings.every(({ verb }) => verb === 'commit' || verb === 'rollback')
      ? NO_EFFECT
      : this.byTemplate.get(template, () =>
          this.tryAnalyze(maskSql(sql, dialect, (text) => (PLAIN_STRING.test(text) ? text : "''"))),
        );
    return { ...analysis, commands, held, meanings, text: collapse(sql) };
  }

  private tryAnalyze(sql: string): Analysis {
    try {
      return sql.length > SQL_LENGTH_MAX ? UNKNOWN : this.analyze(sql);
    } catch {
      return UNKNOWN;
    }
  }
}

/** The fields with which an engine reads the SQL of a statement. */
export function sqlFieldsOf(executions: readonly Execution[]): Pick<Statement, 'dialect' | 'rawSql'> {
  const dialect = executions[0]?.dialect ?? POSTGRES;
  const isPlain = ({ sql, values }: Execution): boolean =>
    !NEEDS_LINE_BREAKS.test(sql) && values.every((value) => NUMBER.test(value));
  if (executions.every(isPlain)) return { dialect };
  // As a quoted name, an argument is no keyword, and can still name a table or a sequence.
  const quote = dialect.server === 'mysql' ? '`' : '"';
  const quoted = (value: string): string =>
    NUMBER.test(value) ? value : quote + value.replaceAll(quote, quote + quote) + quote;
  const parts = executions.map(({ sql, values }) =>
    values.length > 0 ? `${sql}\n[${values.map(quoted).join(', ')}]` : sql,
  );
  return { dialect, rawSql: parts.join('\n;') };
}

/** An error undoes one DML command, whereas a script or a procedure may have committed a part of its work. */
export function hasEffect(request: SqlRequest | undefined, hasRows: boolean, isError: boolean): boolean {
  if (isError && request?.dmlCommands === 1) return false;
  return request?.effect === 'possible' || (request?.effect === 'counted' && hasRows);
}

/** Calls `visit` for every object in a syntax tree, parents first, with the name of the field that holds it. */
export function walkTree<Node>(tree: unknown, visit: (node: Node, field: string) => void, field = ''): void {
  if (typeof tree !== 'object' || tree === null || ArrayBuffer.isView(tree)) return;
  if (!Array.isArray(tree)) visit(tree as Node, field);
  for (const name of Object.keys(tree)) walkTree((tree as Record<string, unknown>)[name], visit, name);
}

export function collapse(sql: string): string {
  return sql.replaceAll(/\s{2,}|[^\S ]/g, ' ').trim();
}
