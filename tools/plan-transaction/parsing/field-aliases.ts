/** Accepted aliases for the fields of a step, as lowercase words. */

export const NAMES = ['name', 'id', 'step', 'title'];
export const ACTIONS = ['action', 'operation', 'command', 'call', 'do', 'execute', 'try', 'transaction', 'forward'];
export const IDEMPOTENT = ['idempotent', 'is idempotent', 'idempotency', 'idempotency key'];
export const COMPENSATIONS = [
  'compensation',
  'compensate',
  'compensate with',
  'compensated by',
  'compensating action',
  'compensating transaction',
  'compensation action',
  'compensations',
  'undo',
  'cancel',
  'rollback',
  'on failure',
];
export const DEPENDS_ON = ['depends on', 'after', 'requires', 'dependencies'];
export const KIND = ['type', 'kind', 'role'];
export const PARTICIPANT = ['participant', 'service', 'system', 'database', 'db', 'resource', 'node', 'owner'];
export const TECHNOLOGY = ['system', 'type', 'kind', 'technology', 'database', 'db', 'store', 'engine'];
