/** Resolves a `request` step that names a session, for the scenario interpreters of all drivers. */

import type { Step } from '../scenario.ts';
import type { SessionState } from './request.ts';

/**
 * The session's next request, or a clause that says why the step cannot happen. The step's body is what the session sent
 * when the scenario was saved; the request may differ from it in values that came from responses.
 */
export function sessionRequest(
  { session, body }: Step,
  state: SessionState,
): Extract<SessionState, { kind: 'ready' }> | string {
  if (state.kind !== 'ready')
    return `session ${session} ${state.kind === 'ended' ? 'had ended' : 'was waiting for a response'}`;
  const { f } = state.request;
  return f === (body?.type ?? f) ? state : `the next request of session ${session} was ${f}`;
}
