/** Executes the file operations of `bootstrap/files.py` on the node's simulated disk. */
import { DiskError, type FileSystem, type OpenFlags } from '../../../kernel/simulated-disk.ts';

type FileCall =
  | readonly ['open', path: string, flags: OpenFlags]
  | readonly ['read', descriptor: number, size: number, position: number | null]
  | readonly ['write', descriptor: number, position: number | null]
  | readonly ['seek', descriptor: number, offset: number, whence: 'start' | 'current' | 'end']
  | readonly ['truncate', descriptor: number, size: number]
  | readonly ['close' | 'sync', descriptor: number]
  | readonly ['stat', pathOrDescriptor: string | number]
  | readonly ['rename', from: string, to: string]
  | readonly ['unlink' | 'makeDirectory' | 'removeDirectory' | 'list', path: string];

const NEWLINE = 10;

/** Returns the reply: a line with the error code and the result, followed by the bytes that were read. */
export function answerFileCall(files: FileSystem, request: Buffer): Buffer {
  const end = request.indexOf(NEWLINE);
  try {
    const result = execute(files, JSON.parse(request.toString('utf8', 0, end)) as FileCall, request.subarray(end + 1));
    if (result instanceof Uint8Array) return Buffer.concat([Buffer.from('[null,null]\n'), result]);
    return Buffer.from(`${JSON.stringify([null, result])}\n`);
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    return Buffer.from(`${JSON.stringify([error.code, null])}\n`);
  }
}

function execute(files: FileSystem, call: FileCall, data: Uint8Array): unknown {
  switch (call[0]) {
    case 'open':
      return files.open(call[1], call[2]);
    case 'read': {
      const into = Buffer.allocUnsafe(call[2]);
      return into.subarray(0, files.read(call[1], into, call[3] ?? undefined));
    }
    case 'write':
      return files.write(call[1], data, call[2] ?? undefined);
    case 'seek':
      return files.seek(call[1], call[2], call[3]);
    case 'truncate':
      return files.truncate(call[1], call[2]);
    case 'close':
    case 'sync':
      return files[call[0]](call[1]);
    case 'stat':
      return files.stat(call[1]);
    case 'rename':
      return files.rename(call[1], call[2]);
    default:
      return files[call[0]](call[1]);
  }
}
