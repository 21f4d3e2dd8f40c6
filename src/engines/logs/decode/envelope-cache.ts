/**
 * Remembers, for envelopes of one shape, whether they may have a credential and which field has each role. Finding both
 * again would take three times as long as parsing the envelope.
 */
import { maskCredentials, mayHaveCredential } from '../../../kernel/credentials/mask.ts';
import { type Envelope, openEnvelope } from '../syntax/envelope.ts';
import { candidatesOf } from '../syntax/field-names.ts';
import { type Fields, flatten, parseObject } from '../syntax/fields.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { keyOf, SHAPE_LENGTH_MAX, type ShapeHash } from '../syntax/message-shape.ts';
import type { RoleKeys } from '../syntax/roles.ts';

interface Known {
  readonly mayHaveCredential: boolean;
  /** Set if all envelopes of this shape have the same roles in this layout. */
  roles?: { readonly layout: LineLayout; readonly keys: RoleKeys };
}

const CACHED_MAX = 10_000;

export class EnvelopeCache {
  /** Whether the last envelope had a credential. */
  isMasked = false;
  private readonly shapes = new Map<number, Known>();

  open(text: string, hash: ShapeHash, layout: LineLayout): Envelope | undefined {
    const known = this.shapes.get(keyOf(hash)) ?? this.add(text, hash);
    const isDoubtful = known.mayHaveCredential || hash.longUntil > 0 || text.length > SHAPE_LENGTH_MAX;
    const masked = isDoubtful ? maskCredentials(text) : text;
    this.isMasked = masked !== text;
    const object = parseObject(masked);
    if (object === undefined) return undefined;
    if (known.roles?.layout === layout) {
      const [fields, { keys }] = [flatten(object), known.roles];
      const line = fields.get(keys.message as string);
      if (typeof line === 'string') return { fields, keys, text: line };
    }
    const envelope = openEnvelope(object, layout);
    const { fields, keys } = envelope;
    if (keys.message !== undefined && keys.message === layout.lineField && !rolesDependOnDigits(fields))
      known.roles = { layout, keys };
    return envelope;
  }

  private add(text: string, hash: ShapeHash): Known {
    const known = { mayHaveCredential: text.length > SHAPE_LENGTH_MAX || mayHaveCredential(text) };
    if (this.shapes.size >= CACHED_MAX) this.shapes.clear();
    this.shapes.set(keyOf(hash), known);
    return known;
  }
}

/** A trace id of zeros and a status of 0 have no role. */
function rolesDependOnDigits(fields: Fields): boolean {
  return [...fields].some(
    ([key, value]) =>
      /\d/.test(String(value)) && candidatesOf(key).some(({ role }) => /trace|status|duration|level/.test(role)),
  );
}
