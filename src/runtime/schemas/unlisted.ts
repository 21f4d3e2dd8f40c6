/**
 * Shortens schemas in the tool list, which costs tokens. The full schema keeps everything, and an invalid name or value
 * is rejected with the valid alternatives.
 */
import * as z from 'zod';
import { COPIED, DECLARED, TERSE, UNLISTED } from '../../kernel/unlisted.ts';

/** Omits an alias, an alternative form or an argument that cannot change the answer. The contract test checks this. */
export const unlisted = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: UNLISTED });

/** Lists an argument with its shape but without its description, for a name that explains itself. */
export const terse = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: TERSE });

/** Lists an object without its fields, because the caller copies it from a result or from another tool's arguments. */
export const copied = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: COPIED });

/**
 * Lists an optional nested field as a property, and marks its object as open. OpenAI's strict conversion would
 * otherwise close the object with only its required fields.
 */
export const declared = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: DECLARED });

/** Lists an object as its JSON type and the names of its fields, which takes fewer tokens than `properties`. */
export const listedAs = <Forms extends readonly z.ZodType[]>(type: 'object', ...forms: Forms) =>
  z.union(forms.map(unlisted) as unknown as Forms).meta({ type });
