/**
 * The published names of telemetry, for logs, spans and metrics. Prometheus writes the dots of a name as underscores, so
 * both forms are one name.
 */

const SOURCES = {
  otel: 'https://opentelemetry.io/docs/specs/semconv/',
  prometheus: 'https://prometheus.io/docs/concepts/jobs_instances/',
  alerting: 'https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/',
  clients: 'https://prometheus.io/docs/instrumenting/writing_clientlibs/',
  promhttp: 'https://pkg.go.dev/github.com/prometheus/client_golang/prometheus/promhttp',
  grpc: 'https://github.com/grpc-ecosystem/go-grpc-middleware',
  istio: 'https://istio.io/latest/docs/reference/config/metrics/',
  envoy: 'https://www.envoyproxy.io/docs/envoy/latest/configuration/upstream/cluster_manager/cluster_stats',
  openMetrics: 'https://prometheus.io/docs/specs/om/open_metrics_spec/',
  kubernetes: 'https://kubernetes.io/docs/reference/instrumentation/metrics/',
  micrometer: 'https://docs.spring.io/spring-boot/reference/actuator/metrics.html',
  cadvisor: 'https://github.com/google/cadvisor/blob/master/docs/storage/prometheus.md',
  kubeState: 'https://github.com/kubernetes/kube-state-metrics/tree/main/docs/metrics',
  nodeExporter: 'https://github.com/prometheus/node_exporter',
  cloudWatch:
    'https://docs.aws.amazon.com/elasticloadbalancing/latest/application/load-balancer-cloudwatch-metrics.html',
  nodeInstrumentation: 'https://github.com/open-telemetry/opentelemetry-js-contrib',
} as const;

type Entry<Meaning, Name> = readonly [meaning: Meaning, source: keyof typeof SOURCES, names: Name];

/** The attributes and labels, best first for each meaning. An old name follows the one that replaced it. */
const ATTRIBUTES = [
  ['service', 'otel', 'service.name'],
  ['instance', 'otel', 'k8s.pod.name'],
  ['instance', 'kubeState', 'pod'],
  ['instance', 'otel', 'service.instance.id container.name host.name'],
  ['instance', 'prometheus', 'exported_instance instance'],
  ['job', 'prometheus', 'exported_job job'],
  ['peerService', 'otel', 'service.peer.name peer.service'],
  ['peerService', 'istio', 'destination_workload'],
  ['peerService', 'envoy', 'envoy_cluster_name'],
  ['peerHost', 'otel', 'server.address net.peer.name network.peer.address net.sock.peer.addr net.peer.ip'],
  ['peerPort', 'otel', 'server.port net.peer.port network.peer.port net.sock.peer.port'],
  ['peerSystem', 'otel', 'db.system.name db.system messaging.system'],
  ['url', 'otel', 'url.full http.url'],
  ['path', 'otel', 'http.route url.template url.path http.target'],
  ['statement', 'otel', 'db.query.text db.statement'],
  ['status', 'otel', 'http.response.status_code http.status_code'],
  ['status', 'istio', 'response_code'],
  ['status', 'envoy', 'envoy_response_code'],
  ['statusClass', 'envoy', 'envoy_response_code_class'],
  ['grpcStatus', 'otel', 'rpc.status_code rpc.response.status_code rpc.grpc.status_code'],
  ['grpcStatus', 'grpc', 'grpc_code grpc.status'],
  ['grpcStatus', 'istio', 'grpc_response_status'],
  ['spanStatus', 'otel', 'otel.status_code'],
  ['errorType', 'otel', 'error.type'],
  // On a span, an application may use these short names for anything.
  ['statusLabel', 'promhttp', 'code'],
  ['statusLabel', 'micrometer', 'status'],
  ['statusLabel', 'otel', 'status.code'],
] as const satisfies readonly Entry<string, string>[];

export type AttributeMeaning = (typeof ATTRIBUTES)[number][0];
export type Facts = Partial<Record<AttributeMeaning, string>>;

export function namesOf(meaning: AttributeMeaning): readonly string[] {
  return ATTRIBUTES.flatMap(([own, , names]) => (own === meaning ? names.split(' ') : []));
}

const MEANINGS = new Map(
  ATTRIBUTES.flatMap(([meaning, , names]) => names.split(' ').map((name) => [meaning, name] as const)).flatMap(
    ([meaning, name], rank) => [name, name.replaceAll('.', '_')].map((form) => [form, { meaning, rank }] as const),
  ),
);

export function meaningOfAttribute(name: string): AttributeMeaning | undefined {
  return MEANINGS.get(name)?.meaning;
}

/** Returns the value of the best attribute for each meaning. */
export function factsOf(attributes: Readonly<Record<string, unknown>>): Facts {
  const facts: Facts = {};
  const ranks: Partial<Record<AttributeMeaning, number>> = {};
  for (const name in attributes) {
    const known = MEANINGS.get(name);
    const value = attributes[name];
    if (known === undefined || value === '' || (typeof value !== 'string' && typeof value !== 'number')) continue;
    if (known.rank > (ranks[known.meaning] ?? known.rank)) continue;
    ranks[known.meaning] = known.rank;
    facts[known.meaning] = `${value}`;
  }
  return facts;
}

/** The metrics. The first entry that matches a name decides. */
const METRICS = [
  ['up', 'prometheus', /^up$/],
  ['alert', 'alerting', /^ALERTS$/],
  ['time', 'alerting', /^ALERTS_FOR_STATE$/],
  ['restarts', 'kubeState', /^kube_pod_(?:init_)?container_status_restarts_total$/],
  ['restarts', 'otel', /^k8s_container_restarts?(?:_count)?(?:_total)?$/],
  ['oomKills', 'cadvisor', /^container_oom_events_total$/],
  ['startTime', 'clients', /^process_start_time_seconds$/],
  [
    'terminated',
    'kubeState',
    /^kube_pod_(?:init_)?container_status_(?:last_)?terminated_reason$|^kube_pod_status_reason$|^kube_job_status_failed$/,
  ],
  ['waiting', 'kubeState', /^kube_pod_(?:init_)?container_status_waiting_reason$/],
  ['nodeCondition', 'kubeState', /^kube_node_status_condition$/],
  ['failedRequests', 'cloudWatch', /^HTTPCode_(?:Target|ELB)_5XX_Count$/],
  ['requests', 'cloudWatch', /^RequestCount$/],
  ['time', 'openMetrics', /_created$|_(?:timestamp|start_time|boot_time)(?:_seconds)?$|^container_last_seen$/],
  ['internal', 'kubeState', /^kube_/],
  ['internal', 'promhttp', /^promhttp_/],
  ['internal', 'prometheus', /^scrape_(?:samples|series|body)|^(?:prometheus|net_conntrack)_/],
  [
    'internal',
    'otel',
    /^(?:otel_sdk|otelcol|v8js_(?:gc|memory_heap_space|heap_space)|jvm_gc|cpython_gc|go_memory_gc)_/,
  ],
  ['internal', 'clients', /^(?:go_gc|python_gc|nodejs_gc|nodejs_heap_space)_/],
  ['calls', 'otel', /^(?:http|rpc|db|messaging)_client_/],
  ['calls', 'kubernetes', /^rest_client_/],
  ['calls', 'envoy', /^envoy_cluster_(?:external_)?upstream_rq/],
  ['calls', 'grpc', /^grpc_client_/],
  ['requests', 'otel', /^(?:http|rpc)_server_/],
  ['requests', 'grpc', /^grpc_server_/],
  ['requests', 'promhttp', /(?:^|_)requests?(?:_total|_duration\w*)?$/],
  ['freeSpace', 'nodeExporter', /_(?:avail|available|free)_bytes$|_files_free$|Mem(?:Available|Free)_bytes$/],
  ['ofPod', 'cadvisor', /^container_/],
  ['ofPod', 'kubeState', /^kube_/],
] as const satisfies readonly Entry<string, RegExp>[];

/**
 * - `requests`, `calls`: about the requests that a service answers, and those that it sends
 * - `time`: a moment, and no quantity
 * - `internal`: about a garbage collector, the number of objects or the telemetry itself, and so no measure of the service
 * - `ofPod`: written by an agent about a pod, so the labels of the scrape name that agent
 */
export type MetricMeaning = (typeof METRICS)[number][0];

export function meaningOfMetric(name: string): MetricMeaning | undefined {
  const plain = name.replaceAll('.', '_');
  return METRICS.find(([, , pattern]) => pattern.test(plain))?.[0];
}

export function isAboutPod(name: string): boolean {
  return METRICS.some(([meaning, , pattern]) => meaning === 'ofPod' && pattern.test(name));
}

/** These spans have the attributes of a database, but only wait for a free connection of their own process. */
const POOL_SPANS: Entry<'pool', RegExp> = [
  'pool',
  'nodeInstrumentation',
  /^(?:pg-pool\.connect|generic-pool\.acquire)$/,
];

export function isPoolWait(operation: string): boolean {
  return POOL_SPANS[2].test(operation);
}

/** The kinds of spans, by their number in OTLP. */
export const SPAN_KINDS = [undefined, 'internal', 'server', 'client', 'producer', 'consumer'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

export function spanKindOf(kind: unknown): SpanKind {
  if (typeof kind !== 'string') return SPAN_KINDS[kind as number];
  const name = kind.toLowerCase();
  return SPAN_KINDS.find((each) => each !== undefined && name.endsWith(each)) ?? SPAN_KINDS[Number(kind)];
}

/** A `rejected` request was answered as invalid, so its server did not fail. */
export type Outcome = 'ok' | 'rejected' | 'failed';

/** gRPC's codes in the order of their numbers. OpenTelemetry counts those with a mark as errors of the server. */
const GRPC_CODES = (
  'OK CANCELLED UNKNOWN! INVALID_ARGUMENT DEADLINE_EXCEEDED! NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED ' +
  'RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED! INTERNAL! UNAVAILABLE! DATA_LOSS! UNAUTHENTICATED'
).split(' ');
const plainWord = (word: string): string => word.toLowerCase().replaceAll(/[^a-z]/g, '');
const NO_RESPONSE = 'no response';
const WORDS = new Map<string, Outcome>([
  ...GRPC_CODES.map((code) => [plainWord(code), code.endsWith('!') ? 'failed' : 'rejected'] as const),
  ['canceled', 'rejected'],
  ['nxdomain', 'rejected'],
  ...['ok', 'unset', 'success', 'succeeded', 'statuscodeok', 'statuscodeunset', 'noerror'].map(
    (word) => [word, 'ok'] as const,
  ),
  ...['error', 'failed', 'failure', 'timeout', 'servfail', 'statuscodeerror', plainWord(NO_RESPONSE)].map(
    (word) => [word, 'failed'] as const,
  ),
]);

/** Reads an HTTP status or its class, a name of gRPC's, or the status of a span. */
export function outcomeOf(status: string): Outcome | undefined {
  if (!/^[1-5](?:\d\d(?:[.,]0+| [a-z][\w' -]*)?|xx)$/i.test(status))
    return WORDS.get(plainWord(status)) ?? (/^(?:internal|server)[\w ]*error$/i.test(status) ? 'failed' : undefined);
  return status[0] === '5' ? 'failed' : status[0] === '4' ? 'rejected' : 'ok';
}

/** Returns the status that decides the outcome, with a name in place of a number of gRPC. */
export function statusIn({ status: stated, statusClass, grpcStatus, spanStatus }: Facts): string | undefined {
  // A proxy writes 0 if it got no response.
  const status = stated === '0' ? NO_RESPONSE : (stated ?? (statusClass && `${statusClass}xx`));
  const grpc = GRPC_CODES[Number(grpcStatus)]?.replace('!', '') ?? grpcStatus;
  // gRPC reports its failures with the HTTP status 200.
  return grpc !== undefined && grpc !== 'OK' ? grpc : (status ?? grpc ?? spanStatus);
}

/** A label of a library's own may have any name that ends like one of a status. */
export function statusOfLabels(labels: Readonly<Record<string, string>>): string | undefined {
  const facts = factsOf(labels);
  const others = Object.keys(labels).flatMap((name) =>
    /(?:code|status)$/i.test(name) && labels[name] ? [labels[name]] : [],
  );
  return statusIn(facts) ?? facts.statusLabel ?? others.find(outcomeOf) ?? others[0];
}

const ADDRESS = /^(?:[\d.]+|\[?[\da-f]*:[\da-f:.]*\]?|localhost)$/i;

/** Returns the other end of a call, or an empty string. A bare address says less than the name of its system. */
export function peerNameOf({ peerService, peerHost, peerPort, peerSystem = '', url = '' }: Facts): string {
  if (peerService !== undefined) return peerService;
  if (peerHost === undefined) return /^\w+:\/\/(?:[^/?#]*@)?([^/?#]+)/.exec(url)?.[1] ?? peerSystem;
  const host = peerSystem !== '' && ADDRESS.test(peerHost) ? peerSystem : peerHost;
  return peerPort === undefined ? host : `${host}:${peerPort}`;
}
