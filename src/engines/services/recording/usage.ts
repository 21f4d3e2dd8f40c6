/** Tells bookkeeping from other data by how the recording uses it. */

import { variableText } from '../../../kernel/services/expand-variables.ts';
import { sessionIdsOf } from '../../../kernel/services/session-ids.ts';
import { maskValues } from '../model/masks.ts';
import { isQuery } from '../model/meaning.ts';
import { type Item, subjectOf, subjectsOf } from '../model/outcome.ts';
import { effectsOf } from '../model/schedule.ts';
import type { DataUsage } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { itemDifference } from '../oracles/state-difference.ts';
import { asTimeMs } from '../oracles/values.ts';
import { isGet, type Step } from './step.ts';

export function usageOf(steps: readonly Step[]): DataUsage {
  const changed = [...new Set(steps.flatMap(({ delta }) => subjectsOf(delta)))];
  const read = new Set(
    [
      ...steps.flatMap(({ work }) =>
        work.filter(isQuery).flatMap(({ reads = [] }) => [...reads, ...reads.map(maskValues)]),
      ),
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
  // A request that invalidates a cache, or edits a row with a view counter, makes a change that no page view makes.
  const belongsToViews = (subject: string): boolean => {
    const ofViews = steps.filter(isGet).flatMap((step) => changesOf(step, subject));
    return (
      viewsOf(subject).size > 2 &&
      steps.every((step) => changesOf(step, subject).every((each) => ofViews.includes(each)))
    );
  };
  return {
    unread: changed.filter((subject) => !read.has(baseName(subject))),
    incidental: changed.filter((subject) => sessions.includes(subject) || belongsToViews(subject)),
    sessions,
    minor: [],
    credentials: steps.flatMap(revokedCredentials),
  };
}

/** Whether the request changed anything but bookkeeping. */
export function hasMainEffect(step: Step, { incidental }: DataUsage): boolean {
  const changed = subjectsOf(step.delta);
  return (
    effectsOf(step.work).length > 0 &&
    (changed.length === 0 ||
      changed.some((each) => !incidental.includes(each)) ||
      effectsOf(step.work).some(({ verb }) => verb === 'call'))
  );
}

/** The holders of the request's own token, if it deletes that and otherwise only renews times. */
function revokedCredentials(step: Step): string[] {
  const { delta, headers = [] } = step;
  const tokens = [...headers, ...headers.flatMap(claimsOf)];
  const onlyDeletes = subjectsOf(delta).every((subject) => changesOf(step, subject).every((each) => each === 'delete'));
  const remaining = holdersOf(tokens, delta.added);
  return onlyDeletes ? holdersOf(tokens, delta.removed).filter((subject) => !remaining.includes(subject)) : [];
}

/** A JWT names its session in the claim `sid` or `jti`. */
function claimsOf(header: string): string[] {
  const payloads = header.match(/(?<=\.)eyJ[\w-]+(?=\.)/g) ?? [];
  return payloads
    .filter(({ length }) => length % 4 !== 1)
    .flatMap(
      (text) => atob(text.replaceAll('-', '+').replaceAll('_', '/')).match(/(?<="(?:sid|jti)": ?")[^"]+/g) ?? [],
    );
}

/** The kinds of the step's changes to a table or key. Whether a request renews a time depends on its age. */
function changesOf({ delta }: Step, subject: string): string[] {
  const own = (items: readonly Item[]): Item[] => items.filter((item) => subjectOf(item) === subject);
  return itemDifference(own(delta.added), own(delta.removed)).flatMap(({ got, serial, fields }) => {
    if (got === undefined || serial === undefined) return got ? 'insert' : 'delete';
    return fields.flatMap(({ name, got: value }) =>
      asTimeMs(variableText(value) ?? '') ? [] : `update ${maskValues(name)}`,
    );
  });
}

/** The tables and keys of the items that contain a token from one of the texts. */
function holdersOf(texts: readonly string[], items: readonly Item[]): string[] {
  const ids = texts.flatMap(sessionIdsOf);
  return items.filter(({ row }) => ids.some((id) => JSON.stringify(row).includes(id))).map(subjectOf);
}
