/** Encodes a `multipart/form-data` body (RFC 7578). */
import type { FormPart } from '../../model/service-plan.ts';

const BOUNDARY = 'quorate-7f3b9c1e5a4d42e8b6c0';

export const MULTIPART_TYPE = `multipart/form-data; boundary=${BOUNDARY}`;

export function encodeMultipart(parts: readonly FormPart[], contentOf: (file: string) => Uint8Array): Uint8Array[] {
  const encoder = new TextEncoder();
  return [
    ...parts.flatMap((part) => [
      `--${BOUNDARY}\r\n${headersOf(part)}\r\n`,
      part.file === undefined ? (part.text ?? '') : contentOf(part.file),
      '\r\n',
    ]),
    `--${BOUNDARY}--\r\n`,
  ].map((chunk) => (typeof chunk === 'string' ? encoder.encode(chunk) : chunk));
}

/** Maps the texts that may contain variables. */
export function mapPartTexts(parts: readonly FormPart[], map: (text: string) => string): FormPart[] {
  return parts.map(({ text, filename, ...part }) => ({
    ...part,
    text: text && map(text),
    filename: filename && map(filename),
  }));
}

/** The body as a report shows it: JSON, with `@NAME` for a file. */
export function describeMultipart(parts: readonly FormPart[]): string {
  return JSON.stringify(
    Object.fromEntries(parts.map(({ name, text, file, filename = file }) => [name, text ?? `@${filename}`])),
  );
}

function headersOf({ name, filename, type }: FormPart): string {
  const disposition = `form-data; name=${quote(name)}${filename === undefined ? '' : `; filename=${quote(filename)}`}`;
  return `Content-Disposition: ${disposition}\r\n${type === undefined ? '' : `Content-Type: ${type}\r\n`}`;
}

/** The HTML standard escapes these characters in a name. */
function quote(text: string): string {
  return `"${text.replaceAll(/["\r\n]/g, encodeURIComponent)}"`;
}
