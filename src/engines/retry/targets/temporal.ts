/**
 * Temporal, options of an activity for each SDK: the server waits without jitter, and by default retries forever. Its
 * timers are read ahead for a second (`history.timerProcessorMaxTimeShift`), and one that is set meanwhile has to wait
 * until that is over.
 */
import { ALL_ERRORS, type RetryPolicy } from '../policy.ts';
import { goDuration } from './go-snippets.ts';
import { defineTarget, type RetryTarget, type TargetDescription } from './target.ts';

/** An activity needs a limit for each attempt or for all. */
const ATTEMPT_TIMEOUT_MS = 10_000;
const READ_AHEAD_MS = 1000;

interface ActivityRetries extends Pick<RetryPolicy, 'maxAttempts' | 'multiplier'> {
  readonly attemptMs: number;
  /** For all attempts. */
  readonly totalMs: number | undefined;
  readonly firstMs: number;
  readonly capMs: number;
}

/** `nonRetryable` is how activities of this SDK say that another attempt is useless. */
function temporalTarget(
  description: TargetDescription,
  nonRetryable: string,
  write: (retries: ActivityRetries) => string,
): RetryTarget {
  return defineTarget(description, (policy) => {
    const { maxAttempts, initialDelayMs, maxDelayMs, multiplier, attemptTimeoutMs, deadlineMs: totalMs } = policy;
    const firstMs = Math.max(1, initialDelayMs);
    const capMs = Math.max(1, initialDelayMs, maxDelayMs);
    const attemptMs = attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS;
    return {
      content: write({ maxAttempts, multiplier, attemptMs, totalMs, firstMs, capMs }),
      wait: (retry) => {
        const waitMs = Math.min(capMs, firstMs * multiplier ** (retry - 1));
        return { minMs: waitMs, maxMs: Math.max(waitMs, READ_AHEAD_MS) };
      },
      waitRule: 'has no jitter, and its shorter waits may take up to a second',
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      retriedErrors: ALL_ERRORS,
      notes: [
        `${nonRetryable} for what is not worth another attempt.`,
        ...(attemptTimeoutMs === undefined
          ? [`Temporal demands a limit: an attempt is ended after ${attemptMs} ms; set what the activity needs.`]
          : []),
      ],
    };
  });
}

export const TEMPORAL = temporalTarget(
  {
    name: 'temporal',
    title: 'Temporal',
    format: 'typescript',
    validatedBy: 'Temporal 1.31 with its TypeScript SDK 1.27',
  },
  'Throw ApplicationFailure.nonRetryable',
  ({
    maxAttempts,
    multiplier,
    attemptMs,
    totalMs,
    firstMs,
    capMs,
  }) => `import type { ActivityOptions } from '@temporalio/common';

/** proxyActivities<typeof activities>(ACTIVITY_OPTIONS) */
export const ACTIVITY_OPTIONS: ActivityOptions = {
  startToCloseTimeout: ${attemptMs}, // ms, each attempt${totalMs === undefined ? '' : `\n  scheduleToCloseTimeout: ${totalMs}, // all of them`}
  retry: {
    maximumAttempts: ${maxAttempts},
    initialInterval: ${firstMs},
    maximumInterval: ${capMs},
    backoffCoefficient: ${multiplier},
  },
};
`,
);

export const TEMPORAL_GO = temporalTarget(
  {
    name: 'temporal-go',
    title: 'Temporal',
    format: 'go',
    validatedBy: "Temporal's Go SDK 1.53, in its test environment",
  },
  'Return temporal.NewNonRetryableApplicationError',
  ({ maxAttempts, multiplier, attemptMs, totalMs, firstMs, capMs }) => `package resilience

import (
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"
)

// ActivityOptions are for workflow.WithActivityOptions(ctx, ActivityOptions): a limit for each attempt${totalMs === undefined ? '' : ', one for all'}, and the retries.
var ActivityOptions = workflow.ActivityOptions{
${totalMs === undefined ? '' : `	ScheduleToCloseTimeout: ${goDuration(totalMs)},\n`}	StartToCloseTimeout:${totalMs === undefined ? '' : '   '} ${goDuration(attemptMs)},
	RetryPolicy: &temporal.RetryPolicy{
		InitialInterval:    ${goDuration(firstMs)},
		MaximumInterval:    ${goDuration(capMs)},
		BackoffCoefficient: ${multiplier},
		MaximumAttempts:    ${maxAttempts},
	},
}
`,
);

export const TEMPORAL_JAVA = temporalTarget(
  {
    name: 'temporal-java',
    title: 'Temporal',
    format: 'java',
    validatedBy: "Temporal's Java SDK 1.34, which builds the options",
    takesWholeMs: true,
  },
  'Throw ApplicationFailure.newNonRetryableFailure',
  ({ maxAttempts, multiplier, attemptMs, totalMs, firstMs, capMs }) => `// Retries.java
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import java.time.Duration;

public final class Retries {
  /** Workflow.newActivityStub(Orders.class, Retries.ACTIVITY_OPTIONS) */
  public static final ActivityOptions ACTIVITY_OPTIONS =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofMillis(${attemptMs})) // each attempt
${totalMs === undefined ? '' : `          .setScheduleToCloseTimeout(Duration.ofMillis(${totalMs})) // all of them\n`}          .setRetryOptions(
              RetryOptions.newBuilder()
                  .setInitialInterval(Duration.ofMillis(${firstMs}))
                  .setMaximumInterval(Duration.ofMillis(${capMs}))
                  .setBackoffCoefficient(${multiplier})
                  .setMaximumAttempts(${maxAttempts})
                  .build())
          .build();

  private Retries() {}
}
`,
);

export const TEMPORAL_PYTHON = temporalTarget(
  {
    name: 'temporal-python',
    title: 'Temporal',
    format: 'python',
    validatedBy: "Temporal's Python SDK 1.38, which checks the policy",
  },
  'Raise ApplicationError(non_retryable=True)',
  ({ maxAttempts, multiplier, attemptMs, totalMs, firstMs, capMs }) => `from datetime import timedelta

from temporalio.common import RetryPolicy

# await workflow.execute_activity(place_order, order, **ACTIVITY_OPTIONS)
ACTIVITY_OPTIONS = {
    "start_to_close_timeout": timedelta(milliseconds=${attemptMs}),  # each attempt
${totalMs === undefined ? '' : `    "schedule_to_close_timeout": timedelta(milliseconds=${totalMs}),  # all of them\n`}    "retry_policy": RetryPolicy(
        initial_interval=timedelta(milliseconds=${firstMs}),
        maximum_interval=timedelta(milliseconds=${capMs}),
        backoff_coefficient=${multiplier},
        maximum_attempts=${maxAttempts},
    ),
}
`,
);
