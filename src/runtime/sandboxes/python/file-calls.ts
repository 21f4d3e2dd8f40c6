/** Executes the file operations of `bootstrap/files.py` on the node's simulated disk. Its function `call` describes the format. */
import { constants } from 'node:os';
import { itemAt } from '../../../kernel/invariant.ts';
import { DiskError, type FileSystem } from '../../../kernel/simulated-disk.ts';
import type { Channel } from './channel.ts';

const OPERATIONS = [
  'open',
  'close',
  'read',
  'write',
  'seek',
  'truncate',
  'sync',
  'stat',
  'rename',
  'unlink',
  'makeDirectory',
  'removeDirectory',
  'list',
] as const;
const WHENCE = ['start', 'current', 'end'] as const;
const DATA_OFFSET = 21;

type Reply = readonly [first: number, second: number, data?: string | Uint8Array];

const DONE: Reply = [0, 0];

export function answerFileCall(files: FileSystem, request: Buffer, channel: Channel): void {
  const operation = itemAt(OPERATIONS, request.readUInt8(0));
  let reply: Reply;
  try {
    reply = execute(files, operation, request);
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    reply = [-constants.errno[error.code], 0];
  }
  if (operation !== 'close') channel.send(...reply);
}

function execute(files: FileSystem, operation: (typeof OPERATIONS)[number], request: Buffer): Reply {
  const descriptor = request.readInt32LE(1);
  const argument = request.readDoubleLE(5);
  const offset = request.readDoubleLE(13);
  const position = Number.isNaN(offset) ? undefined : offset;
  const path = descriptor === 0 ? request.toString('utf8', DATA_OFFSET) : '';
  switch (operation) {
    case 'open':
      return open(files, path, argument);
    case 'read': {
      const into = Buffer.allocUnsafe(argument);
      return [0, 0, into.subarray(0, files.read(descriptor, into, position))];
    }
    case 'write':
      files.write(descriptor, request.subarray(DATA_OFFSET), position);
      return DONE;
    case 'seek':
      return [files.seek(descriptor, offset, itemAt(WHENCE, argument)), 0];
    case 'truncate':
      files.truncate(descriptor, argument);
      return DONE;
    case 'close':
    case 'sync':
      files[operation](descriptor);
      return DONE;
    case 'stat': {
      const { size, isDirectory } = files.stat(descriptor || path);
      return [size, Number(isDirectory)];
    }
    case 'rename': {
      const [from = '', to = ''] = path.split('\0');
      files.rename(from, to);
      return DONE;
    }
    case 'list':
      return [0, 0, files.list(path).join('\0')];
    default:
      files[operation](path);
      return DONE;
  }
}

/** Returns the descriptor and its offset. `encode_flags` defines the bits. */
function open(files: FileSystem, path: string, bits: number): Reply {
  const has = (bit: number): boolean => (bits & (1 << bit)) !== 0;
  const descriptor = files.open(path, {
    read: has(0),
    write: has(1),
    append: has(2),
    create: has(3),
    exclusive: has(4),
    truncate: has(5),
    sync: has(6),
  });
  return [descriptor, has(7) ? files.seek(descriptor, 0, 'end') : 0];
}
