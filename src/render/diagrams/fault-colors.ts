/** Fault colors, shared by run and incident diagrams. */
export const FAULT_COLORS = {
  down: '#cf222e',
  unreachable: '#cf222e',
  partitioned: '#8250df',
  paused: '#9a6700',
  stopped: '#6e7781',
  slow: '#bf8700',
  'slow disk': '#bf8700',
  clock: '#0550ae',
  'link fault': '#57606a',
  fault: '#57606a',
} as const;

export type FaultName = keyof typeof FAULT_COLORS;
