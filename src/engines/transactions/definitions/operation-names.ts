/**
 * Names of operations for engines. Callers may use any script and spaces, and the same name "cancel" for every
 * compensation; an engine accepts letters and digits, and needs a unique name for each operation of each participant.
 */
import type { Activity } from '../plan.ts';

export interface Spelling {
  /** The separator between words; without one, words begin with a capital: `reserveStock`. */
  readonly separator: '-' | '';
  readonly lengthMax: number;
}

export interface OperationNames {
  /** `action` is that of the activity, or its compensation. */
  of(this: void, activity: Activity, action: string): string;
  /** In the order of the activities. */
  readonly all: readonly string[];
  /** Remarks on names that are no longer recognizable: `"支付" is called operation`. */
  readonly surprises: readonly string[];
}

export function nameOperations(activities: readonly Activity[], spelling: Spelling): OperationNames {
  const operations = new Map<string, { participant: string; action: string }>();
  for (const { participant, action, compensation } of activities) {
    for (const each of compensation === undefined ? [action] : [action, compensation])
      operations.set(keyOf(participant, each), { participant, action: each });
  }
  const listed = [...operations.values()];
  const full = listed.map(({ participant, action }) => {
    const isShared = listed.some((other) => other.action === action && other.participant !== participant);
    return isShared ? `${action} ${participant}` : action;
  });
  const all = spellNames(full, spelling);
  const byKey = new Map([...operations.keys()].map((key, index) => [key, all[index] ?? '']));
  return {
    of: ({ participant }, action) => byKey.get(keyOf(participant, action)) ?? '',
    all,
    surprises: full.flatMap((name, index) =>
      lettersOf(name) === lettersOf(all[index] ?? '') ? [] : [`${JSON.stringify(name)} is called ${all[index]}`],
    ),
  };
}

const keyOf = (participant: string, action: string): string => JSON.stringify([participant, action]);
const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[\s_-]+/g, '');

/** In Latin letters and digits. A number keeps different names different if necessary. */
export function spellNames(names: readonly string[], { separator, lengthMax }: Spelling): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    const words = latin(name).match(/[a-z0-9]+/gi) ?? ['operation'];
    const plain = separator === '' ? camelCase(words) : words.join(separator);
    for (let count = 1; ; count++) {
      const end = count === 1 ? '' : `${separator}${count}`;
      const spelt = plain.slice(0, lengthMax - end.length) + end;
      if (taken.has(spelt.toLowerCase())) continue;
      taken.add(spelt.toLowerCase());
      return spelt;
    }
  });
}

/** Letters that do not decompose into a base letter and a mark. */
const LIGATURES: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };

function latin(name: string): string {
  const letters = name.replaceAll(/[ßæœøłđı]/gi, (letter) => LIGATURES[letter.toLowerCase()] ?? letter);
  return letters.normalize('NFKD').replaceAll(/\p{M}/gu, '');
}

/** Names in programs cannot begin with a digit. */
function camelCase([first = '', ...others]: readonly string[]): string {
  const start = first.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase()).replace(/^(?=\d)/, 'do');
  return start + others.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
}
