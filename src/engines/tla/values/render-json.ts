/** Formats values as the community module Json does: sets and sequences as arrays, other functions as objects. */
import { argumentAt, partAt } from './order.ts';
import { renderValue } from './render-value.ts';
import { requireFinite } from './sets.ts';
import { KIND, type ValueStore } from './value-store.ts';

export function renderJson(store: ValueStore, value: number): string {
  if (store.isInteger(value)) return String(store.integerOf(value));
  const joinItems = (text: (index: number) => string): string => {
    const parts: string[] = [];
    for (let index = 0, length = 0; index < store.sizeOf(value); index++) {
      const part = text(index);
      parts.push(part);
      length += part.length;
      store.reserveText(length);
    }
    return parts.join(',');
  };
  switch (store.kindOf(value)) {
    case KIND.boolean:
      return String(value === store.TRUE);
    case KIND.string:
    case KIND.model:
      return JSON.stringify(store.nameOf(value));
    case KIND.function: {
      const key = (argument: number): string =>
        store.isKind(argument, KIND.string) ? store.nameOf(argument) : renderValue(store, argument);
      return `{${joinItems((index) => `${JSON.stringify(key(argumentAt(store, value, index)))}:${renderJson(store, partAt(store, value, index))}`)}}`;
    }
    case KIND.tuple:
      return `[${joinItems((index) => renderJson(store, store.item(value, index)))}]`;
    default:
      requireFinite(store, value);
      return `[${joinItems((index) => renderJson(store, store.item(value, index)))}]`;
  }
}
