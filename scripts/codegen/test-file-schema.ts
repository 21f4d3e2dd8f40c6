/** Generates the JSON schema of `quorate.yaml`, which editors use for completion and validation. */

import * as z from 'zod';
import { crashFileSchema } from '../../tools/test-implementation/modes/crashes/crash-file-schema.ts';
import { nodeFileSchema } from '../../tools/test-implementation/modes/nodes/node-file-schema.ts';
import { testFileSchema } from '../../tools/test-implementation/modes/servers/test-file-schema.ts';
import { serviceFileSchema } from '../../tools/test-service/file/service-file-schema.ts';
import type { GeneratedFile } from './generated-file.ts';
import { layoutJson } from './layout-json.ts';

export function generateTestFileSchema(): GeneratedFile {
  const schema = {
    title: 'quorate test file',
    ...z.toJSONSchema(z.union([testFileSchema, nodeFileSchema, serviceFileSchema, crashFileSchema]), {
      io: 'input',
      target: 'draft-7',
    }),
  };
  // `$comment` only marks fields for the tool list.
  const text = JSON.stringify(schema, (key, value: unknown) => (key === '$comment' ? undefined : value));
  return { path: 'docs/quorate.schema.json', content: `${layoutJson(JSON.parse(text))}\n` };
}
