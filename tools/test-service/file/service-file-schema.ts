/** The schema of a service's test file. */

import * as z from 'zod';
import { TOPOLOGY_MS } from '../../../src/engines/services/model/service-plan.ts';
import type { Json } from '../../../src/kernel/canonical-json.ts';
import { MIGRATION_TOOLS } from '../../../src/kernel/services/versions.ts';
import { STORE_NAMES, STORES, type StoreName } from '../../../src/runtime/services/stores/catalog.ts';
import { SECONDS_MAX, testRequestSchema } from '../../testing/schema.ts';
import { isolationFields } from '../isolation.ts';
import { uploadFields } from './load-uploads.ts';
import { stubSettings } from './stub-schema.ts';

export const ACTIONS_MAX = 6;
const REQUESTS_MAX = 100;
const SETUP_REQUESTS_MAX = 1_000;

const text = z.string().trim().min(1);
const name = z.string().regex(/^[A-Za-z][\w-]{0,39}$/);
const variable = z.string().regex(/^[A-Za-z_]\w*$/);
const scalar = z.union([z.string(), z.number(), z.boolean()]).transform(String);
const fields = z.record(z.string(), scalar);
const token = z.string().regex(/^[\w!#$%&'*+.^`|~-]+$/);
const headers = z.record(token, scalar.pipe(z.string().regex(/^[\t\x20-\x7e]*$/)));
const json = z.json() as unknown as z.ZodType<Json, Json>;
const command = z.union([text, z.array(scalar).min(1)]);
const status = z.int().min(200).max(599);
const path = z.string().startsWith('/').optional().describe('The path, with its query.');
const times = z.int().min(1).max(ACTIONS_MAX).optional().describe('Concurrent copies; default 1.');

const cookies = z.record(token, scalar).optional().describe('Cookies to add to the jar.');
const saveSource = z.strictObject({
  cookie: text.optional(),
  header: text.optional(),
  form: text.optional().describe('The name of an HTML form field or meta element.'),
  stub: name.optional().describe('The last call to this stub since the request, as a row of quorate.calls.'),
  contains: text.optional().describe('Text that selects the call.'),
  field: text.optional().describe('A dotted path into the value.'),
  match: text.optional().describe('A regular expression, whose first group is saved.'),
  base64: text.optional().describe('Saves this text in Base64, with the value in place of {}.'),
});

const request = z.strictObject({
  service: name.optional().describe('The recipient among services; default the first.'),
  get: path,
  post: path,
  put: path,
  patch: path,
  delete: path,
  stub: name.optional().describe('Sends the request to this stub instead of the service.'),
  pay: text
    .optional()
    .describe(
      'The customer pays this Stripe checkout session, payment intent or invoice: its id, URL or client secret.',
    ),
  renew: text
    .optional()
    .describe('Waits for the next billing date of this Stripe subscription, customer or checkout session.'),
  run: command.optional().describe('A command instead of an HTTP request. It succeeds with exit code 0.'),
  publish: z
    .union([text, fields])
    .optional()
    .describe('A message instead: its queue or topic, or e.g. { exchange: shop, routing_key: paid }.'),
  headers: headers.optional(),
  cookies,
  json: json.optional().describe('A JSON body.'),
  form: fields.optional().describe('A URL-encoded body.'),
  body: z.string().optional().describe('Any other body.'),
  ...uploadFields,
  status: status.optional().describe('The status that counts as success; default any below 400.'),
  expect: json.optional().describe('Text or JSON that the body must contain to count as success.'),
  save: z
    .record(variable, z.union([text, saveSource]))
    .optional()
    .describe('Variables from the response, e.g. { id: order.id, csrf: { cookie: csrftoken } }.'),
});
const setupRequest = request.extend({
  wait_seconds: z.number().min(0.001).max(86_400).optional().describe('The time for which workers run afterward.'),
});
const origin = z.url({ protocol: /^https?$/ });
const scan = z.strictObject({
  recording: z
    .union([text, z.array(setupRequest).max(SETUP_REQUESTS_MAX)])
    .optional()
    .describe('A HAR file, a list of requests or its file, or a command that calls $SERVICE_URL.'),
  origin: z
    .union([origin, z.record(name, origin)])
    .optional()
    .describe('The address of the service in a HAR file, or of each service.'),
  openapi: z
    .union([text, z.strictObject({ get: z.string().startsWith('/') })])
    .optional()
    .describe('An OpenAPI file, or { get: PATH } if the service serves it. The scan lists the writes that it lacks.'),
  accepted: z.array(text).default([]).describe('The ids of findings that do not fail a scan.'),
  unrelated: z
    .array(text)
    .optional()
    .describe(
      'Paths or patterns of code that the service does not run, such as tests. With since, nothing needs to load them.',
    ),
  untested: z
    .enum(['block', 'report'])
    .optional()
    .describe('With since: whether changed code that nothing ran withholds holds (the default), or is only reported.'),
});
const upgrade = z.strictObject({
  from: text.optional().describe('The deployed version: a git revision, or a folder.'),
  install: command
    .optional()
    .describe('Installs and builds that revision; by default it shares the installed packages.'),
  migrate: command.optional().describe("Migrates an existing database; default the store's own command."),
  order: z
    .array(z.enum(['stop', 'migrate', 'workers', 'service']))
    .optional()
    .describe('The order of the deployment; default [migrate, service].'),
  accepted: z.array(text).optional().describe('The ids of findings that do not fail the upgrade.'),
  rows: text
    .optional()
    .describe('A SQL file with rows for the old schema, which replace the generated rows of their tables.'),
  large_tables: z
    .array(text)
    .optional()
    .describe('Tables whose scan or rewrite under a blocking lock fails the upgrade.'),
  untested_tables: z
    .array(text)
    .optional()
    .describe('Tables that the migration may alter or drop although no request uses them.'),
});
const finding = z.strictObject({
  atomic: z.boolean().optional().describe('Kills the only request between its writes.'),
  pause: z.boolean().optional().describe('Pauses a request while it holds a lock that can expire.'),
  effects: z.boolean().optional().describe('The generated checks of outside calls have the notes of a scan.'),
  job_seconds: z.number().min(0).max(82_800).optional().describe('The wait for a late job between two requests.'),
  unread: z.array(text).default([]).describe('Tables in which a refused request may log its refusal.'),
  minor: z.array(text).default([]).describe('Tables and keys in which a difference is only a note.'),
  serial: z
    .record(z.string(), z.record(z.string(), z.record(z.string(), json)))
    .optional()
    .describe('The results that a fix must keep, by serial order, table and field.'),
  cases: z.array(text).optional().describe('The cases of the scan that have this finding, if there are several.'),
  recorded: z
    .array(z.strictObject({ kind: text, requests: z.array(text).min(1).max(2) }))
    .optional()
    .describe('Those cases by their requests. POST /pay 2/3 is the second of three with that route.'),
  operations: z.record(text, z.array(text)).optional().describe('The operations of each action, which ids depend on.'),
  data: z.array(z.string()).optional().describe('The tables, keys and stubs of the damage and of the stale read.'),
  recording: text.optional().describe('The scanned file; default scan.recording of the environment.'),
  secrets: z.record(variable, text).optional().describe('The place of each secret in the recording.'),
});
const sequence = z.array(request).min(1).max(REQUESTS_MAX);
const setup = z
  .array(request)
  .max(REQUESTS_MAX)
  .optional()
  .describe('Requests that prepare this action, such as a login. They start with no cookies.');
const action = z.union([
  request.extend({ setup, times }),
  z.strictObject({ setup, cookies, steps: sequence, times }),
  sequence,
]);

const cannedResponse = z.strictObject({
  status: status.optional().describe('Default 200.'),
  headers: headers.optional(),
  json: json.optional().describe('Default { id: $ID }, in which $ID is unique.'),
  body: z.string().optional().describe('A text body instead.'),
  idempotent: z.boolean().optional().describe('false ignores Idempotency-Key.'),
});
const routes = z.record(z.string().regex(/^(?:[A-Z]+ )?\//), cannedResponse);

const checks = z
  .record(text, z.union([text, z.strictObject({ run: command }), z.strictObject({ module: text })]))
  .default({});
const database = z.union([z.boolean(), text, z.array(scalar).min(1)]).default(false);
const schemaSettings = {
  tool: z.enum(MIGRATION_TOOLS).optional().describe('The tool that applies the folder; by default it is recognized.'),
  before: text.optional().describe('A SQL file that runs first, with the objects that your platform provides.'),
};
const sqlDatabase = z
  .union([
    ...database.unwrap().options,
    z.strictObject({ schema: command.describe('A .sql file, a folder or a migration command.'), ...schemaSettings }),
  ])
  .default(false);
const embeddedDatabase = z
  .union([
    ...database.unwrap().options,
    z.strictObject({
      path: text.optional().describe('The file that the service opens; default a new one at SQLITE_PATH.'),
      schema: command.optional().describe('A .sql file or a migration command; default the content of the file.'),
      ...schemaSettings,
    }),
  ])
  .default(false);
const stores = Object.fromEntries(
  STORE_NAMES.map((key) => {
    const { isEmbedded, isSql, hasSeed, description } = STORES[key];
    if (isSql) return [key, (isEmbedded ? embeddedDatabase : sqlDatabase).describe(description)];
    return [key, (hasSeed ? database : z.boolean().default(false)).describe(description)];
  }),
) as Record<StoreName, typeof embeddedDatabase>;
const address = z
  .string()
  .regex(
    /^(?:\/.+|(?:[\w.-]+|\[[\da-f:]+\])(?::[1-9]\d{0,4})?)$/,
    'e.g. localhost:5432, db, or the absolute path of a socket',
  );
const redirect = z
  .partialRecord(z.enum(STORE_NAMES.filter((key) => !STORES[key].isEmbedded)), z.union([address, z.array(address)]))
  .optional()
  .describe('Addresses that lead to a private store, with any credentials, e.g. { postgres: [localhost, db:5433] }.');
const env = z
  .record(z.string(), scalar.nullable())
  .default({})
  .describe('Further variables, e.g. { DB_URL: $DATABASE_URL }; null removes one.');
const portNumber = z.int().min(1).max(65_535);
const port = z
  .union([portNumber, z.array(portNumber)])
  .optional()
  .describe('A port that is fixed in the source. In a list, the first serves HTTP.');
const hostName = z.string().regex(/^[A-Za-z][\w.-]*$/, 'a host name without a port, e.g. stock-service');
const namedService = z.strictObject({
  run: command.optional().describe('The command of the HTTP server.'),
  folder: text.optional().describe('The folder of its commands and schema file.'),
  port,
  host: z
    .union([hostName, z.array(hostName)])
    .optional()
    .describe('Host names by which others call it, besides its name.'),
  replicas: z.literal(1).optional().describe('1 if only one process is deployed.'),
  ...stores,
  redirect,
  env,
});

export const serviceFileSchema = z.strictObject({
  $schema: z.string().optional(),
  description: z.string().optional(),
  environment: text.optional().describe('Another test file, whose services, stores, stubs and folder this test uses.'),
  service: command.optional().describe('The command of the HTTP service.'),
  port,
  services: z.record(name, namedService).default({}).describe('Several services, which call each other at NAME_URL.'),
  replicas: z
    .literal([1, 'separate'])
    .optional()
    .describe(
      '1 if only one process of the service is deployed (the default with sqlite), or separate if actions never share one.',
    ),
  workers: z
    .record(
      name,
      z.union([
        text,
        z.array(scalar).min(1),
        z.strictObject({
          run: command,
          times,
          service: name.optional().describe('Gives the worker the folder, env and stores of this service.'),
        }),
      ]),
    )
    .default({})
    .describe('Background processes by name.'),
  ...stores,
  redirect,
  stubs: z
    .union([
      z.array(name),
      z.record(
        name,
        z.union([
          routes,
          stubSettings.extend({ routes: routes.optional().describe('Canned responses, which take precedence.') }),
          z.null(),
        ]),
      ),
    ])
    .default([])
    .describe('The APIs that the service calls, at NAME_URL or at a fixed host.'),
  env,
  secrets: z
    .array(z.union([variable, z.strictObject({ number: variable })]))
    .default([])
    .describe('Environment variables that requests use. { number: NAME } is sent as a JSON number.'),
  secret_names: z
    .array(text)
    .default([])
    .describe('Further variables, headers and fields with secrets, e.g. x-acme-*; !NAME has none.'),
  strict: z.boolean().optional().describe('true to fail for anomalies that are probably harmless.'),
  finding: finding.optional().describe('Written by quorate scan into the test of a finding.'),
  upgrade: upgrade.optional().describe('With from, tests a rolling upgrade instead of races and faults.'),
  scan: scan.optional().describe('The settings of quorate scan.'),
  setup: z
    .array(setupRequest)
    .max(SETUP_REQUESTS_MAX)
    .default([])
    .describe('Requests that run in order, before the actions and without faults.'),
  actions: z
    .union([z.array(action), z.record(name, action)])
    .default([])
    .describe('Requests, commands or sequences that run concurrently.'),
  never: checks.describe('Queries that must return no rows at any step.'),
  finally: checks.describe('Queries that must return no rows once all work has finished.'),
  allow_errors: z
    .array(z.union([z.int().min(200).max(599), z.enum(['5xx', 'deadlock'])]))
    .default([])
    .describe('Errors that concurrent requests may get by design, e.g. [503, deadlock].'),
  retry: z
    .strictObject({
      attempts: z.int().min(1).max(20).default(4),
      statuses: z.array(z.union([status, z.literal('5xx')])).default([409, '5xx']),
    })
    .prefault({})
    .describe('Clients retry after a connection error, or one of these statuses.'),
  faults: testRequestSchema.shape.faults.describe(
    'Some of loss, error, error-after-effect, outage, delay, duplicate, pause, kill, lag, evict, stop and failover. The last three are opt-in, and lag needs $REPLICA_DATABASE_URL in env.',
  ),
  pause_seconds: z
    .number()
    .min(0.001)
    .max(30 * 86_400)
    .default(360)
    .describe('The length of a pause, which should exceed every lease.'),
  outage_seconds: z
    .number()
    .min(0.001)
    .max(86_400)
    .default(45)
    .describe("The length of an outage, which should exceed an SDK's retries."),
  lag_seconds: z
    .number()
    .min(0.01)
    .max(600)
    .default(TOPOLOGY_MS.lag / 1_000)
    .describe('The length of a replica lag.'),
  stop_seconds: z
    .number()
    .min(1)
    .max(600)
    .default(TOPOLOGY_MS.stop / 1_000)
    .describe('The grace period between SIGTERM and SIGKILL.'),
  failover_seconds: z
    .number()
    .min(1)
    .max(600)
    .default(TOPOLOGY_MS.failover / 1_000)
    .describe('The time in which a service must recover from a failover.'),
  depth: testRequestSchema.shape.depth.describe('quick searches only the likely schedules; default full.'),
  seconds: testRequestSchema.shape.seconds.describe('The search budget.'),
  timeout_seconds: z
    .number()
    .min(1)
    .max(SECONDS_MAX)
    .default(120)
    .describe('The real time that a migration, a check or a busy process may take.'),
  ...isolationFields,
});

export type ServiceFile = z.output<typeof serviceFileSchema>;
export type FileRequest = z.output<typeof setupRequest>;

/** The entries of `services` that can receive requests. */
export function serverNames({ services }: ServiceFile): string[] {
  return Object.keys(services).filter((key) => services[key]?.run !== undefined);
}
