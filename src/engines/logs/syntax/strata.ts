/** The kinds of records that a store can select without parsing them, and the order in which metrics matter. */

import type { RecordCondition, Stratum } from '../../../kernel/telemetry.ts';
import { meaningOfMetric } from './conventions.ts';
import { levelValuesOf } from './level.ts';

function inEachCase(words: readonly string[]): string[] {
  return [
    ...new Set(words.flatMap((word) => [word, word.toUpperCase(), word.replace(/^./, (first) => first.toUpperCase())])),
  ];
}

const wordsOf = (text: string): string[] => inEachCase(text.split(' '));
const STATUSES = Array.from({ length: 12 }, (_, at) => `${500 + at}`);

/** A record without a level field can be selected only by its words. */
export const STRATA: readonly Stratum[] = [
  {
    name: 'errors',
    description: 'records with the level error',
    priority: 6,
    condition: { field: 'level', values: inEachCase(levelValuesOf('error', 'fatal')) },
  },
  {
    name: 'warnings',
    description: 'records with the level warn',
    priority: 2,
    condition: { field: 'level', values: inEachCase(levelValuesOf('warn')) },
  },
  {
    name: 'status-5xx',
    description: 'records with a 5xx status',
    priority: 2,
    condition: { field: 'status', values: STATUSES },
  },
  {
    name: 'error-words',
    description: 'records with a word of error',
    priority: 4,
    condition: {
      words: wordsOf('error err fatal panic severe critical crit emerg exception traceback caused'),
      wordParts: ['Error', 'Exception'],
    },
  },
  {
    name: 'warning-words',
    description: 'records with a word of warning',
    priority: 1,
    condition: { words: wordsOf('warn warning wrn failed refused denied') },
  },
  {
    name: 'words-5xx',
    description: 'records with a number from 500 to 504',
    priority: 1,
    condition: { words: STATUSES.slice(0, 5) },
  },
  {
    name: 'change-words',
    description: 'records with a word of change',
    priority: 0.5,
    condition: {
      words: wordsOf(
        'starting started listening stopping stopped shutdown shutting killed exited elected leader reloaded migration alter drop',
      ),
    },
  },
  { name: 'others', description: 'other records', priority: 3 },
];

export const HAS_LEVEL: RecordCondition = {
  field: 'level',
  values: inEachCase(levelValuesOf('debug', 'info', 'warn', 'error', 'fatal')),
};

/** The counters of requests and the states come first, and the metrics of a runtime or an agent last. */
export function rankMetric(name: string): number {
  const meaning = meaningOfMetric(name);
  if (meaning === 'internal' || meaning === 'time') return 3;
  return meaning === undefined || meaning === 'ofPod' ? 2 : meaning === 'calls' ? 1 : 0;
}
