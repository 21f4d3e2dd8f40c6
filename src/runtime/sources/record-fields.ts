/** The fields in which Fluent Bit, Fluentd, Vector, vlagent, Filebeat and the OpenTelemetry Collector put each value. */
import type { Scope } from '../../kernel/telemetry.ts';
import { listOf } from './store.ts';

const DEFAULTS = {
  namespace:
    'kubernetes.namespace_name kubernetes.pod_namespace kubernetes.namespace k8s.namespace.name ' +
    'resource.attributes.k8s.namespace.name resource.k8s.namespace.name service.namespace namespace',
  service:
    'service.name service_name service app resource.attributes.service.name resource.service.name ' +
    'kubernetes.labels.app kubernetes.pod_labels.app kubernetes.labels.app.kubernetes.io/name ' +
    'kubernetes.labels.app_kubernetes_io/name kubernetes.pod_labels.app.kubernetes.io/name ' +
    'kubernetes.container_name kubernetes.container.name k8s.container.name k8s.deployment.name container_name',
  pod: 'kubernetes.pod_name kubernetes.pod.name k8s.pod.name resource.attributes.k8s.pod.name pod',
  level: 'level log.level severity severity_text severityText severity.text levelname log_level log_processed.level',
  status:
    'status status_code statusCode res.statusCode http.response.status_code http.status_code ' +
    'attributes.http.response.status_code log_processed.status',
  message: 'message log msg body body.text',
} as const;

export type RecordField = keyof typeof DEFAULTS;
export type FieldNames = { readonly [Field in RecordField]?: string | readonly string[] | undefined };

export function fieldNamesOf(fields: FieldNames | undefined, field: RecordField): readonly string[] {
  return listOf(fields?.[field], DEFAULTS[field]);
}

/** A record is in the scope if each of these fields has one of its values. */
export function scopeValuesOf({
  namespace,
  services,
}: Scope): (readonly ['namespace' | 'service', readonly string[]])[] {
  return [
    ...(namespace === undefined ? [] : [['namespace', [namespace]] as const]),
    ...(services === undefined ? [] : [['service', services] as const]),
  ];
}

/** The suffix that Kubernetes adds to a workload's name for its pods, as a regular expression that all stores accept. */
export const POD_SUFFIX = '((-[b-df-hj-np-tv-xz0-9]{5,10}){1,2}|-[0-9]+)';

/** A report also names a service after its pods. Returns undefined if no name can be that of a workload. */
export function podPatternOf(services: readonly string[]): string | undefined {
  const names = services.filter((name) => /^[a-z\d][a-z\d.-]*$/.test(name)).map((name) => name.replaceAll('.', '[.]'));
  return names.length === 0 ? undefined : `(${names.join('|')})${POD_SUFFIX}`;
}

const SUFFIX_AT_END = new RegExp(`${POD_SUFFIX}$`);

export function workloadOf(name: string): string {
  return name.replace(SUFFIX_AT_END, '');
}
