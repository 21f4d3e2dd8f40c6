/** The entry point `quorate/tla`. */
import type * as api from './api/tla.ts';
import { callByName } from './call.ts';
import { withQuorateErrors } from './quorate-error.ts';

export const checkSpecification: typeof api.checkSpecification = (input, options) =>
  callByName('check_specification', input, options);

export const replayBehaviors: typeof api.replayBehaviors = (model, driver, options) =>
  withQuorateErrors(async () => (await import('./replay.ts')).replayBehaviors(model, driver, options));

export const replayCounterexample: typeof api.replayCounterexample = (model, driver, options) =>
  withQuorateErrors(async () => (await import('./replay.ts')).replayCounterexample(model, driver, options));
