/**
 * Removes the incidental values from an outcome. It masks times and random tokens by their type, and fields that varied
 * between two runs of one order. It marks new ids, so that the comparison can rename them.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import { jsonOrText } from '../../../kernel/json-or-text.ts';
import type { Row } from '../../../kernel/testbed.ts';
import { maskValues } from '../masks.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import type { Outcome } from '../schedule.ts';
import { eraseIds, markId, type State, subtract } from './state-difference.ts';
import { isObject } from './success.ts';

const DAY_MS = 86_400_000;
/** A number within this distance of the clock is a Unix time, such as an expiry. */
const TIME_WINDOW_MS = { past: 7 * DAY_MS, future: 400 * DAY_MS };
const UNITS_PER_MS = [0.001, 1, 1_000, 1_000_000];
const DATE_TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+/g;
/** Each replica has its own port, whereas in production they share one address. */
const REPLICA_PORT = /(?<=127\.0\.0\.1:)\d+/g;
const UUID = /^[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}$/i;
/** Queue libraries append a counter to the random token of a worker. */
const LONG_WORD = /[\w-]{16,}(?::\d+)?/g;
/** A field such as `order_id` or `payload.id`, or an item of a list. */
const ID_FIELD = /(?:[._](?:id|pk)|Id|ID|\[\])$/;
/** Text such as `order:7` or `/orders/7`. */
const NAMED_NUMBER = /([a-z]+)([ :/#=_-]{1,2})(\d+)\b/gi;

type OutcomePair = readonly [Outcome, Outcome];

export interface NormalOutcome extends State {
  readonly expiring: ReadonlyMap<string, string>;
}

interface Field {
  readonly path: string;
  readonly text: string;
}

interface Scope {
  readonly outcome: Outcome;
  /** The serial numbers of the inserted rows, by `table.column`. */
  readonly newIds: ReadonlyMap<string, ReadonlySet<string>>;
  /** Collects the scalar values. */
  readonly fields: Field[];
}

export class Normalizer {
  /** The fields that differed between two runs of one order, as `table.column` with a path into JSON. */
  readonly unstable = new Set<string>();
  /** The numeric fields that were masked as Unix times. */
  readonly unixTimes = new Set<string>();
  /** The namespace of each field that holds new ids without a foreign key. */
  private readonly references = new Map<string, string>();
  private readonly stubIds: readonly RegExp[];
  private readonly requests: string;

  /** Each pair has two runs of one order. */
  constructor(plan: ServicePlan, pairs: readonly OutcomePair[]) {
    this.stubIds = Object.keys(plan.testbed.stubs).map((stub) => new RegExp(`(?:${stub}_|_quorate)\\d+`, 'g'));
    this.requests = JSON.stringify(plan.actions);
    this.learnReferences(pairs.flat().map((outcome) => this.scan(outcome).scope));
    // The path of a value contains its key, so random keys are masked first.
    for (const pair of pairs) this.learnVariation(pair, (path) => /^quorate\.\w+\.key$/.test(path));
    for (const pair of pairs) this.learnVariation(pair, () => true);
  }

  normalize(outcome: Outcome): NormalOutcome {
    return this.scan(outcome).normal;
  }

  /** A counter can equal a new id by chance, so a reference also needs a suitable name. */
  private learnReferences(scopes: readonly Scope[]): void {
    const tables = Object.keys(scopes[0]?.outcome.tables ?? {});
    const serials = [...(scopes[0]?.newIds.keys() ?? [])];
    const fields = scopes.flatMap((scope) => scope.fields.map((field) => ({ ...field, newIds: scope.newIds })));
    for (const [path, values] of groupBy(fields, (field) => field.path)) {
      const word = /[a-z]*$/i.exec(path.replace(ID_FIELD, ''))?.[0] ?? '';
      const matching = serials.filter((serial) => values.every(({ text, newIds }) => newIds.get(serial)?.has(text)));
      const named = matching.find((serial) => isNameOf(tableOf(serial), word));
      if (named !== undefined) this.references.set(path, named);
      else if (matching.length > 0 && ID_FIELD.test(path) && !tables.some((table) => isNameOf(table, word)))
        this.references.set(path, path);
    }
  }

  private learnVariation(pair: OutcomePair, isSelected: (path: string) => boolean): void {
    const runs = pair.map((outcome) => groupBy(this.scan(outcome).scope.fields, ({ path }) => path));
    for (const path of runs.flatMap((run) => [...run.keys()]).filter(isSelected)) {
      const [first, second] = runs.map((run) =>
        JSON.stringify(
          run
            .get(path)
            ?.map(({ text }) => eraseIds(text))
            .sort(),
        ),
      );
      if (first !== second) this.unstable.add(path);
    }
  }

  private scan(outcome: Outcome): { readonly normal: NormalOutcome; readonly scope: Scope } {
    const scope: Scope = { outcome, newIds: newIdsOf(outcome), fields: [] };
    const linesOf = (side: 'rows' | 'removed'): string[] =>
      Object.entries(outcome.tables).flatMap(([name, table]) =>
        table[side].map((row) => this.lineOf(name, row, scope)),
      );
    const normal = { added: linesOf('rows'), removed: linesOf('removed'), expiring: new Map<string, string>() };
    for (const entry of outcome.entries) {
      const key = this.maskScalar(entry.key, `${entry.view}.key`, scope);
      const value = this.mask(entry.value, `${entry.view}[${maskValues(eraseIds(key))}]`, scope);
      if (entry.expires) normal.expiring.set(eraseIds(key), eraseIds(JSON.stringify(value)));
      // The order of a list is as incidental as the serial numbers of rows, so each item is a line.
      else
        for (const item of [value].flat()) normal.added.push(`${entry.view} ${JSON.stringify({ key, value: item })}`);
    }
    return { normal, scope };
  }

  private lineOf(name: string, row: Row, scope: Scope): string {
    const { generated, serials } = scope.outcome.tables[name] ?? {};
    const cellOf = (column: string, value: Json): Json => {
      if (typeof value === 'object') return this.mask(value, `${name}.${column}`, scope);
      const text = String(value);
      const owner = serials?.[column];
      if (typeof owner === 'string') return scope.newIds.get(owner)?.has(text) ? markId(owner, text) : text;
      const isGenerated = generated?.includes(column);
      // A seed may generate its UUIDs, so only those in the test file are the same on every testbed.
      if (isGenerated ? UUID.test(text) : ID_FIELD.test(`.${column}`) && /^[\w-]{16,}$/.test(text))
        return this.requests.includes(text) ? text : markId('token', text);
      return isGenerated ? '?' : this.mask(value, `${name}.${column}`, scope);
    };
    const cells = Object.entries(row).map(([column, value]) => [column, cellOf(column, value)]);
    return `${name} ${JSON.stringify(Object.fromEntries(cells))}`;
  }

  private mask(raw: Json, path: string, scope: Scope): Json {
    const value = typeof raw === 'string' && /^[[{]/.test(raw) ? jsonOrText(raw) : raw;
    if (this.unstable.has(path)) return '?';
    if (Array.isArray(value)) return value.map((item) => this.mask(item, `${path}[]`, scope));
    if (!isObject(value)) return value === null ? null : this.maskScalar(`${value as string}`, path, scope);
    const members = Object.entries(value).map(([name, member]): [string, Json] => {
      const key = eraseIds(this.maskScalar(name, path, scope));
      const masked = this.mask(member, `${path}.${key}`, scope);
      // Members with masked keys have no stable order, so their ids cannot be matched by position.
      return [key, key === name ? masked : eraseIds(JSON.stringify(masked))];
    });
    const groups = [...groupBy(members, ([key]) => key)].sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(
      groups.map(([key, group]) => [
        key,
        group.length === 1 ? (group[0]?.[1] ?? null) : group.map(([, member]) => JSON.stringify(member)).sort(),
      ]),
    );
  }

  private maskScalar(raw: string, path: string, { outcome, newIds, fields }: Scope): string {
    if (this.unstable.has(path)) return '?';
    const namespace = this.references.get(path);
    if (namespace !== undefined) return markId(namespace, raw);
    if (isUnixTime(Number(raw), outcome.wallMs)) this.unixTimes.add(path);
    const masked = raw
      .replace(DATE_TIME, '?')
      .replace(REPLICA_PORT, '?')
      .replace(LONG_WORD, (word) => (isToken(word) && !this.requests.includes(word) ? '?' : word))
      .replaceAll(/(\d+(?:\.\d+)?)(?:-\d+$)?/g, (all, number) =>
        isUnixTime(Number(number), outcome.wallMs) ? '?' : all,
      );
    const text = this.stubIds
      .reduce((each, id) => each.replace(id, '?'), masked)
      .replace(NAMED_NUMBER, (all, word: string, separator: string, id: string) => {
        const serial = [...newIds].find(([name, ids]) => ids.has(id) && isNameOf(tableOf(name), word))?.[0];
        return serial === undefined ? all : `${word}${separator}${markId(serial, id)}`;
      });
    fields.push({ path, text });
    return text;
  }
}

function newIdsOf({ tables }: Outcome): Scope['newIds'] {
  const newIds = new Map<string, Set<string>>();
  for (const [name, { rows, removed, serials = {} }] of Object.entries(tables)) {
    for (const [column, serial] of Object.entries(serials).filter(([each, owner]) =>
      `.${name}.${each}`.endsWith(`.${owner}`),
    )) {
      const idsOf = (list: readonly Row[]): string[] => list.map((row) => `${row[column] as string}`);
      newIds.set(serial, new Set(subtract(idsOf(rows), idsOf(removed))));
    }
  }
  return newIds;
}

function tableOf(serial: string): string {
  return serial.slice(0, serial.lastIndexOf('.'));
}

/** For example, `order` names `orders` and `shop_order`. */
function isNameOf(table: string, word: string): boolean {
  return word !== '' && new RegExp(`(?:^|[._])(?:${word}(?:e?s)?|${word.replace(/y$/, 'ies')})$`, 'i').test(table);
}

/** A random id has letters and digits, or more capitals than a camel-cased name. A number is never a token. */
function isToken(word: string): boolean {
  const capitals = word.replaceAll(/[^A-Z]/g, '').length;
  return /\d/.test(word) ? /[a-z]/i.test(word) || UUID.test(word) : /[a-z]/.test(word) && capitals >= word.length / 4;
}

function isUnixTime(value: number, wallMs: number): boolean {
  const { past, future } = TIME_WINDOW_MS;
  return (
    wallMs > past && UNITS_PER_MS.some((units) => value / units > wallMs - past && value / units < wallMs + future)
  );
}
