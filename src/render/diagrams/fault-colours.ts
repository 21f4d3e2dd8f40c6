/** Colours of faults, alike in runs and in incidents. */
export const FAULT_COLOURS = {
  down: '#cf222e',
  unreachable: '#cf222e',
  'cut off': '#8250df',
  paused: '#9a6700',
  stopped: '#6e7781',
  slow: '#bf8700',
  'slow disk': '#bf8700',
  clock: '#0550ae',
  'bad links': '#57606a',
  fault: '#57606a',
} as const;

export type FaultName = keyof typeof FAULT_COLOURS;
