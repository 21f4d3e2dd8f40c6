/** VictoriaLogs. A query streams all its matches, so it needs no pages. Its status comes first, so only a count shows a cut. */

import type { RecordCondition, Scope, Window } from '../../kernel/telemetry.ts';
import type { OpenStore } from './connection.ts';
import { fetchRecords, type LogStore, nanosOf, type Selection } from './log-records.ts';
import { fieldNamesOf, podPatternOf, type RecordField, scopeValuesOf } from './record-fields.ts';
import type { ConfigOf } from './sources-schema.ts';
import { isoOf, StoreError, unexpectedReply } from './store.ts';

type Row = Readonly<Record<string, string>>;

const quoted = (value: string): string => JSON.stringify(value);
const SCOPES_MAX = 200;

export const openVictoriaLogs: OpenStore<ConfigOf<'victorialogs'>> = ({ selector, fields }, http) => {
  const run = ({ fromMs, untilMs }: Window, filters: readonly string[], pipes: string): Promise<[string, Row][]> => {
    const all = [`_time:[${isoOf(fromMs)}, ${isoOf(untilMs)})`, ...filters];
    const query = { query: `${all.join(' ')} | ${pipes}`, extra_filters: selector, allow_partial_response: 0 };
    const parse = (line: string): [string, Row] => {
      // An error after the first rows is appended to them.
      if (!/^\{.*\}$/s.test(line))
        throw new StoreError(`the reply broke off with ${http.quote(line)}`, 'Check the log of the store.');
      return [line, JSON.parse(line) as Row];
    };
    return http.request('/select/logsql/query', { query, read: (text) => text.split('\n').filter(Boolean).map(parse) });
  };
  const hasValue = (field: RecordField, values: readonly string[]): string =>
    `(${fieldNamesOf(fields, field)
      .map((name) => `${quoted(name)}:in(${values.map(quoted).join(',')})`)
      .join(' OR ')})`;
  const filterOf = (condition: RecordCondition): string => {
    if ('field' in condition) return hasValue(condition.field, condition.values);
    const tests = [
      `contains_any(${condition.words.map(quoted).join(',')})`,
      ...(condition.wordParts ?? []).map((part) => `*${part}*`),
    ];
    return `(${['_msg', ...fieldNamesOf(fields, 'message')].map((name) => `${quoted(name)}:(${tests.join(' OR ')})`).join(' OR ')})`;
  };

  const storeOf = (scope: Scope): LogStore => {
    const pods = podPatternOf(scope.services ?? []);
    const ofPods =
      pods === undefined ? [] : fieldNamesOf(fields, 'pod').map((name) => `${quoted(name)}:~${quoted(`^${pods}$`)}`);
    const filtersOf = ({ match, exclude = [] }: Selection): string[] => [
      ...scopeValuesOf(scope).map(
        ([field, values]) => `(${[hasValue(field, values), ...(field === 'service' ? ofPods : [])].join(' OR ')})`,
      ),
      ...(match === undefined ? [] : [filterOf(match)]),
      ...exclude.map((condition) => `!${filterOf(condition)}`),
    ];
    return {
      count: async (window, selection) => {
        const [[, row] = []] = await run(window, filtersOf(selection), 'stats count() n');
        const count = Number(row?.n);
        if (!Number.isInteger(count)) throw unexpectedReply();
        return count;
      },
      read: async (window, { oneIn = 1, limit, ...selection }) => {
        const pipes = [oneIn > 1 && `sample ${oneIn}`, limit && `limit ${limit}`, 'delete _stream, _stream_id'];
        const rows = await run(window, filtersOf(selection), pipes.filter(Boolean).join(' | '));
        return rows.map(([text, { _msg: message = '', ...row }]) => ({
          timeMs: Date.parse(row._time ?? ''),
          nanos: nanosOf(row._time),
          // The store's placeholder would hide the field that has the message.
          text: message.startsWith('missing _msg field') ? JSON.stringify(row) : text,
        }));
      },
    };
  };

  const valuesOf = async (window: Window, field: RecordField): Promise<string[]> => {
    const names = fieldNamesOf(fields, field).map(quoted).join(', ');
    const rows = await run(window, [], `uniq by (${names}) limit ${SCOPES_MAX}`);
    return rows.flatMap(([, row]) => Object.values(row));
  };
  return {
    fetch: (job) => fetchRecords(storeOf(job.scope), job, http),
    scopes: async (window) => ({
      namespaces: await valuesOf(window, 'namespace'),
      services: await valuesOf(window, 'service'),
    }),
  };
};
