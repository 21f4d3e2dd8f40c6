/**
 * Translates the retries of a VirtualService to Envoy's route, as `ConvertPolicy` does in
 * https://github.com/istio/istio/blob/126806ab73d1ad1eb185b1d73d9cb92961efb142/pilot/pkg/networking/core/route/retry/retry.go.
 */
import { parseAllDocuments, stringify } from 'yaml';

const MESH_DEFAULTS = { attempts: 2, retryOn: 'connect-failure,refused-stream,unavailable,cancelled' };
const PREVIOUS_HOSTS = {
  name: 'envoy.retry_host_predicates.previous_hosts',
  typed_config: { '@type': 'type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate' },
};

/** Empty settings give the defaults of the mesh. */
export function istioRoute(settings: string): string {
  const { timeout = '0s', retries = MESH_DEFAULTS } = parseAllDocuments(settings)[0]?.toJS().spec.http[0] ?? {};
  if (retries.attempts === 0) return stringify({ timeout });
  const conditions: string[] = retries.retryOn.split(',');
  const policy = {
    num_retries: retries.attempts,
    retry_on: [...conditions.filter((each) => !Number(each)), 'retriable-status-codes'].join(','),
    retriable_status_codes: conditions.map(Number).filter(Boolean),
    per_try_timeout: retries.perTryTimeout,
    retry_back_off: retries.backoff && { base_interval: retries.backoff },
    retry_host_predicate: [PREVIOUS_HOSTS],
    host_selection_retry_max_attempts: 5,
  };
  return stringify({ timeout, retry_policy: policy });
}
