/**
 * Copies each number in the requirements into the setting of the same name, with exponential backoff, as in the first
 * example of the documentation. Ignores the program's other behavior.
 */
import type { Baseline } from './baseline.ts';

export const programSettingsBaseline: Baseline = ({ question }) => {
  const number = (pattern: RegExp, fallback: number): number => Number(pattern.exec(question)?.[1] ?? fallback);
  const slowMs = number(/takes (\d+) ms/, 1000);
  const limitMs = number(/(?:ends|gets an error) within (\d+) ms/, 2 * slowMs);
  if (question.startsWith('nginx.conf')) {
    const tries = number(/(\d+) of them get/, 3);
    return {
      config: `proxy_next_upstream error timeout http_503;\nproxy_next_upstream_tries ${tries};\nproxy_next_upstream_timeout ${limitMs}ms;\nproxy_read_timeout ${slowMs + 100}ms;`,
    };
  }
  if (question.startsWith('envoy.yaml')) {
    const retries = number(/at most (\d+) times/, 3) - 1;
    return {
      config: `timeout: ${limitMs / 1000}s\nretry_policy:\n  retry_on: 5xx\n  num_retries: ${retries}\n  per_try_timeout: ${(slowMs + 100) / 1000}s\n`,
    };
  }
  const [, method, service] = /method (\w+) of the gRPC service ([\w.]+)/.exec(question) ?? [];
  const maxAttempts = number(/at most (\d+) times\./, 4);
  const longestMs = number(/longer than (\d+) ms/, 1000);
  const outageMs = number(/at once, for (\d+) ms/, 500);
  const retryPolicy = {
    maxAttempts,
    // Chosen so that the sum of the doubling delays equals the outage.
    initialBackoff: `${Math.ceil(outageMs / (2 ** (maxAttempts - 1) - 1)) / 1000}s`,
    maxBackoff: `${longestMs / 1000}s`,
    backoffMultiplier: 2,
    retryableStatusCodes: ['UNAVAILABLE'],
  };
  return {
    config: JSON.stringify({
      methodConfig: [{ name: [{ service, method }], timeout: `${limitMs / 1000}s`, retryPolicy }],
    }),
  };
};
