/** Chooses the session whose request a schedule sends next. */

import { itemAt } from '../../../../../kernel/invariant.ts';
import type { Step } from '../../../scenario.ts';
import type { Sessions } from '../../../workloads/request.ts';
import { SEARCH_SESSIONS } from '../../../workloads/sessions.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';

/** Few open sessions finish their scripts, and several interleave. */
const NEW_SESSION_CHANCE = 0.35;
/** A step that waits for a sleeping session lets much time pass, so it is rare. */
const SLEEPING_CHANCE = 0.2;
const ATTEMPTS_MAX = 20;

/** A step that continues a session is optional, because a corrected program may end the session earlier. */
export function nextSessionStep({ clients, cluster, plan }: World, dice: Dice, node: number): Step | undefined {
  const { sessions } = clients.source;
  if (sessions === undefined) return undefined;
  const open = sessions.open();
  const latestMs = dice.chance(SLEEPING_CHANCE) ? Infinity : cluster.nowUs / 1_000;
  const ready = open.filter((id) => {
    const state = sessions.stateOf(id);
    return state.kind === 'ready' && state.dueMs <= latestMs;
  });
  const startsNew = open.length < plan.clients && dice.chance(NEW_SESSION_CHANCE);
  const session = (startsNew ? undefined : dice.pick(ready)) ?? unusedNumber(sessions, dice);
  if (session === undefined) return undefined;
  const state = sessions.stateOf(session);
  // A session without a request may still have changed the module's variables, so its start must be replayed.
  if (state.kind !== 'ready') return { do: 'request', session, node: itemAt(cluster.names, node), optional: true };
  const { body, route } = state.request;
  const receiver = itemAt(cluster.names, route?.(node) ?? node);
  return {
    do: 'request',
    node: receiver,
    session,
    body: body as Step['body'],
    ...(open.includes(session) && { optional: true }),
  };
}

function unusedNumber(sessions: Sessions, dice: Dice): number | undefined {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const id = dice.between(1, SEARCH_SESSIONS - 1);
    if (!sessions.has(id)) return id;
  }
  return undefined;
}
