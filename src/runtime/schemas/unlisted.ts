/**
 * What the list of tools leaves out, since every conversation pays for it. It is accepted all the same, stands in the
 * whole schema, and a wrong name or value is refused with the right ones.
 */
import * as z from 'zod';
import { UNLISTED } from '../../kernel/unlisted.ts';

/** For arguments that few callers need, and for other names and forms that they naturally try. */
export const unlisted = <Schema extends z.ZodType>(schema: Schema): Schema => schema.meta({ $comment: UNLISTED });

/** Listed by the type of its forms alone: the description says the rest in fewer tokens. */
export const listedAs = <Forms extends readonly z.ZodType[]>(type: 'object' | 'string', ...forms: Forms) =>
  z.union(forms.map(unlisted) as unknown as Forms).meta({ type });
