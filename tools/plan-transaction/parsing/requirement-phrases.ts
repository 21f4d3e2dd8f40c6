/**
 * Converts requirements that are given as phrases, such as "strong consistency", to fields. A keyword alone does not say
 * whether the caller wants a property or waives it, so a phrase with an unclear negation or a comparison is refused.
 */

import type { Requirements } from '../../../src/engines/transactions/requirements.ts';
import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { hasNegation } from '../../../src/kernel/negation.ts';
import { arg, type Text, text } from '../../../src/kernel/text.ts';

type Field = readonly [name: string, value: string | boolean];

/** Maps keywords to requirement names. */
const KEYWORDS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:atomic\w*|all or nothing)\b/, 'atomic'],
  [/\b(?:consisten\w*|isolat\w*|acid|seriali[sz]\w*|lineariz\w*)\b/, 'isolation'],
  [/\b(?:non ?blocking|availab\w*)\b/, 'non blocking'],
  [/\bpartition(?:s|(?: toleran\w+)?)\b(?! (?:key|by))/, 'partitions'],
  [/(?<!\bas )\blong(?: running| lived)?\b/, 'long running'],
  [/\b(?:exactly once|no duplicates|deduplicat\w*|idempoten\w*)\b/, 'exactly once'],
  [/\b(?:choreograph\w*|event driven)\b/, 'choreography'],
];

/** Keywords for each isolation level; the first match wins. */
const ISOLATIONS = [
  ['none', /^no\b(?! dirty)|\b(none|not|false|low|relaxed|weak|eventual(ly)?|uncommitted|base)\b/],
  ['reservation', /\b(reserv\w*|semantic|partial|medium|tentative)\b/],
  [
    'strict',
    /\b(strict|strong|full|high|yes|true|required|acid|seriali[sz]able|linearizable|snapshot|repeatable|committed|no dirty reads|atomic\w*|all or nothing)\b/,
  ],
] as const;

const KEYWORD = KEYWORDS.map(([{ source }]) => source).join('|');
const NEEDED = 'needed|required|necessary|important|critical|essential|a concern|a requirement|matter';

/** "No strict isolation" and "atomicity is not required", but not "no consistency violations". */
const WAIVER = new RegExp(
  `(?:^(?:no|not|non|without)|(?:not|n t) (?:need|require))(?: need for)?(?: (?!eventual|weak)\\w+)? (?:${KEYWORD})(?: (?:is|guarantees?|${NEEDED}))*$` +
    `|(?:not|n t) (?:\\w+ )?(?:${NEEDED})$|(?:${KEYWORD}) (?:is )?(?:no|false|optional)$`,
);

/** A denied violation requires the property, as in "must not lose atomicity" and "no consistency violations". */
const DENIED_VIOLATION =
  /^.*?(?:\b(?:not|never|cannot|no)|n['’]t) (?:lose|losing|loss of|break|violate|sacrifice|compromise|give up) |^no (?=.* (?:violations?|anomalies|loss)$)/i;

/** A remark that only adds what the requirement excludes, as in "exactly once (no double charges)". */
const REMARK = /[(:]\s*(?:no|not|never) [^)]*\)?| without .*| must (?:not|never) .*/i;

export function fieldsOfPhrases(input: string | readonly string[]): Readonly<Record<string, string | boolean>> {
  const phrases = [input].flat().flatMap((text) => {
    const parts = text.split(/[,;]| and | but | with /);
    // A list item without a keyword stays whole, so that it is reported as it was given.
    return typeof input === 'string' || namesIn(text).length > 0 ? parts : [text];
  });
  return Object.fromEntries(phrases.flatMap(readPhrase));
}

export function isolationLevelOf(text: string): Requirements['isolation'] | undefined {
  // "Low latency" and "high availability" state no level.
  const words = wordsOf(text.replace(/(?<=\w.*)[(,]\s*(?:no|not|never) [^)]*/i, ' '));
  const rest = words.replaceAll(/\b(?:low|high) (?:latency|throughput|availability)\b/g, '');
  return ISOLATIONS.find(([, keywords]) => keywords.test(rest))?.[0];
}

function readPhrase(phrase: string): Field[] {
  const mentioned = namesIn(phrase);
  if (mentioned.length === 0) return [[phrase, true]];
  if (WAIVER.test(wordsOf(phrase)) && mentioned.length === 1) return mentioned.map((name) => [name, false]);
  const required = phrase.replace(DENIED_VIOLATION, '');
  // The violation may name something else, as in "atomicity must not break the latency target".
  const statement = (namesIn(required).length === mentioned.length ? required : phrase).replace(REMARK, '');
  const names = namesIn(statement);
  const rest = wordsOf(statement).replaceAll(new RegExp(`${KEYWORD}|no dirty reads`, 'g'), '');
  const isComparison = names.length > 1 && /\b(?:over|than|or|vs|versus)\b/.test(rest);
  if (names.length === 0 || hasNegation(rest.replace('n t ', "n't ")) || isComparison) failOnPhrase(phrase, mentioned);
  // "Atomic consistency" is one requirement.
  const distinct = names.includes('atomic') ? names.filter((name) => name !== 'isolation') : names;
  return distinct.map((name): Field => {
    if (name !== 'isolation') return [name, true];
    // Without a level, "consistency" between systems means all or nothing, not isolation.
    const level = isolationLevelOf(statement);
    return level === undefined ? [/isolat/i.test(statement) ? name : 'atomic', true] : [name, level];
  });
}

function namesIn(phrase: string): string[] {
  return KEYWORDS.flatMap(([keywords, name]) => (keywords.test(wordsOf(phrase)) ? name : []));
}

function failOnPhrase(phrase: string, names: readonly string[]): never {
  const fieldsWith = (value: boolean): Text =>
    arg(
      'requirements',
      Object.fromEntries(names.map((name, index) => [name.replace(' ', '_'), (index === 0) === value])),
    );
  return fail('input/invalid', {
    message: 'this phrase can require a property or waive it',
    path: 'requirements',
    received: renderReceived(phrase),
    expected: 'an object with true or false for each requirement',
    nextStep: text`Set ${fieldsWith(true)} or ${fieldsWith(false)}.`,
  });
}
