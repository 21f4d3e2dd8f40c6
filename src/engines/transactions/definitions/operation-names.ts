/**
 * Derives engine-safe operation names. Step names may use any script, contain spaces, or repeat (such as "cancel" for
 * every compensation), while engines accept only letters and digits and need a unique name per operation and
 * participant.
 */
import { capitalize } from '../../../kernel/format.ts';
import type { Activity } from '../plan.ts';

export interface NameFormat {
  /** The word separator. If empty, names are camelCase: `reserveStock`. */
  readonly separator: '-' | '';
  readonly lengthMax: number;
}

export interface OperationNames {
  /** Looks up the name of an activity's action or compensation. */
  of(this: void, activity: Activity, action: string): string;
  /** In the order of the activities. */
  readonly all: readonly string[];
  /** Warnings for names that changed beyond recognition: `"支付" was renamed to operation`. */
  readonly warnings: readonly string[];
}

export function nameOperations(activities: readonly Activity[], format: NameFormat): OperationNames {
  const operations = new Map<string, { participant: string; action: string }>();
  for (const { participant, action, compensation } of activities) {
    for (const each of compensation === undefined ? [action] : [action, compensation])
      operations.set(keyOf(participant, each), { participant, action: each });
  }
  const listed = [...operations.values()];
  const qualified = listed.map(({ participant, action }) => {
    const isShared = listed.some((other) => other.action === action && other.participant !== participant);
    return isShared ? `${action} ${participant}` : action;
  });
  const all = sanitizeNames(qualified, format);
  const byKey = new Map([...operations.keys()].map((key, index) => [key, all[index] ?? '']));
  return {
    of: ({ participant }, action) => byKey.get(keyOf(participant, action)) ?? '',
    all,
    warnings: qualified.flatMap((name, index) =>
      lettersOf(name) === lettersOf(all[index] ?? '') ? [] : [`${JSON.stringify(name)} was renamed to ${all[index]}`],
    ),
  };
}

const keyOf = (participant: string, action: string): string => JSON.stringify([participant, action]);
const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[\s_-]+/g, '');

/** Converts names to Latin letters and digits, and adds a numeric suffix to resolve collisions. */
export function sanitizeNames(names: readonly string[], { separator, lengthMax }: NameFormat): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    const words = toLatin(name).match(/[a-z0-9]+/gi) ?? ['operation'];
    const plain = separator === '' ? camelCase(words) : words.join(separator);
    for (let count = 1; ; count++) {
      const suffix = count === 1 ? '' : `${separator}${count}`;
      const candidate = plain.slice(0, lengthMax - suffix.length) + suffix;
      if (taken.has(candidate.toLowerCase())) continue;
      taken.add(candidate.toLowerCase());
      return candidate;
    }
  });
}

/** Letters that do not decompose into a base letter and a mark. */
const LIGATURES: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };

function toLatin(name: string): string {
  const letters = name.replaceAll(/[ßæœøłđı]/gi, (letter) => LIGATURES[letter.toLowerCase()] ?? letter);
  return letters.normalize('NFKD').replaceAll(/\p{M}/gu, '');
}

/** Identifiers cannot begin with a digit. */
function camelCase([first = '', ...others]: readonly string[]): string {
  const start = first.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase()).replace(/^(?=\d)/, 'do');
  return start + others.map(capitalize).join('');
}
