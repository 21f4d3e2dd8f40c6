/** Lists the differences between the replays of two revisions. */
import { groupBy } from '../../../kernel/group-by.ts';
import { subtract } from '../oracles/state-difference.ts';
import { type Access, ANY_DATA, type Behavior, type RequestBehavior } from './behavior.ts';
import { ID_MARK, type Values } from './replay-values.ts';

/** `before` or `after` is absent for something that only one revision has. */
interface Sides<Value> {
  readonly before?: Value | undefined;
  readonly after?: Value | undefined;
}

export type AccessDifference = {
  readonly kind: 'statement' | 'transaction' | 'order' | 'values';
  readonly number: number;
} & Sides<Access>;

export type BehaviorDifference =
  | AccessDifference
  | ({ readonly kind: 'status'; readonly number: number } & Sides<number>)
  | { readonly kind: 'rows'; readonly number: number; readonly data: string }
  | ({ readonly kind: 'constraint'; readonly data: string } & Sides<string>);

type Normalize = (values: Values) => string;

export function compareBehavior(base: Behavior, current: Behavior): BehaviorDifference[] {
  const normalize = normalizerOf(base, current);
  const written = new Set(
    [...base.requests, ...current.requests].flatMap(({ accesses, rows }) => [
      ...accesses.flatMap(({ writes }) => writes),
      ...rows.map(({ data }) => data),
    ]),
  );
  const mayConflict = ({ kind, reads }: Access): boolean =>
    kind !== 'read' || reads.some((data) => data === ANY_DATA || written.has(data));
  const ofRequests = current.requests.flatMap((after): BehaviorDifference[] => {
    const { number } = after;
    const before = base.requests.find((each) => each.number === number);
    const rows = differingRows(before?.rows ?? [], after.rows, normalize).map(
      (data) => ({ kind: 'rows', number, data }) as const,
    );
    // Such a request has taken another path, so a list of its statements would say no more.
    if (before === undefined || before.status !== after.status)
      return [{ kind: 'status', number, before: before?.status, after: after.status }, ...rows];
    const accesses = compareAccesses(
      before.accesses.filter(mayConflict),
      after.accesses.filter(mayConflict),
      normalize,
    );
    return [...accesses.map((each) => ({ ...each, number })), ...rows];
  });
  const only = (own: Behavior, other: Behavior): Behavior['constraints'] =>
    subtract(own.constraints, other.constraints, JSON.stringify);
  return [
    ...only(base, current).map(({ data, text }) => ({ kind: 'constraint', data, before: text }) as const),
    ...only(current, base).map(({ data, text }) => ({ kind: 'constraint', data, after: text }) as const),
    ...ofRequests,
  ];
}

/** The data that a statement writes, or else reads. */
export function dataOf({ reads, writes }: Access): readonly string[] {
  return writes.length > 0 ? writes : reads;
}

/** An id that occurs in only one revision is random, or belongs to its deployment. All such ids compare as equal. */
function normalizerOf(...both: readonly Behavior[]): Normalize {
  const words = both.map(
    ({ requests }) =>
      new Set(requests.flatMap(({ accesses, rows }) => [...accesses, ...rows].flatMap(({ values }) => values))),
  );
  const isRandom = (word: string): boolean => word.startsWith(ID_MARK) && words.some((each) => !each.has(word));
  return (values) => values.map((word) => (isRandom(word) ? '' : word)).join();
}

function differingRows(
  before: RequestBehavior['rows'],
  after: RequestBehavior['rows'],
  normalize: Normalize,
): string[] {
  const keyOf = ({ data, values }: RequestBehavior['rows'][number]): string => `${data} ${normalize(values)}`;
  return [...new Set([...subtract(before, after, keyOf), ...subtract(after, before, keyOf)].map(({ data }) => data))];
}

function compareAccesses(
  before: readonly Access[],
  after: readonly Access[],
  normalize: Normalize,
): Omit<AccessDifference, 'number'>[] {
  const targetOf = (each: Access): string => `${each.job !== undefined} ${each.kind} ${dataOf(each).join()}`;
  const nameOf = (each: Access): string => `${targetOf(each)} ${each.name}`;
  const textOf = (each: Access): string => `${nameOf(each)} ${normalize(each.values)}`;
  // Each statement gets the most similar one of the base that is still free.
  const partners = new Map<Access, Access>();
  const unmatched = new Set(before);
  for (const keyOf of [textOf, nameOf, targetOf]) {
    const free = groupBy(unmatched, keyOf);
    for (const each of after) {
      const partner = partners.has(each) ? undefined : free.get(keyOf(each))?.shift();
      if (partner !== undefined && unmatched.delete(partner)) partners.set(each, partner);
    }
  }
  // Timers decide the order of two jobs, so only the request's own statements have one.
  const order = before.filter((each) => each.job === undefined && !unmatched.has(each));
  const kindOf = (own: Access, partner: Access | undefined): AccessDifference['kind'] | undefined => {
    if (partner === undefined) return 'statement';
    const hasMoved = own.job === undefined && order.shift() !== partner;
    if (own.name !== partner.name) return 'statement';
    if (own.transaction !== partner.transaction) return 'transaction';
    if (hasMoved) return 'order';
    return own.varies || partner.varies || textOf(own) === textOf(partner) ? undefined : 'values';
  };
  return [
    ...[...unmatched].map((each) => ({ kind: 'statement', before: each }) as const),
    ...after.flatMap((each) => {
      const kind = kindOf(each, partners.get(each));
      return kind === undefined ? [] : { kind, before: partners.get(each), after: each };
    }),
  ];
}
