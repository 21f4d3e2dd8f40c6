/** Reads the uploads of a request: `multipart` and `body_file`. */
import * as z from 'zod';
import type { ClientRequest, FormPart, Uploads } from '../../../src/engines/services/model/service-plan.ts';
import { uploadsOf } from '../../../src/engines/services/model/service-plan.ts';
import type { TestbedServices } from '../../../src/kernel/services/testbed.ts';

const details = {
  filename: z.string().optional().describe('Default the name of the file.'),
  type: z
    .string()
    .regex(/^[\x20-\x7e]+$/)
    .optional()
    .describe('The media type; default application/octet-stream for a file.'),
};
const parts = z.record(
  z.string(),
  z.union([
    z.union([z.string(), z.number(), z.boolean()]).transform(String),
    z.strictObject({ file: z.string().min(1), ...details }),
    z.strictObject({ text: z.string(), ...details }),
  ]),
);

export const uploadFields = {
  multipart: z
    .union([parts, z.array(parts)])
    .optional()
    .describe('A form with files, e.g. { title: Cat, photo: { file: cat.png } }. A list of these can repeat a name.'),
  body_file: z.string().min(1).optional().describe('A file that is the whole body.'),
};

export function partsOf(multipart: z.output<typeof uploadFields.multipart>): FormPart[] | undefined {
  if (multipart === undefined) return undefined;
  return [multipart]
    .flat()
    .flatMap((each) => Object.entries(each))
    .map(([name, value]): FormPart => {
      if (typeof value === 'string') return { name, text: value };
      if ('text' in value) return { name, ...value };
      const { file, filename = file.replace(/.*\//s, ''), type = 'application/octet-stream' } = value;
      return { name, file, filename, type };
    });
}

/** Reverses `partsOf`. */
export function multipartOf(all: readonly FormPart[]): object {
  const entries = all.map(({ name, ...part }) => [
    name,
    (part.file ?? part.filename ?? part.type) === undefined ? part.text : part,
  ]);
  const mapping = Object.fromEntries(entries);
  const keepsOrder = JSON.stringify(Object.entries(mapping)) === JSON.stringify(entries);
  return keepsOrder ? mapping : entries.map((entry) => Object.fromEntries([entry]));
}

export async function loadUploads(
  requests: readonly ClientRequest[],
  directory: string,
  services: TestbedServices,
  uploads: Uploads = new Map(),
): Promise<Uploads> {
  for (const path of new Set(requests.flatMap(uploadsOf)))
    uploads.set(path, await services.readFile(directory, path, 'multipart or body_file'));
  return uploads;
}
