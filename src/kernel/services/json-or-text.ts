import type { Json } from '../canonical-json.ts';

/** The value of a body that may be JSON. An empty body is null, and any other text stays a string. */
export function jsonOrText(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text === '' ? null : text;
  }
}
