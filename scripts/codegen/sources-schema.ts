/** Generates the JSON schema of the sources file, which editors use for completion and validation. */

import * as z from 'zod';
import { sourcesFileSchema } from '../../src/runtime/sources/sources-schema.ts';
import type { GeneratedFile } from './generated-file.ts';
import { layoutJson } from './layout-json.ts';

export function generateSourcesSchema(): GeneratedFile {
  const schema = z.toJSONSchema(sourcesFileSchema, { io: 'input', target: 'draft-7' });
  return { path: 'docs/sources.schema.json', content: `${layoutJson({ title: 'quorate sources file', ...schema })}\n` };
}
