/**
 * Fast paths: polynomial algorithms for partitions that meet a precondition, usually that written values are unique.
 * Each returns undefined if its precondition does not hold.
 */

import type { ActionEntry, Model } from '../models/model.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';
import { checkFifoQueue } from './fifo-order.ts';
import { checkGrowOnly } from './grow-only.ts';
import { checkStack } from './lifo-order.ts';
import { checkUniqueRegister } from './unique-register.ts';

export function checkByFastPath(actions: readonly ActionEntry[], model: Model): FastPathVerdict | undefined {
  switch (model.fastPath) {
    case 'register':
      return checkUniqueRegister(actions, model.initial);
    case 'growing':
      return checkGrowOnly(actions, model);
    case 'queue':
      return checkFifoQueue(actions, model.initial);
    case 'stack':
      return checkStack(actions, model.initial);
    default:
      return undefined;
  }
}
