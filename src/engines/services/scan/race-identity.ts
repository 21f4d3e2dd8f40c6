/**
 * Identifies a race in two revisions by its stale reads and their writes. A symptom names only routes and columns, which
 * two bugs can share.
 */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { checkedResources, findConflict, stalePairs } from '../findings/conflict.ts';
import { resourcesOf } from '../model/conflicts.ts';
import { Counter } from '../model/counter.ts';
import { maskTimesAndTokens, maskValues } from '../model/masks.ts';
import { mentions } from '../model/meaning.ts';
import { type Exchange, type ServiceRun, workOf } from '../model/schedule.ts';
import { differencesOf } from '../model/violation.ts';
import { unlocked } from '../plans/locks.ts';

const KEY_LENGTH = 8;

/** A statement by its arguments, by its template, and by its tables. Each key counts the equal statements before it. */
type Keys = readonly string[];

/** Plain JSON without any text of the application. */
export interface Race {
  readonly pairs: readonly { readonly read: Keys; readonly write: Keys }[];
  /** Without pairs: a stale read of data other than the damaged one. It is weaker evidence, and makes no race new. */
  readonly indirect?: Race['pairs'];
  /** The keys of all statements of the run. */
  readonly statements: readonly string[];
  readonly successes: number;
}

export function raceOf(run: ServiceRun): Race {
  const differences = differencesOf(run.violation);
  const stale = (differences.length === 0 ? [] : stalePairs(run, checkedResources(run, []))).filter(
    ({ read, write }) => read.inSerial !== 'same' && !read.resemblesSerial && write.hasEffect,
  );
  const isHarmful = (write: Exchange): boolean =>
    differences.some(({ fields }) => fields.length === 0 || fields.some(({ name }) => mentions(write, name)));
  const harmful = stale.filter(({ write }) => isHarmful(write));
  const conflict =
    differences.length > 0 && stale.length === 0 ? findConflict(run, checkedResources(run, [])) : undefined;
  const indirect = conflict?.staleRead ? [{ read: conflict.statements[0], write: conflict.staleRead.next }] : [];
  const keys = keysOf(stale.length + indirect.length === 0 ? [] : workOf(run));
  const identify = (pairs: typeof stale): Race['pairs'] =>
    pairs.map(({ read, write }) => ({ read: keys.get(read) ?? [], write: keys.get(write) ?? [] }));
  return {
    pairs: identify(harmful.length > 0 ? harmful : stale),
    ...(indirect.length > 0 && { indirect: identify(indirect) }),
    statements: [...new Set([...keys.values()].flat())].sort(),
    successes: differences.length === 0 ? 0 : run.responses.filter(({ ok }) => ok).length,
  };
}

/** Whether the `known` races have every pair of this one. A read that their revision lacks is no new race by itself. */
export function isAmong(race: Race, known: readonly Race[]): boolean {
  const candidates = known.filter(({ successes }) => successes >= race.successes);
  const hasPair = (other: Race, own: Race['pairs'][number]): boolean => {
    const isSame = (a: Keys, b: Keys): boolean => {
      // An edit changes the more specific keys, so the first key that both revisions have decides.
      const level = a.findIndex(
        (key, index) => other.statements.includes(key) || race.statements.includes(b[index] ?? ''),
      );
      return level >= 0 && a[level] === b[level];
    };
    const isNewRead = own.read.slice(0, -1).every((key) => !other.statements.includes(key));
    return other.pairs.some(({ read, write }) => isSame(own.write, write) && (isNewRead || isSame(own.read, read)));
  };
  return candidates.length > 0 && race.pairs.every((own) => candidates.some((other) => hasPair(other, own)));
}

function keysOf(work: readonly Exchange[]): Map<Exchange, Keys> {
  const counts = new Counter();
  return new Map(
    work.map((exchange) => {
      const { actor, verb, name, text } = unlocked(exchange);
      const tables = [...new Set(resourcesOf(exchange).map(maskValues))].sort();
      const forms = [`text ${maskTimesAndTokens(text)}`, `name ${name}`, `${verb} ${tables.join()}`];
      return [exchange, forms.map((form) => fingerprint([form, counts.add(`${actor} ${form}`)]).slice(0, KEY_LENGTH))];
    }),
  );
}
