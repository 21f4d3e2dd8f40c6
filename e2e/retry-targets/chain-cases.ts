/** Chains of a real client and a real proxy. Each recovery lies well between two attempts, so that their number is exact. */
import type { LayerRequest } from '../../tools/generate-retry-config/schema.ts';

export type ServerError = 'connect_failure' | 'connection_reset' | 'timeout' | 'unavailable';

export interface ChainCase {
  readonly name: string;
  readonly error: ServerError;
  readonly outageMs: number;
  readonly layers: readonly LayerRequest[];
}

const every = (waitMs: number): Partial<LayerRequest> => ({
  initial_delay_ms: waitMs,
  multiplier: 1,
  jitter_mode: 'none',
});
/** Envoy always has full jitter, so its waits are too short to matter. */
const BRIEFLY = { initial_delay_ms: 10, max_delay_ms: 10 };

export const CHAIN_CASES: readonly ChainCase[] = [
  {
    name: 'the retries of got and NGINX multiply',
    error: 'connect_failure',
    outageMs: 2500,
    layers: [
      { target: 'got', max_attempts: 4, ...every(1000), retry_on: ['server_error'] },
      { target: 'nginx', max_attempts: 2, retry_on: ['connect_failure'] },
    ],
  },
  {
    name: 'urllib3 retries a 503, but NGINX answers 504',
    error: 'timeout',
    outageMs: 5000,
    layers: [
      { target: 'urllib3', max_attempts: 5, initial_delay_ms: 500, jitter_mode: 'none', retry_on: ['unavailable'] },
      { target: 'nginx', max_attempts: 2, attempt_timeout_ms: 1000, retry_on: ['timeout'] },
    ],
  },
  {
    name: 'the timeout of axios cancels the retries of Envoy',
    error: 'timeout',
    outageMs: 3600,
    layers: [
      { target: 'axios-retry', max_attempts: 3, ...every(500), attempt_timeout_ms: 1500, retry_on: ['timeout'] },
      { target: 'envoy', max_attempts: 5, ...BRIEFLY, attempt_timeout_ms: 600, retry_on: ['timeout'] },
    ],
  },
  {
    name: 'NGINX ignores that got has disconnected',
    error: 'timeout',
    outageMs: 2200,
    layers: [
      { target: 'got', max_attempts: 3, ...every(500), attempt_timeout_ms: 1000, retry_on: ['timeout'] },
      { target: 'nginx', max_attempts: 3, attempt_timeout_ms: 1300, retry_on: ['timeout'], cancellable: false },
    ],
  },
  {
    name: 'urllib3 retries the 503 that Envoy makes of a reset',
    error: 'connection_reset',
    outageMs: 2500,
    layers: [
      { target: 'urllib3', max_attempts: 5, initial_delay_ms: 500, jitter_mode: 'none', retry_on: ['unavailable'] },
      { target: 'envoy', max_attempts: 3, ...BRIEFLY, retry_on: ['connection_reset'] },
    ],
  },
  {
    name: 'a service keeps retrying after the route of Envoy has timed out',
    error: 'unavailable',
    outageMs: 8000,
    layers: [
      { target: 'got', max_attempts: 2, ...every(700), retry_on: ['server_error'] },
      { target: 'envoy', max_attempts: 1, deadline_ms: 1500 },
      { target: 'axios-retry', max_attempts: 4, ...every(1000), retry_on: ['unavailable'], error_status: 500 },
    ],
  },
];
