/** Checkpoints of `check_specification`: saving an unfinished check, and deciding whether a saved one can continue. */

import type { ByteReader } from '../../src/engines/model-checker/explore/checkpoint-codec.ts';
import type { SpecificationCheck } from '../../src/engines/tla/check/check-specification.ts';
import type { CheckpointStore, TextFiles } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type CheckpointKind, loadCheckpoint, type SaveResult, storeCheckpoint } from '../check-model/checkpoints.ts';
import { SEMANTICS, usesCorrectedConstruct } from './corrected-semantics.ts';
import { type LoadedSpecification, loadSpecification } from './load-specification.ts';
import type { SpecificationRequest } from './schema.ts';

const KIND: CheckpointKind = { tool: 'check_specification', name: 'specification', format: 1 };

interface Header {
  readonly input: SpecificationRequest;
  readonly read: LoadedSpecification['read'];
  /** Absent in the checkpoints of the first releases. */
  readonly semantics?: number;
}

export interface CheckInput extends LoadedSpecification {
  /** The request, merged with the request stored in the checkpoint. */
  readonly input: SpecificationRequest;
  readonly from?: ByteReader;
  /** The reason for restarting instead of resuming. */
  readonly note?: string;
}

/**
 * Starts or resumes a check. A checkpoint stores the original request, so a resuming call only needs the checkpoint id;
 * files are read again. If a file or an argument has changed, the explored states are invalid, so the check restarts
 * with a note that gives the reason.
 */
export async function prepareCheck(
  request: SpecificationRequest,
  files: TextFiles,
  store: CheckpointStore,
): Promise<CheckInput> {
  if (request.continue === undefined) return { ...loadSpecification(request, files), input: request };
  const { header, from } = await loadCheckpoint(store, KIND, request.continue);
  const { input: before, read: readBefore, semantics = 1 } = header as Header;
  const input = mergeRequests(before, request);
  const current = loadSpecification(input, files);
  const changed = [...new Set([...Object.keys(readBefore), ...Object.keys(current.read)])].filter(
    (name) => readBefore[name] !== current.read[name],
  );
  if (changed.length === 0) {
    const isOutdated =
      semantics > SEMANTICS || (semantics < SEMANTICS && usesCorrectedConstruct(input, files, semantics));
    const note =
      'The checkpoint was created by another version, which may have evaluated this specification differently';
    return isOutdated ? { ...current, input, note: `${note}: the check was restarted.` } : { ...current, input, from };
  }
  const verb = changed.length === 1 && changed[0] !== 'arguments' ? 'has' : 'have';
  return {
    ...current,
    input,
    note: `${changed.join(', ')} ${verb} changed since the checkpoint: the check was restarted.`,
  };
}

/** Arguments of the resuming call replace the stored ones; limits always come from the resuming call. */
function mergeRequests(before: SpecificationRequest, request: SpecificationRequest): SpecificationRequest {
  const hasSource = request.specification !== undefined || request.path !== undefined;
  const base = hasSource ? { ...before, specification: undefined, path: undefined } : before;
  return { ...base, ...(defined(request) as SpecificationRequest) };
}

export async function saveCheck(
  check: SpecificationCheck,
  { input, read }: CheckInput,
  store: CheckpointStore,
): Promise<SaveResult> {
  if (!check.isUnfinished || !check.search.canBeSaved) return {};
  // A slow state and the liveness check cannot be saved halfway: they need a higher limit from the same checkpoint.
  if (!check.search.hasAdvanced) return check.search.isRestored ? defined({ checkpoint: input.continue }) : {};
  const header: Header = { input: { ...input, continue: undefined, workers: undefined }, read, semantics: SEMANTICS };
  return storeCheckpoint(store, KIND, header, (into) => check.save(into));
}
