/** Reads the file of a recording, and decompresses the bodies that a HAR file holds in base64. */
import { readFileSync, statSync } from 'node:fs';
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { isAllowed, isFile, type ProgramScope } from '../files/find-program.ts';
import { readYaml } from '../read-yaml.ts';

const FILE_BYTES_MAX = 400_000_000;
const YAML_LENGTH_MAX = 5_000_000;
const BODY_BYTES_MAX = 4_000_000;

export function readRecordingFile(path: string, scope: ProgramScope): unknown {
  const details = {
    path: 'recording',
    received: renderReceived(path),
    expected: `a HAR file or a list of requests of at most ${FILE_BYTES_MAX / 1e6} MB`,
    nextStep:
      'Save the network log of your browser as session.har beside the test file, and run quorate scan session.har.',
  };
  if (scope.isConfined && !(isFile(path) && isAllowed(path, scope)))
    fail('program/not_allowed', {
      ...details,
      message: 'a recording must exist in the directory that the operator allowed',
    });
  if (!isFile(path) || statSync(path).size > FILE_BYTES_MAX)
    fail('file/unreadable', {
      ...details,
      message: `the recording ${isFile(path) ? 'is too large' : 'does not exist'}`,
    });
  const isYaml = /\.ya?ml$/i.test(path);
  try {
    const bytes = decompress(readFileSync(path), FILE_BYTES_MAX, [unzipSync]);
    const text = new TextDecoder({ fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]).decode(bytes);
    if (!isYaml || text.length > YAML_LENGTH_MAX) return JSON.parse(text, decodeContent);
    const { error, value } = readYaml(text);
    if (error !== undefined) throw new SyntaxError(`position ${error.offset}`);
    return value();
  } catch (error) {
    // The parser's message quotes the file, which may hold secrets.
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code ?? /position \d+/.exec(message)?.[0] ?? 'truncated, or in another format';
    return fail('input/unparsable', {
      ...details,
      message: `the recording cannot be read as ${isYaml ? 'YAML' : 'JSON'} (${reason})`,
    });
  }
}

function decodeContent(key: string, value: Readonly<Record<string, unknown>> | null): unknown {
  const isBody = (key === 'content' || key === 'postData') && value?.mimeType !== undefined;
  if (!isBody || value.encoding !== 'base64' || typeof value.text !== 'string') return value;
  const bytes = decompress(Buffer.from(value.text, 'base64'), BODY_BYTES_MAX, [unzipSync, brotliDecompressSync]);
  return { ...value, text: bytes.toString('utf8', 0, BODY_BYTES_MAX) };
}

/** Some tools keep Content-Encoding after they have decoded the body, so only an attempt can tell. */
function decompress(bytes: Buffer, maxOutputLength: number, decoders: readonly (typeof unzipSync)[]): Buffer {
  const [decode, ...others] = decoders;
  try {
    const decoded = decode?.(bytes, { maxOutputLength });
    return decoded?.length ? decoded : bytes;
  } catch {
    return decompress(bytes, maxOutputLength, others);
  }
}
