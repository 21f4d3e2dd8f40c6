/** Converts request field names such as `read_fraction` to camelCase (`readFraction`). */
import { type Defined, defined } from './defined.ts';

type CamelName<Name> = Name extends `${infer First}_${infer Rest}` ? `${First}${Capitalize<CamelName<Rest>>}` : Name;

export type CamelCased<Fields> = Defined<{ [Name in keyof Fields as CamelName<Name>]: Fields[Name] }>;

/** Returns a shallow copy with camelCase keys and without undefined values. Nested keys are unchanged. */
export function camelCased<Fields extends object>(fields: Fields): CamelCased<Fields> {
  const renamed = Object.entries(fields).map(([name, value]) => [
    name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()),
    value,
  ]);
  return defined(Object.fromEntries(renamed));
}
