import { spawnSync } from 'node:child_process';
import { findSystemProgram } from '../namespaces.ts';

/** Probes with unshare itself, so that a bug in the setup script fails the tests instead of skipping them. */
export const HAS_NAMESPACES =
  findSystemProgram('ip') !== undefined &&
  spawnSync('unshare', ['--user', '--map-root-user', '--net', '--pid', '--fork', '--mount-proc', 'true']).status === 0;
