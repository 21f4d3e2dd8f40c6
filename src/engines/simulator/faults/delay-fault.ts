import type { Milliseconds } from '../../../kernel/units.ts';
import type { Fault } from '../../protocols/kit/fault.ts';

export function delayFault(fault: Fault, byMs: Milliseconds): Fault {
  return { ...fault, atMs: fault.atMs + byMs, ...(fault.untilMs !== undefined && { untilMs: fault.untilMs + byMs }) };
}
