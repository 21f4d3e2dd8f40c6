/** Finds the exception that a process logged in a run in which it failed. */
import { exchangesOf, type ServiceRun } from '../../../src/engines/services/model/schedule.ts';
import { ERROR_LINES } from '../../../src/kernel/services/output-excerpt.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';

const LENGTH_MAX = 180;
const QUOTE_LENGTH = 30;

export function loggedException({ events, attempts, log }: ServiceRun): string | undefined {
  const failed = new Set([
    ...attempts.flatMap(({ ok, status, actor }) =>
      ok || (status !== null && status >= 400 && status < 500) ? [] : actor,
    ),
    ...events.flatMap((event) =>
      event.kind === 'exit' ||
      event.kind === 'unheld-error' ||
      (event.kind === 'exchange' && (event.isError || event.fault))
        ? event.actor
        : [],
    ),
  ]);
  return failed.size === 0 ? undefined : findException({ events, log }, failed);
}

/** Prefers the line that quotes a store's error, and then the lines of the `failed` actors. */
export function findException(
  { events, log }: Pick<ServiceRun, 'events' | 'log'>,
  failed: ReadonlySet<string>,
): string | undefined {
  const quote = exchangesOf(events)
    .find(({ isError }) => isError)
    ?.reply?.replace(/^ERR\w*:? /, '')
    .slice(0, QUOTE_LENGTH);
  // A shared replica logs under the name of the first action.
  const candidates = ERROR_LINES.flatMap((pattern) => [
    log.findLast(({ text }) => quote !== undefined && text.includes(quote) && pattern.test(text)),
    log.findLast(({ actor, text }) => failed.has(actor) && pattern.test(text)),
    log.findLast(({ text }) => pattern.test(text)),
  ]);
  const line = candidates.find((each) => each !== undefined);
  return line && oneLine(`${line.actor}: ${line.text}`, LENGTH_MAX);
}
