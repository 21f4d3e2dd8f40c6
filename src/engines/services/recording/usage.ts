/** Tells bookkeeping from other data by how the recording uses it. */

import { decodeCookie } from '../execution/cookies.ts';
import { isQuery } from '../model/conflicts.ts';
import { maskValues } from '../model/masks.ts';
import { type Item, subjectOf, subjectsOf } from '../model/outcome.ts';
import { effectsOf } from '../model/schedule.ts';
import type { DataUsage } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { isGet, type Step } from './step.ts';

const SESSION_ID = /[\w-]{16,}/g;

export function usageOf(steps: readonly Step[]): DataUsage {
  const changed = [...new Set(steps.flatMap(({ delta }) => subjectsOf(delta)))];
  const read = new Set(
    [
      ...steps.flatMap(({ work }) => work.filter(isQuery).flatMap(({ reads = [] }) => reads.map(maskValues))),
      ...steps.flatMap(({ delta }) => delta.removed.map(subjectOf)),
    ].map(baseName),
  );
  const sessions = steps.flatMap(({ delta, cookies }) =>
    holdersOf(
      cookies.map((cookie) => cookie.replace(/^[^=]*=|;.*/gs, '')),
      delta.added,
    ),
  );
  const viewsOf = (subject: string): Set<string> =>
    new Set(
      steps.flatMap((step) =>
        isGet(step) && subjectsOf(step.delta).includes(subject) ? JSON.stringify(step.request) : [],
      ),
    );
  return {
    unread: changed.filter((subject) => !read.has(baseName(subject))),
    incidental: changed.filter((subject) => sessions.includes(subject) || viewsOf(subject).size > 2),
    minor: [],
    credentials: steps.flatMap(({ delta, headers = [] }) =>
      delta.added.length > 0 ? [] : holdersOf(headers, delta.removed),
    ),
  };
}

/** Whether the request changed anything but bookkeeping. */
export function hasMainEffect(step: Step, { incidental }: DataUsage): boolean {
  const changed = subjectsOf(step.delta);
  return (
    effectsOf(step.work).length > 0 &&
    (changed.length === 0 ||
      changed.some((each) => !incidental.includes(each)) ||
      effectsOf(step.work).some(({ isStubCall }) => isStubCall))
  );
}

/** The tables and keys of the items that contain a token from one of the texts. */
function holdersOf(texts: readonly string[], items: readonly Item[]): string[] {
  const ids = texts.flatMap((text) => decodeCookie(text).match(SESSION_ID) ?? []);
  return items.filter(({ row }) => ids.some((id) => JSON.stringify(row).includes(id))).map(subjectOf);
}
