import type { NodeProgram } from './simulated-programs.ts';

export const MISTAKES: Readonly<Record<string, string>>;
export const createGossip: NodeProgram;
