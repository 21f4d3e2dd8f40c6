import { productIds } from '../../src/catalog/products/catalog.ts';
import { LOG_PRODUCTS } from '../../src/catalog/products/log-formats.ts';
import { withArchives } from '../../src/engines/logs/input/archived-files.ts';
import { type ReadTask, readInThread } from '../../src/engines/logs/table/read-ahead.ts';
import { isBrief } from '../../src/runtime/registry/brief-result.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { PAGE_HTML_FIELD } from '../../src/runtime/registry/result-page.ts';
import { runSql, type SqlRequest } from '../../src/runtime/sql/select.ts';
import { briefDiagnosis } from './brief-diagnosis.ts';
import { withFetchNotes } from './fetch-notes.ts';
import { fetchScope, findSavedFetches } from './fetched-input.ts';
import { ignoredArguments } from './input-notes.ts';
import { answerQuery } from './query/answer-query.ts';
import { briefQueryResult } from './query/query-report.ts';
import { logReportSchema, logRequestSchema } from './schema.ts';
import { answerSql } from './sql/answer-sql.ts';
import { reportOf } from './stored-results.ts';

export const interpretLogs = defineTool({
  name: 'interpret_logs',
  title: 'Report an incident from logs',
  description:
    'Counts the failed requests, errors and changes of state in any logs, trace exports and metrics. Diagnoses etcd, ZooKeeper, ' +
    'Kafka, Redis, Postgres, Patroni, MongoDB, Elasticsearch, Cassandra, Consul, RabbitMQ and others.',
  useWhen: 'debugging an outage, split brain or failover, or writing a postmortem',
  notFor: 'client-observed results (check_history)',
  input: logRequestSchema,
  output: logReportSchema,
  briefKeeps: [
    'findings?.mode',
    'findings?.certainty',
    'findings?.evidence?.line',
    'findings?.against?.line',
    'coverage?.lines',
    'lines',
    'templates',
    'columns',
    'rows',
    'roles',
  ],
  mainList: 'outages',
  readsGrowingFiles: true,
  filesToRead: ({ paths = [], query }) => [...paths, ...(query?.baseline ?? [])],
  showsPage: true,
  diagram: PAGE_HTML_FIELD,
  choices: {
    names: { system: () => productIds('log') },
    emptyFields: {
      findings: [],
      timeline: [],
      leaders: [],
      events: [],
      clock_skew: [],
      coverage: { lines: 0, parsed: 0, sources: [] },
      unrecognized: [],
    },
  },
  examples: [
    {
      title: 'An etcd follower that lost its leader',
      input: {
        logs: [
          {
            node: 'n1',
            text:
              '2026-11-22 10:20:56.071254 E | rafthttp: failed to read e7bb104b6fcd405f on stream MsgApp v2 (unexpected EOF)\n' +
              'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 lost leader e7bb104b6fcd405f at term 3\n' +
              'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 elected leader d5704909f6826ae6 at term 3\n' +
              '2026-11-22 10:20:57.255054 W | rafthttp: health check for peer e7bb104b6fcd405f could not connect: dial tcp 10.0.0.2:2380: connect: connection refused',
          },
        ],
      },
    },
    {
      title: 'Lines in a custom format',
      input: {
        logs: [
          {
            text:
              '[INFO] raft_election: Node 3 became leader for term 42\n' +
              '[WARN] replication_lag: Follower 2 is 1500ms behind\n' +
              '[ERROR] split_brain: Detected two leaders in term 42',
          },
        ],
      },
    },
    { title: 'No log at all', input: {}, fails: 'input/missing' },
  ],
  sourcesArgument: 'scope',
  run: async (request, context) => {
    const fetched = request.scope && (await fetchScope(request, request.scope, context));
    const { paths = [], query } = fetched?.request ?? request;
    const own = { ...context, files: fetched?.files ?? context.files, products: LOG_PRODUCTS };
    const unpacked = await withArchives([...paths, ...(query?.baseline ?? [])], own);
    const {
      request: input,
      files,
      fetches,
    } = fetched ? { ...fetched, files: unpacked.files } : findSavedFetches(request, unpacked);
    const reading = { ...own, files };
    if (query === undefined) {
      const given = context.providedArguments?.includes('response_format') === true ? request : {};
      const format = isBrief(given, context.showPage !== undefined) ? 'brief' : request.response_format;
      return reportOf({ ...input, response_format: format }, reading, fetches);
    }
    const { sql } = query;
    const report =
      sql === undefined ? await answerQuery(input, query, reading) : await answerSql(input, { ...query, sql }, reading);
    return withFetchNotes(report, fetches, sql);
  },
  thread: (context) => (message) => {
    const request = message as ReadTask | SqlRequest;
    return 'plan' in request
      ? readInThread(request, { ...context, progress: () => {}, products: LOG_PRODUCTS })
      : runSql(request);
  },
  ignored: ignoredArguments,
  isAlwaysBrief: ({ query }) => query !== undefined,
  brief: (result, request, textBytes) =>
    request.query === undefined ? briefDiagnosis(result, request, textBytes) : briefQueryResult(result),
});
