/**
 * What a caller may name as `strategy` or `data_type` of a script, and which strategy that means.
 */

import { DATA_TYPES } from '../../src/engines/conflicts/data-types/catalogue.ts';
import { LIBRARIES, type LibraryName } from '../../src/engines/conflicts/libraries/catalogue.ts';
import { namedChoice, synonymsOf } from '../../src/engines/conflicts/named-choice.ts';
import { FAMILIES, type FamilyName } from '../../src/engines/conflicts/script/families.ts';
import type { Outcome } from '../../src/engines/conflicts/script/judge-strategy.ts';
import { TRANSFORMED_MAX } from '../../src/engines/conflicts/script/operational-transform.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { ConflictRequest } from './schema.ts';

const LIBRARY_NAMES = Object.keys(LIBRARIES) as LibraryName[];

/** Names that stand for the first strategy there is. */
const GENERAL = new Set<string>([...Object.keys(FAMILIES), 'list', 'crdt', 'libraries']);

const CHOICES: readonly string[] = [...Object.keys(DATA_TYPES), 'lww', 'siblings', 'ot', ...LIBRARY_NAMES, ...GENERAL];

/** What else people call them. */
const SYNONYMS: ReadonlyMap<string, string> = synonymsOf({
  lww: 'last_write_wins',
  siblings: 'vector_clock vector_clocks application application_merge union max',
  or_set: 'orset add_wins_set aw_set orswot',
  two_phase_set: '2p_set 2pset',
  g_set: 'gset grow_only_set',
  lww_element_set: 'lww_set',
  g_counter: 'gcounter',
  pn_counter: 'pncounter',
  mv_register: 'mvregister',
  lww_register: 'lwwregister',
  or_map: 'ormap',
  map: 'object json',
  text: 'string sequence',
  list: 'array',
  loro: 'loro_crdt',
  libraries: 'engines',
  ot: 'operational_transform operational_transformation',
});

export interface ScriptChoices {
  readonly strategy: string | undefined;
  readonly dataType: string | undefined;
  /** Libraries to run. */
  readonly libraries: readonly LibraryName[];
}

/** The known name that is meant, whatever it is asked for. */
export function dataTypeNamed(name: string): string {
  return namedChoice(name, CHOICES, SYNONYMS, 'data_type');
}

export function scriptChoices({ strategy, data_type: dataType }: ConflictRequest): ScriptChoices {
  const choices = {
    strategy: strategy === undefined ? undefined : namedChoice(strategy, CHOICES, SYNONYMS, 'strategy'),
    dataType: dataType === undefined ? undefined : dataTypeNamed(dataType),
  };
  const named = Object.values(choices);
  return { ...choices, libraries: LIBRARY_NAMES.filter((name) => named.includes('libraries') || named.includes(name)) };
}

/**
 * The strategy decides if one is named, else the data type; a kind of data stands for the first strategy that keeps it.
 */
export function chosenOutcome(outcomes: readonly Outcome[], family: FamilyName, choices: ScriptChoices): Outcome {
  const { strategy, dataType } = choices;
  const specific = specificOf(choices);
  const isOther = dataType !== undefined && dataType in FAMILIES && dataType !== family;
  const name = specific === 'siblings' ? (FAMILIES[family].merge?.name ?? 'mv_register') : specific;
  const chosen = name === undefined ? outcomes[0] : outcomes.find((outcome) => outcome.strategy.name === name);
  if (chosen !== undefined && !isOther) return chosen;
  if (name === 'ot' && family === 'text') return failOnLength();
  return fail('input/conflict', {
    message: `these updates are those of a ${family}`,
    path: specific !== undefined && specific === strategy ? 'strategy' : 'data_type',
    received: renderReceived(specific ?? dataType),
    expected: `one of ${outcomes.map((outcome) => outcome.strategy.name).join(', ')}`,
    nextStep: 'Leave it out to see all of them compared.',
  });
}

/** The one strategy that a request names, if it names one. */
export function specificChoice(request: ConflictRequest): string | undefined {
  return specificOf(scriptChoices(request));
}

/** Both arguments name a specific strategy and they differ. A library is run whichever argument names it. */
export function isDataTypeOverridden(request: ConflictRequest): boolean {
  const choices = scriptChoices(request);
  const { dataType, libraries } = choices;
  if (dataType === undefined || GENERAL.has(dataType) || libraries.some((name) => name === dataType)) return false;
  return specificOf(choices) !== dataType;
}

function specificOf({ strategy, dataType }: ScriptChoices): string | undefined {
  return [strategy, dataType].find((name) => name !== undefined && !GENERAL.has(name));
}

function failOnLength(): never {
  return fail('input/too_large', {
    message: 'the script is too long for operational transformation',
    path: 'operations',
    expected: `at most ${TRANSFORMED_MAX} characters inserted and deleted`,
    nextStep: 'Shorten the texts: one character in place of each passage shows the same.',
  });
}
