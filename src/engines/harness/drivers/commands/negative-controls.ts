/** Runs the recovery check on deliberately damaged folders. A check that accepts all of them cannot find a bug. */
import { completeState } from '../../../../kernel/disk-model/crash-state.ts';
import { type DiskImage, fingerprintOf, type ImageEntry, imageOf } from '../../../../kernel/disk-model/disk-image.ts';
import { type FileHistory, PAGE_BYTES } from '../../../../kernel/disk-model/file-history.ts';
import type { Recover } from '../../crashes/recovery.ts';

export interface Sensitivity {
  /** The check accepts the initial folder together with every acknowledgment, so it does not test durability. */
  readonly acceptsRollback: boolean;
  readonly acceptsEverything: boolean;
}

const REMOVALS_MAX = 16;
const GARBAGE_BYTE = 0xa5;

export async function testSensitivity(history: FileHistory, recover: Recover<unknown>): Promise<Sensitivity> {
  const end = completeState(history);
  const accepts = async (image: DiskImage): Promise<boolean> => (await recover(end, image)).outcome === 'passed';
  const [initial, final] = [imageOf(history, { point: 0, lost: [] }), imageOf(history, end)];
  if (!(await accepts(initial))) return { acceptsRollback: false, acceptsEverything: false };
  const acceptsRollback = fingerprintOf(initial) !== fingerprintOf(final);
  for (const image of damagedImages(initial, final))
    if (!(await accepts(image))) return { acceptsRollback, acceptsEverything: false };
  return { acceptsRollback, acceptsEverything: true };
}

/** No files, garbage in every file, the old files beside the new ones, and single missing files. */
function* damagedImages(initial: DiskImage, final: DiskImage): Generator<DiskImage> {
  const entries = [...final];
  yield new Map();
  yield new Map(entries.map(([path, entry]) => [path, entry.inode.type === 'file' ? withGarbage(entry) : entry]));
  const hasSameTypes = [...initial].every(([path, { inode }]) => (final.get(path)?.inode ?? inode).type === inode.type);
  if (hasSameTypes) yield new Map([...initial, ...final]);
  for (const [removed] of entries.filter(([, { inode }]) => inode.type !== 'directory').slice(-REMOVALS_MAX))
    yield new Map(entries.filter(([path]) => path !== removed));
}

function withGarbage({ inode }: ImageEntry): ImageEntry {
  return { inode, size: PAGE_BYTES, pages: new Map([[0, new Uint8Array(PAGE_BYTES).fill(GARBAGE_BYTE)]]) };
}
