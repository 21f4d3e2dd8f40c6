/** The parts that the built-in workloads made of sessions share. */

import type { Body } from '../message.ts';
import type { OperationSummary, Request, RequestSource, WorkloadOptions } from './request.ts';
import type { Instructions } from './script.ts';
import { Sleep } from './script.ts';
import type { ScriptContext } from './sessions.ts';
import { requestWithFields, sessionSource } from './sessions.ts';

interface RequestType {
  /** The fields that a request in a scenario must have. All are integers that are not negative. */
  readonly fields: readonly string[];
  /** Extracts the fields that the session receives. By default there are none. */
  readonly outputOf?: Request['outputOf'];
}

interface BuiltInScripts {
  readonly requests: Readonly<Record<string, RequestType>>;
  /**
   * `isUnresponsive` says that the client's last request was indeterminate. The next one probably will be too, so it
   * should be of a type that then does not weaken the check.
   */
  readonly session: (context: ScriptContext, isUnresponsive: boolean) => Instructions;
  /** `history` grows while the script runs. */
  readonly final: (history: readonly OperationSummary[]) => Instructions;
}

/** The time for which a final script waits for a replica to catch up, or for a message to be redelivered. */
export const CONVERGENCE_MS = 30_000;
const POLL_INTERVAL_MIN_MS = 10;
const POLL_INTERVAL_MAX_MS = 1_000;

export function builtInSessions({ requests, session, final }: BuiltInScripts, options: WorkloadOptions): RequestSource {
  const history: OperationSummary[] = [];
  const toRequest = (body: Body): Request => ({
    ...requestWithFields(body),
    outputOf: requests[body.type]?.outputOf ?? (() => ({})),
    onSend: (operation) => history.push(operation),
  });
  const isValid = (body: Body): boolean =>
    Object.hasOwn(requests, body.type) &&
    requests[body.type]?.fields.every((field) => Number.isSafeInteger(body[field]) && Number(body[field]) >= 0) ===
      true;
  const latest = new Map<number, OperationSummary>();
  let isUnresponsive = false;
  const source = sessionSource(
    { session: (context) => session(context(), isUnresponsive), final: () => final(history), toRequest },
    options,
  );
  return {
    ...source,
    next: (client) => {
      isUnresponsive = latest.get(client)?.outcome === 'open';
      const request = source.next(client);
      isUnresponsive = false;
      const onSend = (operation: OperationSummary): void => {
        latest.set(client, operation);
        request.onSend?.(operation);
      };
      return { ...request, onSend };
    },
    requestFor: (body) => (isValid(body) ? toRequest(body) : undefined),
  };
}

/** Exponential backoff. The request after it goes to the next node. */
export function backoff(attempt: number): Sleep {
  return new Sleep(Math.min(POLL_INTERVAL_MAX_MS, POLL_INTERVAL_MIN_MS * 2 ** attempt));
}
