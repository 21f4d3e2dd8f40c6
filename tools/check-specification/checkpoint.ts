/** Checkpoints of `check_specification`: saving an unfinished check, and deciding whether a saved one can continue. */

import type { ByteReader } from '../../src/engines/model-checker/explore/saved-bytes.ts';
import type { SpecificationCheck } from '../../src/engines/tla/check/check-specification.ts';
import type { CheckpointStore, TextFiles } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type CheckpointKind, loadCheckpoint, type Saved, storeCheckpoint } from '../check-model/checkpoints.ts';
import { SEMANTICS, usesCorrectedConstruct } from './corrected-semantics.ts';
import { type ReadSpecification, readSpecification } from './read-specification.ts';
import type { SpecificationRequest } from './schema.ts';

const KIND: CheckpointKind = { tool: 'check_specification', name: 'specification', format: 1 };

interface Header {
  readonly input: SpecificationRequest;
  readonly read: ReadSpecification['read'];
  /** Absent in the checkpoints of the first releases. */
  readonly semantics?: number;
}

export interface Begun extends ReadSpecification {
  /** With what the checkpoint knew already. */
  readonly input: SpecificationRequest;
  readonly from?: ByteReader;
  /** Why it starts again. */
  readonly note?: string;
}

/**
 * A check may go on in a later call. Its checkpoint has the call that began it, so that the next one need give no
 * more than the checkpoint; files are read anew. Where they, or the arguments, say something else by then, what was
 * explored is worth nothing: the check starts again, and says why.
 */
export async function begin(given: SpecificationRequest, files: TextFiles, store: CheckpointStore): Promise<Begun> {
  if (given.continue === undefined) return { ...readSpecification(given, files), input: given };
  const { header, from } = await loadCheckpoint(store, KIND, given.continue);
  const { input: before, read: readBefore, semantics } = header as Header;
  const input = continued(before, given);
  const now = readSpecification(input, files);
  const changed = [...new Set([...Object.keys(readBefore), ...Object.keys(now.read)])].filter(
    (name) => readBefore[name] !== now.read[name],
  );
  if (changed.length === 0) {
    const isOutdated = semantics === undefined ? usesCorrectedConstruct(input, files) : semantics !== SEMANTICS;
    const note = 'The checkpoint was made by another version, which may have evaluated this specification differently';
    return isOutdated ? { ...now, input, note: `${note}: the check started again.` } : { ...now, input, from };
  }
  const have = changed.length === 1 && changed[0] !== 'arguments' ? 'has' : 'have';
  return {
    ...now,
    input,
    note: `${changed.join(', ')} ${have} changed since the checkpoint: the check started again.`,
  };
}

/** Arguments of the resuming call replace the stored ones; limits always come from the resuming call. */
function continued(before: SpecificationRequest, given: SpecificationRequest): SpecificationRequest {
  const isNamed = given.specification !== undefined || given.path !== undefined;
  const kept = isNamed ? { ...before, specification: undefined, path: undefined } : before;
  return { ...kept, ...(defined(given) as SpecificationRequest) };
}

export async function saveCheck(
  check: SpecificationCheck,
  { input, read }: Begun,
  store: CheckpointStore,
): Promise<Saved> {
  if (!check.isUnfinished) return {};
  // A slow state and the liveness check cannot be saved halfway: they need a higher limit from the same checkpoint.
  if (!check.search.hasAdvanced) return check.search.isRestored ? defined({ checkpoint: input.continue }) : {};
  const header: Header = { input: { ...input, continue: undefined }, read, semantics: SEMANTICS };
  return storeCheckpoint(store, KIND, header, (into) => check.save(into));
}
