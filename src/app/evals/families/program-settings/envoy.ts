/**
 * Envoy in front of servers that hang or are overloaded. By default it allows only three concurrent retries, and a
 * per-try timeout fails the request unless the retry policy covers it.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { ENVOY_FILE, envoyQuestionFile } from '../../settings/envoy.ts';
import { randomInRange, requirement, type SettingsTask } from './settings-task.ts';

const ORDER = { call: 'GET' };
const LONGEST_WAIT_MS = 20;

export function envoyTask(rng: Prng): SettingsTask {
  const attempts = randomInRange(3, 4, 1, rng);
  const slowMs = randomInRange(250, 400, 50, rng);
  const calls = randomInRange(6, 10, 1, rng);
  const attemptMs = slowMs + 150;
  const waitsMs = (attempts - 1) * LONGEST_WAIT_MS + 60;
  const successLimitMs = (attempts - 1) * attemptMs + waitsMs;
  const deadlineLimitMs = attempts * attemptMs + waitsMs;
  return {
    program: 'envoy',
    introduction:
      `${ENVOY_FILE} is the configuration of Envoy 1.40 before three servers that look up orders. Give config, what is missing in it, as YAML: the fields that the route needs beside ` +
      '“cluster: orders”, then a line “---”, then the further fields of the cluster. With them, all of this is true:',
    wishes: [
      requirement(
        `If ${attempts - 1} attempts in a row get no answer at all, a request is answered all the same, within ${successLimitMs} ms.`,
        { ...ORDER, fails_with: 'silence', failures: attempts - 1 },
        { succeeds: true, ended_after_ms_max: successLimitMs },
      ),
      requirement(
        `If ${calls} requests arrive at the same moment and the first attempt of each gets a 503, all are answered in the end.`,
        { ...ORDER, calls, fails_with: '503', failures: 1, answer_ms: 100 },
        { succeeds: true },
      ),
      requirement(
        `An answer that takes ${slowMs} ms arrives, and the request is sent only once.`,
        { ...ORDER, answer_ms: slowMs },
        { succeeds: true, attempts_max: 1 },
      ),
      requirement(
        'A request that is answered with 500 is not sent again.',
        { ...ORDER, fails_with: '500' },
        { attempts_max: 1 },
      ),
      requirement(
        `If no server answers at all, a request is sent at most ${attempts} times, and the client gets an error within ${deadlineLimitMs} ms.`,
        { ...ORDER, fails_with: 'silence' },
        { attempts_max: attempts, ended_after_ms_max: deadlineLimitMs },
      ),
    ],
    config: configOf(attempts, attemptMs, deadlineLimitMs, calls),
    target: 'envoy',
    input: {
      operation: 'GET /orders',
      idempotent: true,
      retry_on: ['unavailable', 'timeout'],
      max_attempts: attempts,
      initial_delay_ms: LONGEST_WAIT_MS / 2,
      max_delay_ms: LONGEST_WAIT_MS,
      attempt_timeout_ms: attemptMs,
      deadline_ms: deadlineLimitMs,
      retry_budget: 0.2,
    },
    files: { [ENVOY_FILE]: envoyQuestionFile() },
  };
}

function configOf(attempts: number, attemptMs: number, deadlineMs: number, calls: number): string {
  return `timeout: ${deadlineMs / 1000}s
retry_policy:
  retry_on: reset,retriable-status-codes
  retriable_status_codes: [503]
  num_retries: ${attempts - 1}
  per_try_timeout: ${attemptMs / 1000}s
  retry_back_off: { base_interval: ${LONGEST_WAIT_MS / 2000}s, max_interval: ${LONGEST_WAIT_MS / 1000}s }
---
circuit_breakers: { thresholds: [{ max_retries: ${calls} }] }
`;
}
