/** Reads what the reply of a log service says about its own completeness. */

import { maskCredentials } from '../../../kernel/credentials/mask.ts';
import { isObject } from '../../../kernel/defined.ts';
import { flatten, parseObject, textOf } from '../syntax/fields.ts';

export interface Incompleteness {
  /** Completes "not analyzed: FILE (…)". */
  readonly reason: string;
  /** The number of matches, if only that shows that some are missing. Further pages may have them. */
  readonly matches?: number;
  /** Only a token shows it, so another file may have the last page. */
  readonly hasNextPage?: boolean;
}

/** The states of a query in CloudWatch Logs Insights, apart from `Complete`. */
const UNFINISHED = /^(?:Scheduled|Running|Failed|Cancelled|Timeout)$/;

export class Reply {
  entries = 0;
  private matches = 0;
  private hasNextPage = false;
  private reason: string | undefined;

  /** A file may hold several pages, and the last one has no token. */
  startPage(): void {
    this.hasNextPage = false;
  }

  /** `path` omits the keys that only say "list of entries", such as `hits`. */
  note(path: string, value: unknown): void {
    if (/^(?:[nN]ext(?:Page)?Token|@odata\.nextLink)$/.test(path)) this.hasNextPage = Boolean(value);
    else if (path === 'status' && UNFINISHED.test(String(value)))
      this.reason = `the rest of a query whose status is ${String(value)}`;
    else if (path === 'timed_out' && value === true) this.reason = 'the rest of a search that timed out';
    else if (path === '_shards.failed' && Number(value) > 0) this.reason = 'the records of the shards that failed';
    else if (/^(?:statistics\.recordsMatched|total(?:\.value)?)$/.test(path) && typeof value === 'number')
      this.matches = Math.max(this.matches, value);
  }

  get incompleteness(): Incompleteness | undefined {
    const { reason, matches, entries } = this;
    if (reason !== undefined) return { reason };
    if (matches > entries) return { reason: `the reply has only ${entries} of its ${matches} matches`, matches };
    return this.hasNextPage ? { reason: 'the further pages that the reply announces', hasNextPage: true } : undefined;
  }
}

/** Returns what is missing from the pages of one export, which have `lines` lines together. */
export function missingFrom(pages: readonly (Incompleteness | undefined)[], lines: number): (string | undefined)[] {
  const hasLastPage = pages.includes(undefined);
  return pages.map((page) =>
    page === undefined ||
    (page.hasNextPage === true && hasLastPage) ||
    (page.matches ?? Number.POSITIVE_INFINITY) <= lines
      ? undefined
      : page.reason,
  );
}

/** Whether the text is a reply without any entry. */
export function isEmptyReply(text: string): boolean {
  return (
    text.length < 20_000 &&
    /^\s*\{.*"(?:results?|data|events|hits|entries|rows)"\s*:\s*\[\s*\].*\}\s*$/s.test(text) &&
    !/\[\s*[{["]|\d:\d\d:\d\d|"(?:msg|message)"/.test(text)
  );
}

/** Returns the error that Prometheus, Loki, Jaeger or Elasticsearch sent instead of data. */
export function errorOfReply(text: string): string | undefined {
  const reply =
    text.length < 20_000 && /^\s*\{\s*"(?:status|data|error)"/.test(text) ? parseObject(text.trim()) : undefined;
  if (reply === undefined || reply.data) return undefined;
  const fields = flatten(Array.isArray(reply.errors) && isObject(reply.errors[0]) ? { error: reply.errors[0] } : reply);
  const isReply = Object.keys(reply).every((key) => /^(?:status|data|errors?|errorType|total|limit|offset)$/.test(key));
  const [message] = ['error', 'error.msg', 'error.reason', 'error.message'].flatMap(
    (key) => textOf(fields.get(key)) ?? [],
  );
  return isReply && message
    ? `the export failed, and holds only the server's error: ${maskCredentials(message).slice(0, 200)}`
    : undefined;
}
