import type { NodeProgram } from './simulated-programs.ts';

export const SEEDED_BUGS: Readonly<Record<string, string>>;
export const createRaft: NodeProgram;
