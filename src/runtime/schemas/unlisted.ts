/**
 * Omits schemas from the tool list, which costs tokens in every conversation. Unlisted arguments are still accepted and
 * appear in the full schema, and an invalid name or value is rejected with the valid alternatives.
 */
import * as z from 'zod';
import { UNLISTED } from '../../kernel/unlisted.ts';

/** Marks rarely needed arguments, aliases and alternative forms as unlisted. */
export const unlisted = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: UNLISTED });

/** A union that is listed only by its JSON type; the description explains the rest in fewer tokens. */
export const listedAs = <Forms extends readonly z.ZodType[]>(type: 'object' | 'string', ...forms: Forms) =>
  z.union(forms.map(unlisted) as unknown as Forms).meta({ type });
