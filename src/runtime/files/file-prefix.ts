/** Tells a file that has only grown from one that was rotated or rewritten. */
import { createCipheriv, createHash } from 'node:crypto';
import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';

/** GMAC with a public key detects accidental changes. With AES instructions, it is five times faster than CRC-32. */
export function createChecksum(): { add(bytes: Uint8Array): void; end(): string } {
  const cipher = createCipheriv('aes-128-gcm', Buffer.alloc(16), Buffer.alloc(12));
  return {
    add: (bytes) => void cipher.setAAD(bytes),
    end: () => {
      cipher.final();
      return cipher.getAuthTag().toString('base64');
    },
  };
}

const SAMPLE_BYTES = 4_096;

/** Hashes the inode of a file, and the last block of its first `bytes`. Undefined if the file cannot be read. */
export function prefixDigest(path: string, bytes: number): string | undefined {
  try {
    // O_NONBLOCK, because opening a FIFO would block until it has a writer.
    const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      const sample = Buffer.alloc(Math.min(bytes, SAMPLE_BYTES));
      const length = readSync(file, sample, 0, sample.length, bytes - sample.length);
      return createHash('sha256')
        .update(`${fstatSync(file).ino} `)
        .update(sample.subarray(0, length))
        .digest('base64');
    } finally {
      closeSync(file);
    }
  } catch {
    return undefined;
  }
}
