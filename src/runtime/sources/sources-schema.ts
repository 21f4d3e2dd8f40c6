/** The file in which the operator lists the telemetry stores. `docs/sources.schema.json` is generated from it. */
import * as z from 'zod';

const text = z.string().min(1).max(4096);
const names = z.union([text, z.array(text).min(1).max(20)]);

const url = z
  .url({ protocol: /^https?$/, error: 'expected an address such as http://prometheus:9090' })
  .refine((value) => !/^[^/]*\/\/[^/]*@|[?#]/.test(value), 'expected no user, password or query: use credential')
  .describe("Base URL, with any prefix, such as that of Grafana's data source proxy.");

const headerName = z.string().regex(/^[\w-]+$/, 'expected the name of a header');

const credential = z
  .strictObject({
    env: z
      .string()
      .regex(/^[A-Za-z_]\w{0,63}$/, 'expected the name of an environment variable, not its value')
      .optional()
      .describe('Environment variable that holds the token or password.'),
    file: text.optional().describe('File that holds it.'),
    user: text.optional().describe('Sends it as the password of this user, with Basic authentication.'),
    scheme: headerName.optional().describe('The word before it, such as ApiKey; default Bearer.'),
    header: headerName.optional().describe('Sends only the value, in this header instead of Authorization.'),
  })
  .refine(({ env, file }) => (env === undefined) !== (file === undefined), 'expected either env or file')
  .refine(
    ({ user, scheme, header }) => [user, scheme, header].filter(Boolean).length <= 1,
    'expected at most one of user, scheme and header',
  );

const limits = {
  max_megabytes: z.number().min(0.01).max(256).default(32).describe('Bytes that one fetch may read from this store.'),
  max_seconds: z.number().min(0.1).max(3600).default(120).describe("Its time, within 60% of the call's time limit."),
  page_size: z.int().min(2).max(10_000).optional().describe('Records, series, traces or objects per request.'),
};

const http = {
  url,
  headers: z
    .record(headerName, z.union([z.string().regex(/^[ -~]+$/, 'expected printable ASCII'), z.int()]))
    .refine(
      (headers) => Object.keys(headers).every((name) => !/authorization|cookie|api-?key|token|secret/i.test(name)),
      'expected no secret: use credential',
    )
    .optional()
    .describe('Sent with each request, such as X-Scope-OrgID for a tenant.'),
  credential: credential.optional().describe('Where the token or password is.'),
  ca: text.optional().describe("PEM file with the CA of the server's certificate."),
  cert: text.optional().describe('PEM file with a client certificate.'),
  key: text.optional().describe('PEM file with its key.'),
  ...limits,
};

const scopeFields = {
  namespace: names.optional().describe('Fields or labels that hold the namespace.'),
  service: names.optional().describe('Those that hold the service.'),
};
const recordFields = {
  ...scopeFields,
  level: names.optional().describe('Those that hold the level.'),
  status: names.optional().describe('Those that hold the HTTP status.'),
};
const documentFields = { ...recordFields, message: names.optional().describe('Those that hold the message.') };
const fieldsOf = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject(shape).optional().describe('Replaces the names that common collectors use.');
const matchers = text.optional().describe('Label matchers that every query gets, such as cluster="prod".');

const search = {
  ...http,
  index: text.describe('Indices, aliases or data streams, such as logs-*.'),
  selector: text.optional().describe('A query string that every search gets, such as cluster:prod.'),
  fields: fieldsOf({
    ...documentFields,
    time: text.optional().describe('The field with the time; default @timestamp.'),
  }),
};

const sourceSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('kubernetes'),
    context: text.describe("Context in the kubeconfig, or in-cluster for a pod's service account."),
    kubeconfig: text.optional().describe('Default: KUBECONFIG, or ~/.kube/config.'),
    pod_logs: z.boolean().optional().describe('Default: only if no log store has the scope.'),
    ...limits,
  }),
  z.strictObject({ kind: z.literal('prometheus'), ...http, selector: matchers, fields: fieldsOf(scopeFields) }),
  z.strictObject({ kind: z.enum(['elasticsearch', 'opensearch']), ...search }),
  z.strictObject({ kind: z.literal('loki'), ...http, selector: matchers, fields: fieldsOf(recordFields) }),
  z.strictObject({
    kind: z.literal('victorialogs'),
    ...http,
    selector: text.optional().describe('A LogsQL filter that every query gets, such as cluster:=prod.'),
    fields: fieldsOf(documentFields),
  }),
  z.strictObject({
    kind: z.literal('jaeger'),
    ...http,
    namespaces: z
      .record(text, z.array(text).min(1))
      .optional()
      .describe('The services of each namespace, if their spans do not name it.'),
    fields: fieldsOf({ namespace: scopeFields.namespace }),
  }),
]);

export const sourcesFileSchema = z.strictObject({
  $schema: text.optional().describe('For editors.'),
  sources: z
    .record(z.string().regex(/^[a-z][a-z\d_-]{0,39}$/), sourceSchema, {
      error: ({ code }) =>
        code === 'invalid_key' ? 'expected a name of lowercase letters, digits, - and _' : undefined,
    })
    .refine((all) => Object.keys(all).length > 0, 'expected at least one store')
    .describe('The stores, each under the name that answers use.'),
  keep_minutes: z.number().min(1).max(1440).default(60).describe('How long follow-up queries can use a fetch.'),
});

export type SourcesConfig = z.output<typeof sourcesFileSchema>;
export type SourceConfig = z.output<typeof sourceSchema>;
export type ConfigOf<Kind extends SourceConfig['kind']> = SourceConfig & { readonly kind: Kind };
export type HttpConfig = Exclude<SourceConfig, { readonly kind: 'kubernetes' }>;
