/** Separates the files of a recorded request from its fields, so that only the fields are correlated and reduced. */
import { getMultipartBoundary, type MultipartPart, parseMultipart } from '@remix-run/multipart-parser';
import { defined } from '../../../kernel/defined.ts';
import { murmurHash3 } from '../../../kernel/fingerprint.ts';
import type { HttpRequest } from '../../../kernel/services/testbed.ts';
import { FINDINGS_FOLDER, type FormPart, type HttpAction, type Uploads } from '../model/service-plan.ts';

/** A longer text would fill the saved test. */
const INLINE_BYTES_MAX = 100_000;

/** Adds the files to `uploads`. Returns undefined for an ordinary text body. */
export function extractUploads(
  { headers, body = '', chunks }: HttpRequest,
  uploads: Uploads,
): Pick<HttpAction, 'multipart' | 'bodyFile'> | undefined {
  const type = headers['content-type'] ?? '';
  const isForm = /^multipart\/form-data/i.test(type);
  if (chunks === undefined && !(isForm && body.length > INLINE_BYTES_MAX)) return undefined;
  const bytes = chunks?.[0] ?? new TextEncoder().encode(body);
  const add = (content: Uint8Array, filename = ''): string => {
    const path = `${FINDINGS_FOLDER}/uploads/${murmurHash3(content).slice(0, 16)}${/\.\w{1,8}$/.exec(filename)?.[0] ?? '.bin'}`;
    uploads.set(path, content);
    return path;
  };
  const multipart = (isForm ? parseForm(bytes, type) : undefined)?.map((part): FormPart => {
    const { name = '', filename, headers: own, bytes: content } = part;
    const text = filename === undefined || content.length <= INLINE_BYTES_MAX ? decodeText(content) : undefined;
    const file = text === undefined ? add(content, filename) : undefined;
    return { name, ...defined({ filename, type: own['content-type'], text, file }) };
  });
  return multipart === undefined ? { bodyFile: add(bytes) } : { multipart };
}

/** Returns undefined for a malformed body, which is then replayed byte for byte. */
function parseForm(bytes: Uint8Array, type: string): MultipartPart[] | undefined {
  try {
    const limits = { maxFileSize: Infinity, maxTotalSize: Infinity, maxParts: Infinity };
    return [...parseMultipart(bytes, { boundary: getMultipartBoundary(type) ?? '', ...limits })];
  } catch {
    return undefined;
  }
}

function decodeText(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
