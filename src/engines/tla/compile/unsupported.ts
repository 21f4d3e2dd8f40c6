import { ValueError } from '../values/value-error.ts';

/** An operator that TLC can evaluate and this checker cannot: the specification itself may be correct. */
export class UnsupportedError extends ValueError {}
