/**
 * Celery tasks: waits are whole seconds that double, with full jitter or none, and only classes of exceptions can be
 * named.
 */
import { errorsNamed, namesOf } from './error-names.ts';
import { PYTHON_EXCEPTIONS, pythonTuple } from './python-snippets.ts';
import { defineTarget } from './target.ts';

export const CELERY = defineTarget(
  { name: 'celery', title: 'Celery', format: 'python', validatedBy: 'Celery 5.7, run against failures' },
  (policy, { isIdempotent }) => {
    const { maxAttempts, initialDelayMs, maxDelayMs, jitterMode, attemptTimeoutMs, retryOn } = policy;
    const firstS = Math.max(1, Math.round(initialDelayMs / 1000));
    const capS = Math.max(1, Math.round(maxDelayMs / 1000));
    const jitter = jitterMode !== 'none';
    return {
      content: `import requests

# @app.task(**RETRIES)
RETRIES = {
    "autoretry_for": ${pythonTuple(namesOf(PYTHON_EXCEPTIONS, retryOn))},
    "max_retries": ${maxAttempts - 1},  # after the first
    "retry_backoff": ${firstS},
    "retry_backoff_max": ${capS},
    "retry_jitter": ${jitter ? 'True' : 'False'},
    "acks_late": ${isIdempotent ? 'True' : 'False'},  # whether a task is run again when its worker dies,
    "retry_on_worker_lost": ${isIdempotent ? 'True' : 'False'},  # or only the process that runs it: from Celery 5.7 on
    "default_retry_delay": ${firstS},  # after that
${attemptTimeoutMs === undefined ? '' : `    "time_limit": ${Math.max(1, Math.ceil(attemptTimeoutMs / 1000))},\n`}}
`,
      wait: (retry) => {
        const backoffMs = 1000 * Math.min(capS, firstS * 2 ** (retry - 1));
        return { minMs: jitter ? 0 : backoffMs, maxMs: backoffMs };
      },
      waitRule: 'waits whole seconds that double, with jitter from 0 or none',
      limits: ['attemptTimeoutMs'],
      retriedErrors: errorsNamed(PYTHON_EXCEPTIONS, retryOn),
      notes: [
        'requests raises no exception of its own for a status such as 503: raise one, and list it in autoretry_for.',
        ...(attemptTimeoutMs === undefined
          ? []
          : ['time_limit kills the worker process of the task, which is then not retried.']),
      ],
    };
  },
);
